package dev.mallard.chain.evm;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.Outcome;
import dev.mallard.stake.Hash32;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/** Events of the Inbox as values. */
final class InboxEventDecoder {
  /** What is asked for. */
  static final List<Hash32> EVENTS =
      List.of(
          BridgeAbi.DELIVERED,
          BridgeAbi.ENTRY_FAILED,
          BridgeAbi.RETRIED,
          BridgeAbi.RECEIPT_RECEIVED,
          BridgeAbi.ANSWER_RECEIVED);

  /** No transaction delivers as many entries; only a Byzantine chain names more. */
  static final int OUTCOMES_MAX = 16_384;

  private InboxEventDecoder() {}

  /**
   * Reads one. A Byzantine chain chooses what its outcomes and answers say, and the Inbox repeats
   * it: what makes no sense there is passed over, for events are only shown to people.
   */
  static Optional<InboxEvent> decode(LogRecord log, BlockHead head) throws EndpointFaultException {
    Hash32 event = log.topics().getFirst();
    try {
      return Optional.of(decode(event, log, head));
    } catch (EndpointFaultException senseless) {
      if (event.equals(BridgeAbi.RECEIPT_RECEIVED) || event.equals(BridgeAbi.ANSWER_RECEIVED)) {
        return Optional.empty();
      }
      throw senseless;
    }
  }

  private static InboxEvent decode(Hash32 event, LogRecord log, BlockHead head)
      throws EndpointFaultException {
    AbiReader data = log.data();
    if (event.equals(BridgeAbi.DELIVERED)) {
      return new InboxEvent.Delivered(
          head,
          log.transaction(),
          data.number(0),
          data.number(2),
          data.address(4),
          outcomes(data.dynamicBytes(5)));
    }
    if (event.equals(BridgeAbi.ENTRY_FAILED)) {
      return new InboxEvent.EntryFailed(
          head, log.transaction(), log.entryIndex(), Bytes.wrap(data.dynamicBytes(0)));
    }
    if (event.equals(BridgeAbi.RETRIED)) {
      return new InboxEvent.Retried(head, log.transaction(), log.entryIndex());
    }
    if (event.equals(BridgeAbi.ANSWER_RECEIVED)) {
      return new InboxEvent.AnswerReceived(
          head,
          log.transaction(),
          log.entryIndex(),
          outcome(data.unsigned(0, Byte.SIZE).intValue()),
          Bytes.wrap(data.dynamicBytes(1)),
          data.bool(2),
          data.number(3));
    }
    byte[] outcomes = data.dynamicBytes(1);
    if (outcomes.length > OUTCOMES_MAX) {
      throw new EndpointFaultException("a receipt of " + outcomes.length + " entries");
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
