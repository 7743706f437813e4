package dev.mallard.api;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.setup.MessageDetails;
import dev.mallard.store.index.MessageRecord;
import io.vertx.core.json.JsonObject;
import java.math.BigInteger;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** {@code GET /v1/messages/{id}/details}: read from the chains for each request. */
final class MessageDetailsHandler implements Operation {
  private final NodeView view;
  private final IndexReads reads;
  private final ChainQuestions questions;
  private final MessageDetails.Source source;

  MessageDetailsHandler(
      NodeView view, IndexReads reads, ChainQuestions questions, MessageDetails.Source source) {
    this.view = view;
    this.reads = reads;
    this.questions = questions;
    this.source = source;
  }

  @Override
  public String path() {
    return "/v1/messages/:id/details";
  }

  @Override
  public void handle(Exchange exchange) {
    Optional<MessageId> id = MessageHandler.id(exchange);
    if (exchange.checkParameters() && id.isPresent()) {
      reads.read(
          exchange,
          () -> view.messages().find(id.get().stream(), id.get().index()),
          found ->
              found.ifPresentOrElse(
                  message -> ask(exchange, id.get(), message),
                  () -> exchange.sendProblem(Problem.noSuchMessage())));
    }
  }

  private void ask(Exchange exchange, MessageId id, MessageRecord message) {
    if (!questions.knows(id.stream())) {
      exchange.sendProblem(Problem.noChainFiles());
    } else if (message.sourceTransaction().isEmpty()) {
      exchange.sendProblem(Problem.noDetailsYet());
    } else {
      questions.ask(
          exchange,
          id.stream(),
          () ->
              source.read(
                  id,
                  message.sourceTransaction().orElseThrow(),
                  message.fate().deliveryTransaction()),
          found ->
              found
                  .filter(details -> isSame(details.entry(), message))
                  .ifPresentOrElse(
                      details -> exchange.sendJson(json(details)),
                      () -> exchange.sendProblem(Problem.noDetailsYet())));
    }
  }

  /** A reorg or a forgery may give one number to two messages. */
  private static boolean isSame(OutboxEntry entry, MessageRecord message) {
    return entry.sender().equals(message.sender())
        && entry.recipient().equals(message.recipient())
        && entry.payload().size() == message.payloadBytes()
        && message
            .transfer()
            .map(t -> entry.payload().slice(0, t.head().size()).equals(t.head()))
            .orElse(true);
  }

  private static JsonObject json(MessageDetails details) {
    OutboxEntry entry = details.entry();
    JsonObject json =
        new JsonObject()
            .put("payload", entry.payload().toHexString())
            .put("gasLimit", entry.gasLimit())
            .put("flags", entry.flags())
            .put("deadline", entry.deadlineSeconds())
            .put("fee", entry.fee().toString())
            .put("source", json(details.source()));
    details.transferSender().ifPresent(sender -> json.put("transferSender", sender.toHex()));
    details.delivery().ifPresent(cost -> json.put("delivery", json(cost)));
    details.result().ifPresent(result -> json.put("result", result.toHexString()));
    details.keptUntilSeconds().ifPresent(until -> json.put("retry", retry(until)));
    details
        .gatewayFailure()
        .map(one -> MessageJson.error(one.reason()).put("entryHash", one.entryHash().toHex()))
        .ifPresent(failure -> json.put("gatewayFailure", failure));
    return json;
  }

  private static JsonObject json(MessageDetails.Cost cost) {
    JsonObject json =
        new JsonObject().put("gasUsed", cost.gasUsed()).put("messages", cost.messages());
    cost.weiPerGas()
        .map(price -> price.multiply(BigInteger.valueOf(cost.gasUsed())))
        .ifPresent(wei -> json.put("gasFee", wei.toString()));
    return json;
  }

  private static JsonObject retry(long untilSeconds) {
    return untilSeconds == Long.MAX_VALUE
        ? new JsonObject()
        : new JsonObject()
            .put("untilAt", Times.ofSeconds(untilSeconds))
            .put("untilMillis", TimeUnit.SECONDS.toMillis(untilSeconds));
  }
}
