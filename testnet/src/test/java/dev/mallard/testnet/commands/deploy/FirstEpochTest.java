package dev.mallard.testnet.commands.deploy;

import static dev.mallard.testnet.harness.Result.assertContains;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.keys.BridgeKey;
import dev.mallard.operations.evm.admin.FirstEpoch;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.validator.Registration;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.testnet.harness.SetupChain;
import dev.mallard.testnet.harness.node.ValidatorKeys;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that an EVM chain's first epoch begins only with the reviewed keys and stakes. */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class FirstEpochTest {
  @AutoClose private SetupChain chain;
  private Wallet owner;

  @BeforeAll
  void start(@TempDir Path temp) throws IOException {
    chain = new SetupChain(temp, 31_451, 0);
    owner = Wallet.open(chain.client, 1);
  }

  @BeforeEach
  void reset() throws IOException {
    chain.forgetDeployment();
  }

  @ParameterizedTest
  @ValueSource(strings = {"1", "2.0", "current"})
  void aKeySwappedAfterTheReviewIsRefused(String version) throws Exception {
    if (version.equals("2.0")) {
      chain.beginVersion20(4);
    }
    chain.deploy(version.equals("1") ? 1 : 2);
    BridgeKey reviewed = register(newKey(), 2);
    Plan plan = plan();
    leave(reviewed);
    BridgeKey unseen = register(newKey(), 2);

    assertRefused(plan, unseen.address().toHex() + " has joined with 2");
    Unrecorded.run(plan());
    assertTrue(chain.chainEnd().hasEpoch());
  }

  @Test
  void stakeMovedAfterTheReviewIsRefused() throws Exception {
    chain.deploy(2);
    BridgeKey one = register(newKey(), 2);
    BridgeKey other = register(newKey(), 2);
    Plan plan = plan();
    leave(one);
    leave(other);
    register(one, 1);
    register(other, 3);

    assertRefused(plan, other.address().toHex() + " now has 3");
  }

  @Test
  void registrationMustStayClosedUntilTheActivation() throws Exception {
    chain.deploy(2);
    Step close = plan().steps().getFirst();
    Unrecorded.run(close.work());
    chain.advanceTime(Duration.ofMinutes(55));
    assertRefused(plan(), "is open or about to reopen");
    chain.advanceTime(Duration.ofMinutes(10));
    assertRefused(plan(), "is open or about to reopen");

    chain.rpc.order("evm_increaseTime", 3_600); // No block shows this time, as on an idle chain.
    Unrecorded.run(plan());
    assertTrue(chain.chainEnd().hasEpoch());
  }

  private void assertRefused(Plan plan, String reason) throws IOException {
    assertContains(assertThrows(IOException.class, () -> Unrecorded.run(plan)).toString(), reason);
    assertFalse(chain.chainEnd().hasEpoch());
  }

  private Plan plan() throws IOException {
    return FirstEpoch.read(chain.chainEnd(), Set.of()).plan().remaining();
  }

  private static BridgeKey newKey() {
    return ValidatorKeys.generate(new SecureRandom()).bridge();
  }

  private BridgeKey register(BridgeKey key, long tokens) throws IOException {
    Unrecorded.run(
        new Registration(chain.file().registry(), owner, key.address())
            .planJoin(
                key, chain.endpoint(), BigInteger.TEN.pow(18).multiply(BigInteger.valueOf(tokens)))
            .remaining());
    return key;
  }

  private void leave(BridgeKey key) throws IOException {
    var registry = chain.registry();
    owner.send(registry, BigInteger.ZERO, registry.resign(key.address().toHex()));
    owner.send(registry, BigInteger.ZERO, registry.withdraw(key.address().toHex()));
  }
}
