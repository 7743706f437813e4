package dev.mallard.chain.evm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.Delivery;
import dev.mallard.chain.FinalityProof;
import dev.mallard.chain.kit.ConnectorKit;
import dev.mallard.chain.kit.RemoteChain;
import dev.mallard.chain.kit.VerifyingChain;
import dev.mallard.chain.kit.VerifyingConnectorKit;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Checks {@link VerifyingConnectorKit} itself: each of its tests must fail on an Inbox that
 * verifies nothing.
 */
@Tag("system")
final class FakeInboxKitTest {
  static List<Method> cases() {
    List<Method> cases =
        Stream.of(VerifyingConnectorKit.class.getDeclaredMethods())
            .filter(method -> method.isAnnotationPresent(Test.class))
            .toList();
    assertEquals(8, cases.size());
    return cases;
  }

  @ParameterizedTest
  @MethodSource("cases")
  void kitTestFailsOnAnInboxThatVerifiesNothing(Method kitCase, @TempDir Path folder)
      throws Exception {
    try (Anvil anvil = Anvil.start(folder, 7001)) {
      VerifyingConnectorKit kit =
          new VerifyingConnectorKit() {
            @Override
            protected VerifyingChain open(Path unused) throws IOException {
              return new Unverified(anvil);
            }
          };
      ReflectionSupport.invokeMethod(
          ConnectorKit.class.getDeclaredMethod("openChain", Path.class), kit, folder);
      try {
        AssertionError failure =
            assertThrows(AssertionError.class, () -> ReflectionSupport.invokeMethod(kitCase, kit));
        assertTrue(failure.toString().contains("the Inbox accepted "), failure::toString);
      } finally {
        ReflectionSupport.invokeMethod(ConnectorKit.class.getDeclaredMethod("closeChain"), kit);
      }
    }
  }

  private static final class Unverified extends EvmChainUnderTest implements VerifyingChain {
    Unverified(Anvil anvil) throws IOException {
      super(anvil, FinalityProof.NODE_IS_TRUSTED);
    }

    @Override
    public RemoteChain remote() {
      return new RemoteChain(outgoing().reverse(), inbox());
    }

    @Override
    public Delivery delivery(long first, long last) {
      return remote().delivery(first, last);
    }
  }
}
