package dev.mallard.testnet.scenarios.epochs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.operations.family.model.validator.EpochOutlook;
import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.NodelessNetwork;
import dev.mallard.testnet.harness.state.NetworkState.Node;
import dev.mallard.testnet.harness.state.NetworkState.Side;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
final class ValidatorClientTest {
  private static final Duration EPOCH = Duration.ofSeconds(11);

  /** A bond can only be withdrawn in full, so a lower stake needs a new bond. */
  @Test
  void aValidatorLowersItsStakeByLeavingAndRejoining(@TempDir Path temp) throws IOException {
    try (NodelessNetwork network = new NodelessNetwork(temp, 85, Duration.ZERO, 30, 30, 30, 30)) {
      Side side = network.state().sides().getFirst();
      Node node = side.nodes().get(2);
      network.sendHeartbeats();
      network.advanceTime(0, EPOCH);
      try (ValidatorClient client = new ValidatorClient(network.folder(), side)) {
        client.change(node, BigInteger.ZERO);
        client.endEpoch();
        assertEquals(BigInteger.valueOf(90), client.outlook().total());
        network.adoptValidatorSet(0);
        network.advanceTime(0, EPOCH);
        client.change(node, BigInteger.TEN);
        EpochOutlook.Member back = ChainValidators.member(client.outlook(), node).orElseThrow();
        assertEquals(BigInteger.TEN, back.bonded());
        network.advanceTime(0, EPOCH);
        client.endEpoch();
        assertEquals(BigInteger.valueOf(100), client.outlook().total());
      }
    }
  }

  @Test
  void aReplacementKeyTakesOverTheBondAndTheMembership(@TempDir Path temp) throws IOException {
    try (NodelessNetwork network = new NodelessNetwork(temp, 87, Duration.ZERO, 30, 30, 30, 30)) {
      LocalNetwork running = LocalNetwork.view(network.folder());
      Node next = running.addNode(0, BigInteger.valueOf(30));
      Side side = running.state().sides().getFirst();
      network.sendHeartbeats();
      network.advanceTime(0, EPOCH);
      try (ValidatorClient client = new ValidatorClient(network.folder(), side);
          EpochRecords records = new EpochRecords(side, running.state().others(side))) {
        client.fund(next);
        client.replaceKey(side.nodes().get(1), next);
        client.endEpoch();
        network.adoptValidatorSet(0);
        assertEquals(
            List.of("node-87-4 replaced node-87-1 with stake 25 %"), records.read(2).changes());
      }
    }
  }
}
