package dev.mallard.testnet.commands.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.chain.evm.EvmVersion;
import dev.mallard.contracts.BridgedToken;
import dev.mallard.contracts.CosmosStaking;
import dev.mallard.contracts.Council;
import dev.mallard.contracts.Gateway;
import dev.mallard.contracts.GatewayInstaller;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Migrator;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.QbftContractStake;
import dev.mallard.contracts.QbftHeaderStake;
import dev.mallard.contracts.SonicStake;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.operations.evm.code.Compilation;
import dev.mallard.operations.evm.code.CompiledContract;
import dev.mallard.operations.evm.code.ContractBuild;
import dev.mallard.testnet.harness.ReleasedContracts;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that {@link ContractBuild} knows the code in each release's jar, and no other code. */
final class ReleasedBuildsTest {
  private static final List<Class<?>> SINCE_010 =
      List.of(
          Outbox.class,
          Inbox.class,
          StakeRegistry.class,
          TokenBridge.class,
          BridgedToken.class,
          Council.class,
          CosmosStaking.class);
  private static final List<Class<?>> SINCE_020 =
      with(SINCE_010, Gateway.class, GatewayInstaller.class, Migrator.class);
  private static final List<Class<?>> SINCE_030 =
      with(SINCE_020, SonicStake.class, QbftContractStake.class, QbftHeaderStake.class);

  @Test
  void theBuildsOfRelease010AreKnown() throws IOException {
    for (Class<?> wrapper : SINCE_010) {
      assertKnown("0.1.0", "prague", wrapper, ReleasedContracts.binary(1, wrapper));
    }
  }

  @Test
  void theBuildsOfRelease020AreKnown() throws IOException {
    assertAllKnown("0.2.0", ReleasedContracts.VERSION_2_0, SINCE_020);
  }

  @Test
  void theBuildsOfRelease030AreKnown() throws IOException {
    assertAllKnown("0.3.0", ReleasedContracts.VERSION_2_1, SINCE_030);
  }

  @Test
  void theBuildsThatThisReleaseDeploysAreKnown() throws IOException {
    for (Class<?> wrapper : SINCE_030) {
      String binary = ReleasedContracts.binary(ContractsVersion.CURRENT, wrapper);
      assertKnown(Compilation.CURRENT_RELEASE, "prague", wrapper, binary);
      assertKnown(
          Compilation.CURRENT_RELEASE,
          "istanbul",
          wrapper,
          ContractBuild.code(EvmVersion.ISTANBUL, binary));
    }
  }

  /**
   * If two builds shared their runtime code but not their creation code, {@code mallard sources}
   * could choose the build with the wrong constructor.
   */
  @Test
  void theRuntimeCodeDeterminesTheCreationCode() throws IOException {
    for (Class<?> wrapper : SINCE_030) {
      for (CompiledContract build : ContractBuild.known(wrapper.getSimpleName())) {
        assertEquals(
            List.of(build.creation()),
            ContractBuild.identify(build.runtime(), build.name()).stream()
                .map(code -> code.contract().creation())
                .distinct()
                .toList(),
            build.name() + " of " + build.compilation());
      }
    }
  }

  @Test
  void onlyAllCopiesOfAnImmutableMayDiffer() throws IOException {
    CompiledContract build = ContractBuild.known("TokenBridge").getFirst();
    List<Integer> copies = build.immutables().get("inbox");
    assertFalse(ContractBuild.identify(changed(build, copies), build.name()).isEmpty());
    for (String code :
        List.of(
            changed(build, List.of(copies.getLast())),
            changed(build, List.of(0)),
            build.runtime() + "00",
            "0x")) {
      assertTrue(ContractBuild.identify(code, build.name()).isEmpty());
    }
    assertTrue(ContractBuild.identify(build.runtime(), "Inbox").isEmpty());
  }

  private static String changed(CompiledContract build, List<Integer> offsets) {
    StringBuilder code = new StringBuilder(build.runtime());
    offsets.forEach(offset -> code.setCharAt(2 * offset, 'f'));
    return code.toString();
  }

  private static List<Class<?>> with(List<Class<?>> earlier, Class<?>... added) {
    return Stream.concat(earlier.stream(), Stream.of(added)).toList();
  }

  private static void assertAllKnown(
      String release, ContractsVersion version, List<Class<?>> wrappers) throws IOException {
    for (Class<?> wrapper : wrappers) {
      assertKnown(release, "prague", wrapper, ReleasedContracts.binary(version, wrapper));
      assertKnown(release, "istanbul", wrapper, ReleasedContracts.istanbulBinary(version, wrapper));
    }
  }

  private static void assertKnown(String release, String target, Class<?> wrapper, String binary)
      throws IOException {
    Compilation build = new Compilation(release, target);
    String name = wrapper.getSimpleName();
    assertEquals(
        binary, ContractBuild.find(build, name).orElseThrow().creation(), name + " of " + build);
  }
}
