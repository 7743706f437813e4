package dev.mallard.testnet.scenarios.epochs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.testnet.harness.NodelessNetwork;
import dev.mallard.testnet.harness.state.NetworkState.Side;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
final class ChainChurnTest {
  private static final Duration EPOCH = Duration.ofSeconds(11);

  @Test
  void anExitedValidatorRejoinsWithAnotherStakeAfterUnbonding(@TempDir Path temp)
      throws IOException {
    List<String> reported = new ArrayList<>();
    try (NodelessNetwork network = new NodelessNetwork(temp, 81, Duration.ZERO, 40, 30, 30)) {
      Side side = network.state().sides().getFirst();
      List<Side> others = network.state().others(side);
      network.sendHeartbeats();
      network.advanceTime(0, EPOCH);
      try (ChainChurn churn = new ChainChurn(network.folder(), side, others, reported::add)) {
        churn.change(); // Node 0 has too much stake to leave, so node 1 leaves.
        churn.poll();
        assertEquals(List.of(), reported);
        churn.change();
        assertEquals(List.of("chain 81, epoch 2: not yet adopted by [82]"), reported);
        network.adoptValidatorSet(0);
        churn.poll();
        String left = reported.getLast();
        assertTrue(
            left.startsWith("chain 81, epoch 2: node-81-1 left; the epoch change used "), left);
        assertTrue(left.contains("; chain 82 adopted it after "), left);
        network.advanceTime(0, EPOCH);
        churn.change();
        network.advanceTime(0, EPOCH);
        churn.poll();
        network.adoptValidatorSet(0);
        churn.poll();
        String back = reported.getLast();
        assertTrue(
            back.startsWith("chain 81, epoch 3: node-81-1 joined with stake 36.3 %; "), back);
        assertEquals(3, reported.size());
      }
    }
  }
}
