package dev.mallard.node.health;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.MessageId;
import dev.mallard.node.status.Overdue;
import dev.mallard.picsou.internal.bundle.Blocks;
import dev.mallard.picsou.internal.replica.destination.DestinationStatus;
import dev.mallard.picsou.internal.replica.source.SourceStatus;
import dev.mallard.picsou.internal.replica.stream.Wait;
import dev.mallard.stake.StreamId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class OverdueWatchTest {
  private static final StreamId OUT = Blocks.STREAM;
  private static final DestinationStatus IDLE =
      new DestinationStatus(OUT.reverse(), 0, 0, 0, 0, 0, 0, 0, 0, "", Wait.NONE, "");
  private static final OverdueWatch.Findings HEALTHY =
      new OverdueWatch.Findings(Optional.empty(), Optional.empty(), Optional.empty());

  private long executedOnChain;
  private long confirmed;
  private int requests;
  private long now;
  private final ChainStatus chain = ChainStatusTest.status(60, true);
  private final RemoteExecution execution =
      new RemoteExecution(OUT, this::respond, () -> confirmed);
  private final OverdueWatch watch = new OverdueWatch(chain, execution);

  private void respond(MessageId message) {
    requests++;
    if (message.index() <= executedOnChain) {
      confirmed = Math.max(confirmed, message.index());
    }
  }

  /** Polls each second while {@code count} messages are quacked, and returns the last warnings. */
  private List<Overdue> run(long count, int seconds) {
    SourceStatus source = LinkHealthTest.source(count, count, count, count);
    for (int i = 0; i < seconds; i++, now += 1_000) {
      execution.onPoll(source::count, chain.reported(OUT), now);
      watch.find(source, IDLE, HEALTHY, now);
    }
    return watch.find(source, IDLE, HEALTHY, now);
  }

  private static List<StreamId> streams(List<Overdue> warnings) {
    return warnings.stream().map(Overdue::stream).toList();
  }

  @Test
  void onlyTheReceiptOfAnExecutedMessageIsOverdue() {
    executedOnChain = 1;
    assertEquals(List.of(), run(1, 65));
    List<Overdue> late = run(1, 60);
    assertEquals(List.of(OUT.reverse()), streams(late));
    assertEquals(
        "the other chain has executed the messages up to 1, but a receipt has not arrived",
        late.getFirst().reason().detail());
    assertEquals(1, requests);

    chain.onReceipt(OUT, 1);
    assertEquals(List.of(), run(1, 1));
  }

  @Test
  void anUnexecutedMessageBehindAMissingReceiptHasItsOwnAge() {
    executedOnChain = 1;
    run(1, 200);
    List<Overdue> late = run(2, 70);
    assertEquals(List.of(OUT, OUT.reverse()), streams(late));
    assertEquals(70_000, late.getFirst().waitedMillis());
  }

  @Test
  void anAgeDoesNotRestartWhenTheBlockIsFinalized() {
    watch.onSent(1);
    assertEquals(5_000_000, run(0, 5_000).getFirst().waitedMillis());
    assertEquals(5_070_000, run(1, 70).getFirst().waitedMillis());
  }

  @Test
  void promptReceiptsCauseNoRequests() {
    for (long index = 1; index < 20; index++) {
      assertEquals(List.of(), run(index, 8));
      chain.onReceipt(OUT, index);
    }
    assertEquals(0, requests);
  }
}
