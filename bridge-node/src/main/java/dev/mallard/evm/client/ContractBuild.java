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
import java.util.Map;

/**
 * Picks the build of a contract that a chain can execute. The generated wrappers hold the build for
 * Cancun and later; the one for Istanbul is a resource beside them, with the same ABI.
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
    try (InputStream code = Outbox.class.getResourceAsStream("istanbul/" + name + ".bin")) {
      if (code == null) {
        throw new IOException(
            "the contracts-abi jar lacks the Istanbul build of " + name + ": rebuild the package");
      }
      return new String(code.readAllBytes(), StandardCharsets.US_ASCII);
    }
  }
}
