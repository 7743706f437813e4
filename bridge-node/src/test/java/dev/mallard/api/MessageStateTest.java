package dev.mallard.api;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.stake.StreamId;
import dev.mallard.status.MessageState;
import dev.mallard.store.index.MessageOutcome;
import dev.mallard.store.index.MessageRecord;
import dev.mallard.store.index.MessageStage;
import dev.mallard.store.index.TransferAccounts;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Test;

/** Tests when a message counts as final, meaning that the node expects no further update. */
final class MessageStateTest {
  private static final StreamId STREAM = StreamId.parse("1-2");
  private static final long NOW = System.currentTimeMillis();
  private static final long LONG_AGO = NOW - TimeUnit.DAYS.toMillis(2);

  private static boolean isFinal(
      long millis, Optional<MessageId> untakenAnswer, MessageStage... reached) {
    Map<MessageStage, Long> times = new EnumMap<>(MessageStage.class);
    List.of(reached).forEach(stage -> times.put(stage, millis));
    return MessageState.isFinal(
        new MessageRecord(
            STREAM,
            1,
            1,
            1,
            Bytes.EMPTY,
            Bytes.EMPTY,
            OutboxEntry.RECEIPT,
            0,
            0,
            Optional.empty(),
            Optional.empty(),
            new MessageOutcome(
                Optional.empty(),
                Optional.empty(),
                Optional.of(Outcome.EXECUTED),
                Optional.empty(),
                Optional.empty(),
                untakenAnswer,
                times),
            TransferAccounts.NONE));
  }

  private static boolean isFinal(long millis, MessageStage... reached) {
    return isFinal(millis, Optional.empty(), reached);
  }

  /**
   * A destination node learns that a receipt has arrived only by asking the source's nodes. They
   * may have pruned the message and never confirm it, so the node stops waiting after a timeout.
   */
  @Test
  void theDestinationStopsWaitingForNewsOfTheReceipt() {
    assertFalse(isFinal(NOW, MessageStage.HELD, MessageStage.EXECUTED));
    assertTrue(isFinal(LONG_AGO, MessageStage.HELD, MessageStage.EXECUTED));
    assertFalse(
        isFinal(LONG_AGO, MessageStage.FINALIZED, MessageStage.EXECUTED),
        "the source keeps waiting, because it observes receipts on its own chain");
  }

  @Test
  void theSourceWaitsBrieflyForDeliveryDetails() {
    assertFalse(isFinal(NOW, MessageStage.FINALIZED, MessageStage.RECEIPT));
    assertTrue(
        isFinal(NOW - TimeUnit.MINUTES.toMillis(2), MessageStage.FINALIZED, MessageStage.RECEIPT));
  }

  @Test
  void aMessageWithAnUnacceptedResponseIsNotFinal() {
    MessageStage[] all = {MessageStage.FINALIZED, MessageStage.EXECUTED, MessageStage.RECEIPT};
    assertTrue(isFinal(NOW, all));
    assertFalse(isFinal(LONG_AGO, Optional.of(new MessageId(STREAM.reverse(), 3)), all));
  }
}
