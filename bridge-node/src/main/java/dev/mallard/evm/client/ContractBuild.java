package dev.mallard.evm.client;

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
import dev.mallard.contracts.RevertingReceiver;
import dev.mallard.contracts.SharedKeys;
import dev.mallard.contracts.SonicStake;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.contracts.StakeTrial;
import dev.mallard.contracts.TestToken;
import dev.mallard.contracts.TestValidatorList;
import dev.mallard.contracts.TokenBridge;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Picks the build of a contract that a chain can execute. The generated wrappers hold the build for
 * Cancun and later; the one for Istanbul is a resource beside them, with the same ABI.
 *
 * <p>Commands recognize some contracts by their code. When such a contract changes, the builds of
 * the last release become resources of this class, in a folder named after the release.
 */
public final class ContractBuild {
  private static final Map<String, String> NAMES_BY_BINARY =
      Map.ofEntries(
          Map.entry(BridgedToken.BINARY, "BridgedToken"),
          Map.entry(CosmosStaking.BINARY, "CosmosStaking"),
          Map.entry(Council.BINARY, "Council"),
          Map.entry(Gateway.BINARY, "Gateway"),
          Map.entry(GatewayInstaller.BINARY, "GatewayInstaller"),
          Map.entry(Inbox.BINARY, "Inbox"),
          Map.entry(Migrator.BINARY, "Migrator"),
          Map.entry(Outbox.BINARY, "Outbox"),
          Map.entry(QbftContractStake.BINARY, "QbftContractStake"),
          Map.entry(QbftHeaderStake.BINARY, "QbftHeaderStake"),
          Map.entry(RevertingReceiver.BINARY, "RevertingReceiver"),
          Map.entry(SharedKeys.BINARY, "SharedKeys"),
          Map.entry(SonicStake.BINARY, "SonicStake"),
          Map.entry(StakeRegistry.BINARY, "StakeRegistry"),
          Map.entry(StakeTrial.BINARY, "StakeTrial"),
          Map.entry(TestValidatorList.BINARY, "TestValidatorList"),
          Map.entry(TestToken.BINARY, "TestToken"),
          Map.entry(TokenBridge.BINARY, "TokenBridge"));

  /** The releases that deployed other code for a contract that commands recognize. */
  private static final Map<String, List<String>> EARLIER_RELEASES =
      Map.of("Gateway", List.of("0.2.0", "0.3.0"), "SonicStake", List.of("0.3.0"));

  private ContractBuild() {}

  /**
   * Returns the creation code to deploy on the given EVM version, in hex.
   *
   * @param currentBinary a generated wrapper's {@code BINARY}; any other code is returned unchanged
   */
  public static String code(EvmVersion version, String currentBinary) throws IOException {
    String name = NAMES_BY_BINARY.get(currentBinary);
    if (name == null || version.compareTo(EvmVersion.CANCUN) >= 0) {
      return currentBinary;
    }
    return resource(Outbox.class, "istanbul/" + name + ".bin");
  }

  /**
   * Returns the creation code, in hex, that this and earlier releases deploy on any of the given
   * EVM versions.
   *
   * @param currentBinary the {@code BINARY} of a gateway, a stake adapter or the Migrator
   */
  public static List<String> known(String currentBinary, EvmVersion... versions)
      throws IOException {
    List<String> builds = new ArrayList<>();
    for (EvmVersion version : versions) {
      builds.add(code(version, currentBinary));
    }
    String name = NAMES_BY_BINARY.getOrDefault(currentBinary, "");
    for (String release : EARLIER_RELEASES.getOrDefault(name, List.of())) {
      builds.addAll(released(release, currentBinary, versions));
    }
    return builds;
  }

  /**
   * Returns the creation code, in hex, that an earlier release had for a contract that has changed
   * since.
   */
  public static List<String> released(String release, String currentBinary, EvmVersion... versions)
      throws IOException {
    List<String> builds = new ArrayList<>();
    for (EvmVersion version : versions) {
      String folder = release + (version.compareTo(EvmVersion.CANCUN) >= 0 ? "/" : "/istanbul/");
      builds.add(
          resource(ContractBuild.class, folder + NAMES_BY_BINARY.get(currentBinary) + ".bin"));
    }
    return builds;
  }

  private static String resource(Class<?> beside, String name) throws IOException {
    try (InputStream code = beside.getResourceAsStream(name)) {
      if (code == null) {
        throw new IOException(
            "the program lacks the contract build " + name + ": rebuild the package");
      }
      return new String(code.readAllBytes(), StandardCharsets.US_ASCII).strip();
    }
  }
}
