package dev.mallard.node.index;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.TransferDelay;
import dev.mallard.node.store.index.coverage.Ranges;
import dev.mallard.picsou.internal.bundle.Blocks;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;

/**
 * A fake chain with random but valid Inbox events, whose unfinalized blocks can be replaced. Each
 * stream has {@link #MESSAGES} messages. Incoming messages with an even index can be retried, and
 * all other messages are token transfers.
 */
final class ForkingChain {
  static final int MESSAGES = 4;

  private final Random random;
  private final List<InboxEvent> events = new ArrayList<>();
  private long head;
  private long transactions;

  ForkingChain(Random random) {
    this.random = random;
  }

  long head() {
    return head;
  }

  List<InboxEvent> events(long first, long last) {
    Ranges blocks = Ranges.of(first, last);
    return events.stream().filter(it -> blocks.contains(EventProjection.block(it))).toList();
  }

  /**
   * Simulates a reorg: replaces the blocks after block {@code kept} with the same number of new
   * blocks.
   */
  void fork(long kept) {
    long height = head;
    events.removeIf(it -> EventProjection.block(it) > kept);
    head = kept;
    while (head < height) {
      mine();
    }
  }

  void mine() {
    BlockHead block = FakeHistory.head(++head);
    Hash32 transaction = Blocks.hash(++transactions);
    long number = 1L + random.nextInt(MESSAGES);
    switch (random.nextInt(4)) {
      case 0 -> deliver(block, transaction);
      case 1 -> respond(block, transaction, number);
      case 2 -> endDelay(block, transaction, number);
      default -> retry(block, transaction, number + number % 2);
    }
  }

  private void deliver(BlockHead block, Hash32 transaction) {
    long index = all(InboxEvent.Delivered.class).count() + 1;
    if (index > MESSAGES) {
      return;
    }
    Outcome outcome = random.nextBoolean() ? Outcome.EXECUTED : Outcome.FAILED;
    if (outcome == Outcome.FAILED) {
      Bytes reason = Bytes.ofUnsignedLong(transactions);
      events.add(new InboxEvent.EntryFailed(block, transaction, index, reason));
    } else if (index % 2 == 1) {
      mayDelay(block, transaction, index, /* isRefund= */ false);
    }
    events.add(
        new InboxEvent.Delivered(
            block, transaction, index, index, BridgeAddress.ZERO, List.of(outcome)));
  }

  private void respond(BlockHead block, Hash32 transaction, long index) {
    if (all(InboxEvent.AnswerReceived.class).anyMatch(it -> it.index() == index && it.handled())) {
      return;
    }
    boolean isHandled = random.nextBoolean();
    if (isHandled) {
      mayDelay(block, transaction, index, /* isRefund= */ true);
    }
    events.add(
        new InboxEvent.AnswerReceived(
            block, transaction, index, Outcome.FAILED, Bytes.of(1), isHandled, MESSAGES + index));
  }

  private void mayDelay(BlockHead block, Hash32 transaction, long index, boolean isRefund) {
    if (random.nextBoolean()) {
      long id = all(InboxEvent.TransferDelayed.class).count() + 1;
      TransferDelay delay = new TransferDelay(id, TransferDelay.State.LIMIT, transactions);
      events.add(new InboxEvent.TransferDelayed(block, transaction, index, isRefund, delay));
    }
  }

  private void endDelay(BlockHead block, Hash32 transaction, long id) {
    if (id <= all(InboxEvent.TransferDelayed.class).count()
        && all(InboxEvent.DelayEnded.class).noneMatch(it -> it.id() == id)) {
      TransferDelay.State end =
          random.nextBoolean() ? TransferDelay.State.RELEASED : TransferDelay.State.CANCELLED;
      events.add(new InboxEvent.DelayEnded(block, transaction, id, end));
    }
  }

  private void retry(BlockHead block, Hash32 transaction, long index) {
    if (all(InboxEvent.EntryFailed.class).anyMatch(it -> it.index() == index)
        && all(InboxEvent.Retried.class).noneMatch(it -> it.index() == index)) {
      events.add(new InboxEvent.Retried(block, transaction, index));
    }
  }

  private <T> Stream<T> all(Class<T> type) {
    return events.stream().filter(type::isInstance).map(type::cast);
  }
}
