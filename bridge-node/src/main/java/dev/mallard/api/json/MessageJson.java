package dev.mallard.api.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.TokenTransfer;
import dev.mallard.chain.TransferDelay;
import dev.mallard.guide.BridgeGuide;
import dev.mallard.guide.ChainTraits;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.status.MessageState;
import dev.mallard.status.NodeView;
import dev.mallard.store.index.MessageRecord;
import dev.mallard.store.index.MessageStage;
import java.math.BigInteger;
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
    Optional<Transfer> transfer,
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

  record Failure(String name, String text, Optional<Bytes> data) {}

  record Stage(String stage, String at, long millis) {}

  record Transfer(
      Token token,
      BigInteger amount,
      BridgeAddress sender,
      BridgeAddress recipient,
      BridgeAddress refundTo,
      boolean hasCall,
      Optional<Delay> waits) {}

  record Token(long homeChain, BridgeAddress homeToken) {}

  record Delay(
      RsmId chain, Optional<String> until, Optional<Long> untilMillis, String why, String id) {}

  /**
   * Converts the node's current record of a message to its JSON form, using {@code guide} to decode
   * revert data.
   */
  public static MessageJson of(MessageRecord stored, NodeView view, BridgeGuide guide) {
    ChainTraits source = view.traits().of(stored.stream().source());
    ChainTraits destination = view.traits().of(stored.stream().destination());
    MessageRecord message =
        destination.keepsFailedMessages() ? stored : stored.without(OutboxEntry.KEEP);
    var outcome = message.status();
    Optional<Failure> error = error(message, guide);
    return new MessageJson(
        message.id(),
        message.stream().toString(),
        message.index(),
        MessageState.of(message).word(),
        MessageState.isFinal(message),
        outcome.outcome().map(Json::word),
        error.map(Failure::text),
        error,
        view.waitsOn(message),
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
        message.transfer().map(transfer -> transferOf(transfer, message)),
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
        || transfer
            .filter(t -> List.of(t.sender(), t.recipient(), t.refundTo()).contains(account))
            .isPresent();
  }

  private static boolean isReportedByClaim(MessageRecord message, ChainTraits destination) {
    return !message.has(OutboxEntry.SYSTEM)
        && message.has(OutboxEntry.RECEIPT | OutboxEntry.REFUND)
        && message.payloadBytes() > destination.answeredBytesMax();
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

  private static Transfer transferOf(TokenTransfer transfer, MessageRecord message) {
    return new Transfer(
        new Token(transfer.homeChain(), transfer.homeToken()),
        transfer.amount(),
        transfer.sender(),
        transfer.recipient(),
        transfer.refundTo(),
        transfer.hasCall(),
        message.delayedOn().flatMap(chain -> message.status().delay().map(d -> delay(chain, d))));
  }

  private static Delay delay(RsmId chain, TransferDelay delay) {
    Optional<Long> until = Json.unlessZero(delay.untilMillis());
    String id = Long.toString(delay.id());
    return new Delay(chain, until.map(Json::timeOfMillis), until, Json.word(delay.state()), id);
  }

  private static List<Stage> stages(Map<MessageStage, Long> times) {
    List<Stage> rows = new ArrayList<>();
    new TreeMap<>(times)
        .forEach((stage, at) -> rows.add(new Stage(Json.word(stage), Json.timeOfMillis(at), at)));
    return rows;
  }
}
