package dev.mallard.testnet.clients;

import static dev.mallard.testnet.clients.ClientNetwork.TOKEN;
import static dev.mallard.testnet.clients.GoQuorumNetwork.VALIDATOR_CONTRACT;
import static dev.mallard.testnet.harness.Wrappers.callView;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.contracts.StakeRegistry;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.testnet.clients.GoQuorumNetwork.ValidatorList;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Deploys and joins on a GoQuorum network that keeps its validators in a contract. */
@Tag("clients")
final class GoQuorumContractTest {
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path temp = Path.of("");

  @Test
  void theContractsValidatorsJoinWithEqualWeights() throws IOException {
    GoQuorumNetwork.requireClient();
    try (GoQuorumNetwork quorum = new GoQuorumNetwork(temp, ValidatorList.IN_CONTRACT);
        BridgeSide side = new BridgeSide(quorum)) {
      quorum.start();
      String probe = side.probe();
      assertTrue(probe.contains("the QBFT validator contract " + VALIDATOR_CONTRACT), probe);
      String deploy = side.deploy();
      assertTrue(deploy.contains("can change the list in contract " + VALIDATOR_CONTRACT), deploy);
      // A node's configuration needs a remote chain, but joining does not contact it.
      String remote = Files.readString(side.file()).replace("= 1337", "= 1338");
      side.joinAll(Files.writeString(temp.resolve("remote.toml"), remote));
      Map<String, BigInteger> registered = new HashMap<>();
      try (DeployedChain chain = side.open()) {
        for (Object candidate : callView(chain.registry().candidates())) {
          var validator = (StakeRegistry.Validator) candidate;
          registered.put(validator.bridgeKey, validator.stake);
        }
      }
      assertEquals(side.consensusWeights(), registered);
      assertEquals(List.of(TOKEN, TOKEN, TOKEN, TOKEN), List.copyOf(registered.values()));
    }
  }
}
