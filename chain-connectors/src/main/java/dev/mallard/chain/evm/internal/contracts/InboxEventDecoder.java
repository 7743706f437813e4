package dev.mallard.chain.evm.internal.contracts;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.evm.internal.abi.BridgeAbi;
import dev.mallard.chain.evm.internal.rpc.AbiReader;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.LogRecord;
import dev.mallard.stake.Hash32;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Decodes the Inbox's logs into {@link InboxEvent}s. */
public final class InboxEventDecoder {
  /** The topics of the events that this class decodes. */
  public static final List<Hash32> EVENTS =
      List.of(
          BridgeAbi.DELIVERED,
          BridgeAbi.ENTRY_FAILED,
          BridgeAbi.RETRIED,
          BridgeAbi.RECEIPT_RECEIVED,
          BridgeAbi.ANSWER_RECEIVED);

  /**
   * The maximum number of outcomes in a receipt. No transaction delivers that many entries, so only
   * a Byzantine chain reports more.
   */
  static final int OUTCOMES_MAX = 16_384;

  private InboxEventDecoder() {}

  /**
   * Decodes one log of the Inbox. Returns empty for a malformed {@code ReceiptReceived} or {@code
   * AnswerReceived} event: their content comes from the remote chain, which may be Byzantine, so
   * the endpoint is not to blame. Skipping them is safe because events are only displayed. Any
   * other malformed event causes an exception.
   */
  public static Optional<InboxEvent> decode(LogRecord log, BlockHead head)
      throws EndpointFaultException {
    Hash32 event = log.topics().getFirst();
    try {
      return Optional.of(decode(event, log, head));
    } catch (EndpointFaultException malformed) {
      if (event.equals(BridgeAbi.RECEIPT_RECEIVED) || event.equals(BridgeAbi.ANSWER_RECEIVED)) {
        return Optional.empty();
      }
      throw malformed;
    }
  }

  private static InboxEvent decode(Hash32 event, LogRecord log, BlockHead head)
      throws EndpointFaultException {

    if (event.equals(BridgeAbi.DELIVERED)) {
      InboxReader.Delivered delivered = InboxReader.DELIVERED.read(log);
      return new InboxEvent.Delivered(
          head,
          log.transaction(),
          delivered.firstIndex(),
          delivered.sequence(),
          delivered.submitter(),
          outcomes(delivered.outcomes().toArrayUnsafe()));
    }
    if (event.equals(BridgeAbi.ENTRY_FAILED)) {
      return new InboxEvent.EntryFailed(
          head, log.transaction(), log.entryIndex(), InboxReader.ENTRY_FAILED.read(log));
    }
    if (event.equals(BridgeAbi.RETRIED)) {
      return new InboxEvent.Retried(head, log.transaction(), log.entryIndex());
    }
    if (event.equals(BridgeAbi.ANSWER_RECEIVED)) {
      InboxReader.Answer answer = InboxReader.ANSWER_RECEIVED.read(log);
      return new InboxEvent.AnswerReceived(
          head,
          log.transaction(),
          log.entryIndex(),
          outcome(answer.outcome()),
          answer.answer(),
          answer.handled(),
          answer.entry());
    }
    AbiReader data = log.data();
    byte[] outcomes = data.dynamicBytes(1);
    if (outcomes.length > OUTCOMES_MAX) {
      throw new EndpointFaultException("oversized receipt: " + outcomes.length + " entries");
    }
    return new InboxEvent.ReceiptReceived(
        head, log.transaction(), data.number(0), outcomes(outcomes));
  }

  private static List<Outcome> outcomes(byte[] codes) throws EndpointFaultException {
    List<Outcome> outcomes = new ArrayList<>(codes.length);
    for (byte code : codes) {
      outcomes.add(outcome(code));
    }
    return outcomes;
  }

  private static Outcome outcome(int code) throws EndpointFaultException {
    try {
      return Outcome.ofCode(code);
    } catch (IllegalArgumentException e) {
      throw new EndpointFaultException("malformed event: " + e.getMessage(), e);
    }
  }
}
