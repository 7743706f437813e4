package dev.mallard.node.link;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.node.health.ChainMonitor;
import dev.mallard.node.health.NodeClock;
import dev.mallard.node.index.LinkIndex;
import dev.mallard.node.status.NodeStatus.Health;
import dev.mallard.node.status.Overdue;
import dev.mallard.node.store.BridgeStore;
import dev.mallard.operations.family.model.traits.ChainTraits;
import dev.mallard.picsou.internal.bundle.Blocks;
import dev.mallard.picsou.internal.c3b.ack.LastCrossing;
import dev.mallard.picsou.internal.c3b.ack.PhiList;
import dev.mallard.picsou.internal.c3b.ack.SignedAck;
import dev.mallard.picsou.internal.certify.AckDigest;
import dev.mallard.picsou.internal.certify.Validators;
import dev.mallard.picsou.internal.journal.StoreIdentity;
import dev.mallard.picsou.internal.kv.StoreLimits;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the alarms about a quacked message while the node reads a backlog of Inbox events. */
final class LateEventsTest implements NodeClock {
  private static final StreamId OUT = Blocks.STREAM;

  private final StakeTable locals = Validators.ofSource(OUT, 100).table();
  private final StakeTable remotes = Validators.ofDestination(OUT, 25, 25, 25, 25).table();
  private final PrunedChain chain = new PrunedChain();
  @AutoClose private BridgeStore store;
  private ManualReplica node;
  private ChainMonitor monitor;
  private long millis;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    BridgeAddress key = Validators.key(1).address();
    store =
        BridgeStore.open(
            folder,
            new StoreIdentity(OUT.source(), key, List.of(OUT, OUT.reverse())),
            StoreLimits.defaults());
    chain.blocks.add(Blocks.block(100, List.of(Blocks.entry(1, 8, 50_000))));
    chain.finalized = 40_000;
    node = new ManualReplica(locals, remotes, store);
    monitor = new ChainMonitor(chain, new ChainMonitor.Settings(key, 1_000, 600, 60, 0), this);
    assertTrue(store.messages().write(facts -> facts.onBlocksRead(OUT.reverse(), 0, 1)));
    LinkIndex farBehind =
        LinkIndex.withoutBackfill(
            store.messages(), OUT.reverse(), ChainTraits.DEFAULT, this::nowMillis);
    monitor.add(
        new ChainMonitor.Link(
            node.replica,
            node.remoteStatus,
            Optional.empty(),
            farBehind,
            Runnable::run,
            false,
            _ -> {}));
  }

  @Test
  void aMissingReceiptRaisesAlarmsOnlyAfterTheBacklogIsRead() {
    poll(1);
    Hash32 digest = new AckDigest(OUT.source()).of(OUT, Epoch.FIRST, 1);
    for (int i = 0; i < 2; i++) {
      SignedAck ack = new SignedAck(OUT, Epoch.FIRST, 1, Validators.key(i + 1).sign(digest));
      node.receive(
          remotes.replica(i), new PeerMessage.AckMessage(ack, PhiList.EMPTY, LastCrossing.NONE));
    }
    poll(10);
    assertEquals(List.of(), monitor.overdue());
    assertEquals(List.of(), failingStreams());
    assertTrue(
        monitor.health().stream().anyMatch(it -> it.component().equals("events " + OUT.reverse())));

    poll(20);
    assertEquals(
        List.of(Overdue.Cause.REMOTE_CHAIN),
        monitor.overdue().stream().map(Overdue::cause).toList());
    assertEquals(List.of("stream " + OUT), failingStreams());
  }

  private void poll(int times) {
    for (int i = 0; i < times; i++) {
      millis += 10_000;
      chain.latest = ++chain.finalized;
      monitor.follower().poll(false);
      node.advanceSecond();
      node.settle();
      var _ = monitor.overdue();
      var _ = monitor.health();
    }
  }

  private List<String> failingStreams() {
    return monitor.health().stream()
        .filter(it -> !it.ok())
        .map(Health::component)
        .filter(name -> name.startsWith("stream "))
        .toList();
  }

  @Override
  public long nowMillis() {
    return millis;
  }

  @Override
  public long wallMillis() {
    return millis;
  }
}
