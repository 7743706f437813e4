package dev.mallard.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.bundle.Blocks;
import dev.mallard.node.health.ChainStatusTest;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.Stake;
import dev.mallard.status.NodeStatus;
import dev.mallard.store.BridgeStore;
import dev.mallard.store.journal.StoreIdentity;
import dev.mallard.store.kv.StoreLimits;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the status that a node shows before it has loaded the validator sets. */
class LiveViewTest {
  private static final BridgeAddress KEY =
      BridgeAddress.fromHex("0x00000000000000000000000000000000000a11ce");

  @AutoClose private BridgeStore store;
  private LiveView view;

  @BeforeEach
  void open(@TempDir Path folder) throws IOException {
    store =
        BridgeStore.open(
            folder,
            new StoreIdentity(
                Blocks.STREAM.source(), KEY, List.of(Blocks.STREAM, Blocks.STREAM.reverse())),
            StoreLimits.defaults());
    view =
        new LiveView(
            Blocks.STREAM.source(),
            KEY,
            new FakeChain(Blocks.STREAM.source()),
            ChainStatusTest.status(600, true),
            new NodeHealth(ChainStatusTest.status(600, true), new ServicesView(List.of())),
            new GovernanceWatch(List.of()),
            new FeeWatch(List.of()),
            store,
            "test",
            7);
  }

  private NodeStatus.Health healthCheck(String component) {
    return view.status().health().stream()
        .filter(check -> check.component().equals(component))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void startupHasItsOwnHealthCheckWithTheReasonForWaiting() {
    assertEquals("starting", healthCheck("start").detail());
    view.onWaiting("the validators file is of another chain");
    assertFalse(healthCheck("start").ok());
    assertEquals("the validators file is of another chain", healthCheck("start").detail());
    assertFalse(healthCheck("start").remedy().isEmpty());
    assertTrue(healthCheck("store").ok());
  }

  @Test
  void aRemoteChainHasAHealthCheckUntilItIsConnected() {
    RsmId other = Blocks.STREAM.destination();
    view.onWaiting(other, "the Inbox does not know it");
    view.onConnected(other);
    view.onWaiting("starting again");
    assertEquals("starting again", healthCheck("start").detail());
  }

  @Test
  void aStartingNodeHasNoPeersAndNoStake() {
    assertEquals(KEY, view.status().identity().key());
    assertEquals(Stake.ZERO, view.status().identity().total());
    assertEquals(7, view.status().startedMillis());
    assertTrue(view.status().sources().isEmpty());
    assertTrue(view.peers().isEmpty());
  }
}
