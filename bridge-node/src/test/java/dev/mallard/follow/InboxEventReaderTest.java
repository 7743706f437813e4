package dev.mallard.follow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.bundle.Blocks;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.OutboxRead;
import dev.mallard.node.FakeChain;
import dev.mallard.stake.BelievedTable;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import org.junit.jupiter.api.Test;

/**
 * Tests a restart 40,000 blocks behind, with an event worker that runs only when the test says so.
 */
final class InboxEventReaderTest implements ChainListener, LinkListener {
  private static final long FROM = 1_000;

  private final FakeChain chain = new FakeChain(Blocks.STREAM.source());
  private final Queue<Runnable> worker = new ArrayDeque<>();
  private final ChainFollower follower = new ChainFollower(chain, 1_000, this);
  private boolean hasRangeQueries = true;
  private long outboxBlock;
  private long inboxBlock;
  private long nextEventBlock;
  private int pages;
  private String failure = "";

  private void restart() {
    chain.finalized = FROM + 40_000;
    follower.add(
        new LinkFollower(
            chain, Blocks.STREAM, Optional.empty(), FROM, this, OutboxRecovery.NONE, worker::add));
  }

  private void pollAndRead() {
    follower.poll(false);
    while (!worker.isEmpty()) {
      worker.remove().run();
    }
  }

  @Test
  void relayingDoesNotWaitForEvents() {
    restart();
    for (int i = 0; i < 3; i++) {
      chain.advance(1);
      follower.poll(false);
      assertEquals(chain.finalized, outboxBlock);
      assertEquals(chain.finalized, inboxBlock);
    }
    assertEquals(List.of(), List.copyOf(chain.eventsFrom));
    assertEquals(1, worker.size());
  }

  @Test
  void eachPollReadsOnePageUntilTheEventsHaveCaughtUp() {
    restart();
    for (int polls = 1; polls < 24; polls++) {
      long from = Math.max(FROM, nextEventBlock);
      pollAndRead();
      assertEquals(List.of(from), List.copyOf(chain.eventsFrom));
      chain.eventsFrom.clear();
    }
    pollAndRead();
    assertEquals(chain.finalized + 1, nextEventBlock);
    follower.poll(false);
    assertTrue(worker.isEmpty());
  }

  @Test
  void pagesStaySmallIfEachBlockNeedsARequest() {
    hasRangeQueries = false;
    restart();
    for (int i = 0; i < 3; i++) {
      pollAndRead();
    }
    assertEquals(FROM + 300, nextEventBlock);
  }

  @Test
  void aFailedReadIsRepeatedAndDoesNotSlowThePolls() {
    restart();
    follower.poll(false);
    chain.isInboxUnreachable = true;
    worker.remove().run();
    assertFalse(failure.isEmpty());

    assertEquals(1_000, follower.poll(false));
    chain.isInboxUnreachable = false;
    pollAndRead();
    assertEquals(List.of(FROM), List.copyOf(chain.eventsFrom));
  }

  @Test
  void aClosedFollowerReportsNoEvents() {
    restart();
    follower.poll(false);
    follower.close();
    worker.remove().run();

    assertEquals(0, pages);
    assertEquals(0, nextEventBlock);
  }

  @Override
  public boolean hasRangeQueries() {
    return hasRangeQueries;
  }

  @Override
  public boolean isReadWanted() {
    return true;
  }

  @Override
  public void onOutbox(OutboxRead.Progress progress) {
    outboxBlock = progress.next().block().number();
  }

  @Override
  public void onFinalityBroken(BlockRef expected, BlockRef found) {}

  @Override
  public void onInbox(InboxState latest, InboxState finalized) {
    inboxBlock = finalized.at().number();
  }

  @Override
  public void onInboxEpoch(BelievedTable trustedSet) {}

  @Override
  public void onFinalEvents(List<InboxEvent> events) {
    pages++;
  }

  @Override
  public void onEventsRead(long nextBlock) {
    nextEventBlock = nextBlock;
  }

  @Override
  public void onEventsUnavailable(String reason) {
    failure = reason;
  }
}
