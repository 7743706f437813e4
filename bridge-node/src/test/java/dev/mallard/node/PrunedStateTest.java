package dev.mallard.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.OutboxRead;
import dev.mallard.node.follow.ChainFollower;
import dev.mallard.node.follow.ChainListener;
import dev.mallard.node.follow.LinkFollower;
import dev.mallard.node.follow.LinkListener;
import dev.mallard.node.follow.OutboxRecovery;
import dev.mallard.node.link.PrunedChain;
import dev.mallard.node.link.StoreRewinder;
import dev.mallard.node.store.BridgeStore;
import dev.mallard.picsou.internal.bundle.Blocks;
import dev.mallard.picsou.internal.certify.Validators;
import dev.mallard.picsou.internal.journal.StoreIdentity;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.kv.StoreLimits;
import dev.mallard.stake.BelievedTable;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.EpochStart;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a restart when the chain node has pruned the finalized block's state or old Inbox events.
 */
@Tag("CATCH-3")
class PrunedStateTest {
  private static final StreamId OUT = Blocks.STREAM;
  private static final RsmId REMOTE = OUT.destination();

  private final PrunedChain chain = new PrunedChain();
  private final List<String> callbacks = new ArrayList<>();
  @TempDir private Path folder;

  PrunedStateTest() {
    chain.tables.add(Validators.ofSource(OUT, 60, 40).table());
  }

  private BridgeStore open() throws StoreException {
    return BridgeStore.open(
        folder,
        new StoreIdentity(OUT.source(), Validators.key(1).address(), List.of(OUT, OUT.reverse())),
        StoreLimits.defaults());
  }

  private List<Object> start() throws IOException {
    try (BridgeStore store = open()) {
      StartupState state = new StartupState(chain, chain, store);
      return List.of(state.local(), state.trusted(REMOTE), state.origin(REMOTE));
    }
  }

  private void stallFinality() {
    chain.latest = 1_200;
    chain.firstStateBlock = 1_072;
  }

  @Test
  void aRestartUsesTheStoredState() throws Exception {
    List<Object> read = start();
    stallFinality();
    assertEquals(read, start());
  }

  @Test
  void aCheckForRewindsThatReadsNothingFailsSoThatItIsRepeated() throws Exception {
    FakeChain unreachable = new FakeChain(OUT.source());
    unreachable.isUnreachable = true;
    try (BridgeStore store = open()) {
      StoreRewinder rewinds = new StoreRewinder(unreachable, store);
      assertThrows(IOException.class, () -> rewinds.pending(REMOTE, Optional.empty()));
      assertEquals(Optional.empty(), rewinds.pending(REMOTE), "a start does not wait for it");
    }
  }

  @Test
  void anEmptyStoreWaitsAndNamesTheRemedy() {
    stallFinality();
    String message = assertThrows(IOException.class, this::start).getMessage();
    assertTrue(
        message.contains("missing trie node") && message.contains("chain.rpc-urls"), message);
  }

  @Test
  void aStoredSetThatWasReplacedUnseenIsNotUsed() throws Exception {
    List<Object> read = start();
    stallFinality();
    chain.latestEpoch = Epoch.FIRST.next();
    assertThrows(IOException.class, this::start);
    try (BridgeStore store = open()) {
      EpochStart seen = new EpochStart(chain.remoteStakeTable(REMOTE, chain.latestEpoch), 1_100);
      store.commit(List.of(new StoreWrite.Stakes(OUT.reverse(), seen))).get();
    }
    assertEquals(read, start());
  }

  @Test
  void theNewestInboxIsFollowedAndNeverCountsAsFinal() {
    stallFinality();
    ChainFollower follower = follower(0);
    follower.poll(false);
    chain.finalized = 1_100;
    follower.poll(false);
    assertEquals(List.of("latest 1200", "epoch", "final 1100"), callbacks);
  }

  @Test
  void prunedEventsAreSkippedAndRetainedOnesRead() {
    chain.firstLogBlock = 872;
    ChainFollower follower = follower(10);
    for (int i = 0; i < 5; i++) {
      callbacks.clear();
      follower.poll(false);
    }
    assertFalse(callbacks.contains("unavailable"));
    assertEquals(List.of(984L, 888L, 988L), chain.eventsFrom);
  }

  @Test
  void anOutageSkipsNoEvents() {
    chain.firstLogBlock = Long.MAX_VALUE;
    ChainFollower follower = follower(10);
    for (int i = 0; i < 5; i++) {
      follower.poll(false);
    }
    chain.firstLogBlock = 0;
    for (int i = 0; i < 5; i++) {
      follower.poll(false);
    }
    assertEquals(List.of(984L, 10L), chain.eventsFrom.subList(0, 2));
  }

  private ChainFollower follower(long eventsFrom) {
    Listener listener = new Listener();
    ChainFollower follower = new ChainFollower(chain, 1, listener);
    follower.add(
        new LinkFollower(chain, OUT, Optional.empty(), eventsFrom, listener, OutboxRecovery.NONE));
    return follower;
  }

  private final class Listener implements ChainListener, LinkListener {
    @Override
    public boolean isReadWanted() {
      return false;
    }

    @Override
    public void onOutbox(OutboxRead.Progress progress) {}

    @Override
    public void onFinalityBroken(BlockRef expected, BlockRef found) {}

    @Override
    public void onInbox(InboxState latest, InboxState finalized) {
      callbacks.add("final " + finalized.at().number());
    }

    @Override
    public void onLatestInbox(InboxState latest, String reason) {
      callbacks.add("latest " + latest.at().number());
    }

    @Override
    public void onInboxEpoch(BelievedTable trusted) {
      callbacks.add("epoch");
    }

    @Override
    public void onUnavailable(String reason) {
      callbacks.add("unavailable");
    }
  }
}
