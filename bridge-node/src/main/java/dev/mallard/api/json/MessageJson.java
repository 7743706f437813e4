package dev.mallard.api.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.TransferDelay;
import dev.mallard.family.model.guide.BridgeGuide;
import dev.mallard.family.model.traits.ChainTraits;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.status.MessageState;
import dev.mallard.status.NodeView;
import dev.mallard.store.index.MessageRecord;
import dev.mallard.store.index.MessageStage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.tuweni.bytes.Bytes;

/** A message, as the OpenAPI schema {@code Message} defines it. */
public record MessageJson(
    String id,
    String stream,
    long index,
    String state,
    boolean isFinal,
    Optional<String> outcome,
    Optional<String> reason,
    Optional<Failure> error,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) String waitsOn,
    List<Stage> stages,
    long bundle,
    long epoch,
    Bytes sender,
    Bytes recipient,
    boolean wantsReceipt,
    boolean isSystem,
    Optional<String> deadlineAt,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean isRetryable,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean isReportedByClaim,
    long payloadBytes,
    Optional<TransferJson> transfer,
    Optional<Hash32> sourceTransaction,
    Optional<Hash32> deliveryTransaction,
    Optional<Hash32> receiptTransaction,
    Optional<String> untakenAnswer,
    Optional<String> sourceFamily,
    Optional<String> destinationFamily,
    Optional<MessageDisplayJson> display) {

  private static final Failure CANCELLED =
      new Failure(
          "Cancelled",
          "the delayed payout was cancelled because the transfer was forged",
          Optional.empty());

  private static final String UNPAYABLE =
      "its refund could not be paid, as when its owner has opted out or is frozen, or payouts are"
          + " paused; `mallard release` pays it once that is fixed, or to another account that the owner names";

  record Failure(String name, String text, Optional<Bytes> data) {}

  record Stage(String stage, String at, long millis) {}

  /**
   * Converts the node's current record of a message to its JSON form, using {@code guide} to decode
   * revert data.
   */
  public static MessageJson of(MessageRecord stored, NodeView view, BridgeGuide guide) {
    ChainTraits source = view.traits().of(stored.stream().source());
    ChainTraits destination = view.traits().of(stored.stream().destination());
    MessageRecord message =
        destination.capabilities().keepsFailedMessages()
            ? stored
            : stored.without(OutboxEntry.KEEP);
    var outcome = message.status();
    Optional<Failure> error = error(message, guide);
    Optional<TransferJson> transfer =
        message
            .transfer()
            .map(sent ->
                TransferJson.of(sent, message.accounts(), message.stream(), view.traits())
                    .withDelay(message, view.traits()));
    return new MessageJson(
        message.id(),
        message.stream().toString(),
        message.index(),
        MessageState.of(message).word(),
        MessageState.isFinal(message),
        outcome.outcome().map(Json::word),
        error.map(Failure::text),
        error,
        transfer
            .flatMap(TransferJson::waits)
            .filter(TransferJson.Delay::isUnpayable)
            .map(_ -> UNPAYABLE)
            .orElseGet(() -> view.waitsOn(message)),
        stages(outcome.times()),
        message.sequence(),
        message.epoch(),
        message.sender(),
        message.recipient(),
        message.has(OutboxEntry.RECEIPT),
        message.has(OutboxEntry.SYSTEM),
        Json.unlessZero(message.deadlineSeconds()).map(Json::timeOfSeconds),
        message.isRetryable(),
        isReportedByClaim(message, destination),
        message.payloadBytes(),
        transfer,
        message.sourceTransaction(),
        outcome.deliveryTransaction(),
        outcome.receiptTransaction(),
        outcome.untakenAnswer().map(Object::toString),
        source.family(),
        destination.family(),
        MessageDisplayJson.of(message, source.notation(), destination.notation()));
  }

  /**
   * Returns whether the account is the message's sender, or the sender, recipient or refund address
   * of its token transfer.
   */
  public boolean involves(BridgeAddress account) {
    return sender.equals(Bytes.wrap(account.toBytes()))
        || transfer.filter(t -> t.involves(account)).isPresent();
  }

  private static boolean isReportedByClaim(MessageRecord message, ChainTraits destination) {
    return !message.has(OutboxEntry.SYSTEM)
        && message.has(OutboxEntry.RECEIPT | OutboxEntry.REFUND)
        && message.payloadBytes() > destination.capabilities().answeredBytesMax();
  }

  private static Optional<Failure> error(MessageRecord message, BridgeGuide guide) {
    var outcome = message.status();
    if (outcome.delay().filter(d -> d.state() == TransferDelay.State.CANCELLED).isPresent()) {
      return Optional.of(CANCELLED);
    }
    return outcome
        .reason()
        .filter(data -> !outcome.isExecuted())
        .map(data -> {
          BridgeGuide.Revert revert = guide.explain(message.stream().destination(), data);
          return new Failure(revert.name(), revert.text(), Optional.of(data));
        });
  }

  private static List<Stage> stages(Map<MessageStage, Long> times) {
    List<Stage> rows = new ArrayList<>();
    new TreeMap<>(times)
        .forEach((stage, at) -> rows.add(new Stage(Json.word(stage), Json.timeOfMillis(at), at)));
    return rows;
  }
}
