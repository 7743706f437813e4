package dev.mallard.node.follow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.OutboxRead;
import dev.mallard.node.FakeChain;
import dev.mallard.picsou.internal.bundle.Blocks;
import dev.mallard.stake.BelievedTable;
import dev.mallard.stake.Hash32;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that the follower finds an Inbox event that an RPC's empty response has omitted. It uses a
 * retry, whose loss the Inbox's state would not reveal. A sweep is one query for the events of many
 * blocks.
 */
final class EmptyResponseTest implements ChainListener, LinkListener {
  private static final long FROM = 1_000;

  private final FakeChain chain = new FakeChain(Blocks.STREAM.source());
  private final ChainFollower follower = new ChainFollower(chain, 1_000, this);
  private final List<InboxEvent> reported = new ArrayList<>();

  @Test
  void theNextSweepFindsWhatAnEmptyResponseLeftOut() {
    InboxEvent retry = loseRetry();

    sweep();
    sweep();
    assertEquals(List.of(retry), reported);
    assertEquals(List.of(FROM + 11, FROM + 31), List.copyOf(chain.eventsFrom));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void onlyAChainWithoutEmptyBlocksNeedsASecondQuery(boolean hasEmptyBlocks) {
    chain.hasEmptyBlocks = hasEmptyBlocks;
    InboxEvent retry = loseRetry();

    for (int poll = 0; poll < 5; poll++) {
      follower.poll(false);
    }
    assertEquals(hasEmptyBlocks ? List.of() : List.of(retry), reported);
    assertEquals(hasEmptyBlocks ? List.of() : List.of(FROM + 11), List.copyOf(chain.eventsFrom));
  }

  /**
   * Returns a retry event in a block that the follower has just queried, and which the response to
   * that query has omitted.
   */
  private InboxEvent loseRetry() {
    chain.finalized = FROM;
    follower.add(
        new LinkFollower(chain, Blocks.STREAM, Optional.empty(), FROM, this, OutboxRecovery.NONE));
    sweep();
    InboxEvent retry =
        new InboxEvent.Retried(
            new BlockHead(new BlockRef(chain.finalized + 5, Hash32.ZERO), Hash32.ZERO, 0),
            Hash32.ZERO,
            1);
    sweep();
    chain.events.add(retry);
    chain.eventsFrom.clear();
    return retry;
  }

  private void sweep() {
    chain.advance(10);
    follower.poll(false);
  }

  @Override
  public boolean isSweepWanted() {
    return true;
  }

  @Override
  public boolean isSweepDue() {
    return true;
  }

  @Override
  public boolean isReadWanted() {
    return true;
  }

  @Override
  public void onFinalEvents(long firstBlock, long lastBlock, List<InboxEvent> events) {
    events.stream().filter(it -> it.block().ref().number() >= firstBlock).forEach(reported::add);
  }

  @Override
  public void onOutbox(OutboxRead.Progress progress) {}

  @Override
  public void onFinalityBroken(BlockRef expected, BlockRef found) {}

  @Override
  public void onInbox(InboxState latest, InboxState finalized) {}

  @Override
  public void onInboxEpoch(BelievedTable trustedSet) {}
}
