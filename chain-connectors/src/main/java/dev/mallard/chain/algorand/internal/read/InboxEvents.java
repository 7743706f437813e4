package dev.mallard.chain.algorand.internal.read;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.algorand.internal.contracts.InboxCalls;
import dev.mallard.chain.algorand.internal.contracts.model.AppEvent;
import dev.mallard.chain.algorand.internal.contracts.model.SourceBox;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.apache.tuweni.bytes.Bytes;

/**
 * Translates the Inbox's logs into the node's events. Algorand's Inbox accepts entries first, and
 * settles them later ([AVM-3]). So an acceptance becomes a {@code Delivered} event without
 * outcomes, and each settled entry becomes another with its one outcome.
 */
public final class InboxEvents {
  private static final int OUTCOME_CODE_MAX = Outcome.EXPIRED.code();

  private final BlockReader blocks;
  private final Function<Address, BridgeAddress> keyOfAccount;

  /**
   * Creates a reader.
   *
   * @param keyOfAccount returns the address under which the node knows a transaction's sender
   */
  public InboxEvents(BlockReader blocks, Function<Address, BridgeAddress> keyOfAccount) {
    this.blocks = blocks;
    this.keyOfAccount = keyOfAccount;
  }

  /** Returns the events of both streams with a chain, in the given rounds (both inclusive). */
  public List<InboxEvent> read(RsmId remote, long from, long to) throws ChainUnavailableException {
    List<InboxEvent> events = new ArrayList<>();
    for (long round = from; round <= to; round++) {
      events.addAll(in(blocks.get(round), remote));
    }
    return events;
  }

  List<InboxEvent> in(BridgeBlock block, RsmId remote) throws ChainUnavailableException {
    List<InboxEvent> events = new ArrayList<>();
    // Payout delays come before the deliveries, so that a delayed transfer is never shown as paid
    // in between.
    for (PayoutLog log : block.payouts()) {
      events.addAll(log.translate(blocks.tokenBridge(), remote, block.head()));
    }
    block.events().forEach(logged -> events.addAll(translate(remote, block.head(), logged)));
    return events;
  }

  private List<InboxEvent> translate(RsmId remote, BlockHead block, BridgeBlock.Logged logged) {
    Hash32 transaction = logged.transaction();
    return switch (logged.event()) {
      case AppEvent.Accepted accepted when accepted.source().equals(remote) ->
          List.of(
              new InboxEvent.Delivered(
                  block,
                  transaction,
                  accepted.firstIndex(),
                  SourceBox.cappedSequence(accepted.sequence()),
                  keyOfAccount.apply(logged.sender()),
                  List.of()));
      case AppEvent.Settled settled when settled.source().equals(remote) ->
          outcome(block, transaction, settled);
      case AppEvent.ReceiptReceived receipt when receipt.destination().equals(remote) ->
          outcomes(receipt.outcomes()).stream()
              .<InboxEvent>map(all ->
                  new InboxEvent.ReceiptReceived(block, transaction, receipt.firstIndex(), all))
              .toList();
      case AppEvent.AnswerReceived told when told.destination().equals(remote) ->
          List.of(
              new InboxEvent.AnswerReceived(
                  block,
                  transaction,
                  told.index(),
                  told.outcome(),
                  answerIn(logged).map(Answer::data).orElse(Bytes.EMPTY),
                  true,
                  told.entry()));
      case AppEvent.Kept kept when kept.source().equals(remote) ->
          answerIn(logged).stream()
              .<InboxEvent>map(answer ->
                  new InboxEvent.AnswerReceived(
                      block,
                      transaction,
                      answer.index(),
                      answer.outcome(),
                      answer.data(),
                      false,
                      kept.index()))
              .toList();
      default -> List.of();
    };
  }

  private static List<InboxEvent> outcome(
      BlockHead block, Hash32 transaction, AppEvent.Settled settled) {
    InboxEvent delivered =
        new InboxEvent.Delivered(
            block,
            transaction,
            settled.index(),
            0,
            settled.submitter(),
            List.of(settled.outcome()));
    return settled.outcome() == Outcome.FAILED
        ? List.of(
            new InboxEvent.EntryFailed(block, transaction, settled.index(), settled.revertData()),
            delivered)
        : List.of(delivered);
  }

  /**
   * Decodes one outcome from each byte, or returns empty if the other chain has sent an unknown
   * code.
   */
  private static Optional<List<Outcome>> outcomes(Bytes codes) {
    List<Outcome> outcomes = new ArrayList<>();
    for (byte code : codes.toArrayUnsafe()) {
      if (code < 1 || code > OUTCOME_CODE_MAX) {
        return Optional.empty();
      }
      outcomes.add(Outcome.ofCode(code));
    }
    return Optional.of(outcomes);
  }

  /**
   * Decodes the payload in the call's arguments as an answer, the entry that reports a message's
   * outcome. Returns empty for any other call or payload.
   */
  private static Optional<Answer> answerIn(BridgeBlock.Logged logged) {
    return InboxCalls.settled(logged.arguments())
        .or(() -> InboxCalls.retried(logged.arguments()))
        .flatMap(Answer::in);
  }

  /**
   * The payload of an entry with which the bridge itself tells a sender the outcome of its message
   * ([DLV-4]).
   */
  private record Answer(long index, Outcome outcome, Bytes data) {
    private static final int KIND = 2;
    private static final int OUTCOME_OFFSET = 9;
    private static final int LENGTH_OFFSET = 30;
    private static final int HEAD_BYTES = 32;

    static Optional<Answer> in(InboxCalls.ShownEntry shown) {
      Bytes payload = shown.payload();
      if (payload.size() < HEAD_BYTES || payload.get(0) != KIND || !shown.hasTruePayload()) {
        return Optional.empty();
      }
      int length = payload.slice(LENGTH_OFFSET, Short.BYTES).toInt();
      return outcomes(payload.slice(OUTCOME_OFFSET, 1))
          .filter(_ -> length <= payload.size() - HEAD_BYTES)
          .map(outcome ->
              new Answer(
                  payload.getLong(1),
                  outcome.getFirst(),
                  payload.slice(HEAD_BYTES, length).copy()));
    }
  }
}
