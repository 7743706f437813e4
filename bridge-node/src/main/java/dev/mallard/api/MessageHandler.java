package dev.mallard.api;

import dev.mallard.chain.MessageId;
import dev.mallard.store.index.MessageRecord;
import java.util.Optional;
import java.util.Set;

/** {@code GET /v1/messages/{id}}. */
final class MessageHandler implements Operation {
  private static final String ID_REMEDY =
      "write SOURCE-DESTINATION-INDEX, for example 31337-31338-7";

  private final NodeView view;
  private final IndexReads reads;
  private final MessageWatch watch;
  private final EventLimits limits;

  MessageHandler(NodeView view, IndexReads reads, MessageWatch watch, EventLimits limits) {
    this.view = view;
    this.reads = reads;
    this.watch = watch;
    this.limits = limits;
  }

  /** The message that a path names. */
  static Optional<MessageId> id(Exchange exchange) {
    return exchange.parameters().path("id", exchange.pathText(), ID_REMEDY, MessageId::parse);
  }

  @Override
  public String path() {
    return "/v1/messages/:id";
  }

  @Override
  public Set<String> parameters() {
    return Set.of("while");
  }

  @Override
  public void handle(Exchange exchange) {
    Optional<MessageId> id = id(exchange);
    Optional<String> state =
        exchange
            .parameters()
            .optional(
                "while",
                "write the state in which the message was, or unknown",
                word ->
                    Optional.of(word)
                        .filter(text ->
                            LongPoll.UNKNOWN.equals(text) || MessageState.parse(text).isPresent()));
    if (exchange.checkParameters() && id.isPresent()) {
      reads.read(
          exchange,
          () -> view.messages().find(id.get().stream(), id.get().index()),
          found -> {
            if (state.isPresent() && LongPoll.isToWait(found, state.get())) {
              watch.add(
                  new LongPoll(
                      exchange.outlet(),
                      id.get(),
                      state.get(),
                      found,
                      later -> answer(exchange, later),
                      limits));
            } else {
              answer(exchange, found);
            }
          });
    }
  }

  private void answer(Exchange exchange, Optional<MessageRecord> found) {
    found.ifPresentOrElse(
        message -> exchange.sendJson(MessageJson.of(message, view.waitsOn(message))),
        () -> exchange.sendProblem(Problem.noSuchMessage()));
  }
}
