package dev.mallard.api;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.TokenTransfer;
import dev.mallard.chain.TransferDelay;
import dev.mallard.chain.evm.ContractErrors;
import dev.mallard.stake.RsmId;
import dev.mallard.store.index.MessageOutcome;
import dev.mallard.store.index.MessageRecord;
import dev.mallard.store.index.MessageStage;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/** A message as the document's schema {@code Message} says. */
final class MessageJson {
  private static final ContractErrors ERRORS = new ContractErrors();

  private MessageJson() {}

  static JsonObject of(MessageRecord message, String waitsOn) {
    MessageOutcome fate = message.fate();
    JsonObject json =
        new JsonObject()
            .put("id", message.id())
            .put("stream", message.stream().toString())
            .put("index", message.index())
            .put("state", MessageState.of(message).word())
            .put("isFinal", MessageState.isFinal(message));
    fate.outcome().ifPresent(o -> json.put("outcome", o.name().toLowerCase(Locale.ROOT)));
    error(fate).ifPresent(error -> json.put("reason", error.getString("text")).put("error", error));
    if (!waitsOn.isEmpty()) {
      json.put("waitsOn", waitsOn);
    }
    json.put("stages", stages(fate))
        .put("bundle", message.sequence())
        .put("epoch", message.epoch())
        .put("sender", message.sender().toHexString())
        .put("recipient", message.recipient().toHexString())
        .put("wantsReceipt", message.has(OutboxEntry.RECEIPT))
        .put("isSystem", message.has(OutboxEntry.SYSTEM));
    if (message.deadlineSeconds() != 0) {
      json.put("deadlineAt", Times.ofSeconds(message.deadlineSeconds()));
    }
    if (message.mayRunAgain()) {
      json.put("isRetryable", true);
    }
    json.put("payloadBytes", message.payloadBytes());
    message.transfer().ifPresent(transfer -> json.put("transfer", transfer(transfer, message)));
    message.sourceTransaction().ifPresent(tx -> json.put("sourceTransaction", tx.toHex()));
    fate.deliveryTransaction().ifPresent(tx -> json.put("deliveryTransaction", tx.toHex()));
    fate.receiptTransaction().ifPresent(tx -> json.put("receiptTransaction", tx.toHex()));
    fate.untakenAnswer().ifPresent(answer -> json.put("untakenAnswer", answer.toString()));
    return json;
  }

  private static Optional<JsonObject> error(MessageOutcome fate) {
    if (fate.delay().filter(d -> d.state() == TransferDelay.State.CANCELLED).isPresent()) {
      return Optional.of(
          error("Cancelled", "the tokens were held back, found to be forged, and not paid"));
    }
    return fate.reason().filter(reason -> !fate.isExecuted()).map(MessageJson::error);
  }

  /** Of revert data. */
  static JsonObject error(Bytes reason) {
    return error(ERRORS.nameOf(reason.toArrayUnsafe()), ERRORS.explain(reason.toArrayUnsafe()))
        .put("data", reason.toHexString());
  }

  private static JsonObject error(String name, String text) {
    return new JsonObject().put("name", name).put("text", text);
  }

  private static JsonObject transfer(TokenTransfer transfer, MessageRecord message) {
    JsonObject json =
        new JsonObject()
            .put(
                "token",
                new JsonObject()
                    .put("homeChain", transfer.homeChain())
                    .put("homeToken", transfer.homeToken().toHex()))
            .put("amount", transfer.amount().toString())
            .put("sender", transfer.sender().toHex())
            .put("recipient", transfer.recipient().toHex())
            .put("refundTo", transfer.refundTo().toHex())
            .put("hasCall", transfer.hasCall());
    message
        .waitsAt()
        .flatMap(chain -> message.fate().delay().map(delay -> waits(chain, delay)))
        .ifPresent(waits -> json.put("waits", waits));
    return json;
  }

  private static JsonObject waits(RsmId chain, TransferDelay delay) {
    JsonObject json = new JsonObject().put("chain", chain.value());
    if (delay.untilMillis() != 0) {
      json.put("until", Instant.ofEpochMilli(delay.untilMillis()).toString())
          .put("untilMillis", delay.untilMillis());
    }
    return json.put("why", delay.state().name().toLowerCase(Locale.ROOT))
        .put("id", Long.toString(delay.id()));
  }

  private static JsonArray stages(MessageOutcome fate) {
    JsonArray rows = new JsonArray();
    for (MessageStage stage : MessageStage.values()) {
      Long millis = fate.times().get(stage);
      if (millis != null) {
        rows.add(
            new JsonObject()
                .put("stage", stage.name().toLowerCase(Locale.ROOT))
                .put("at", Instant.ofEpochMilli(millis).toString())
                .put("millis", millis));
      }
    }
    return rows;
  }
}
