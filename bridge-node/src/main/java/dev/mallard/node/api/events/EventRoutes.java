package dev.mallard.node.api.events;

import dev.mallard.chain.MessageId;
import dev.mallard.config.input.Eip55;
import dev.mallard.node.api.http.EventLimits;
import dev.mallard.node.api.http.Exchange;
import dev.mallard.node.api.http.Operation;
import dev.mallard.node.api.http.Parameters;
import dev.mallard.node.api.http.Problem;
import dev.mallard.node.api.http.Response;
import dev.mallard.node.api.json.MessageJson;
import dev.mallard.node.api.query.IndexReads;
import dev.mallard.node.reload.View;
import dev.mallard.node.status.MessageReader;
import dev.mallard.node.status.NodeView;
import dev.mallard.operations.family.model.guide.BridgeGuide;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;

/** The REST operations with which a client waits for messages to change. */
public final class EventRoutes {
  private final NodeView view;
  private final IndexReads reads;
  private final MessageReader reader;
  private final View<BridgeGuide> guide;
  private final MessagePoller poller;
  private final EventLimits limits;

  /** Creates the routes and subscribes to changes in the message index. */
  public EventRoutes(
      MessageReader reader,
      IndexReads reads,
      View<BridgeGuide> guide,
      ScheduledExecutorService eventLoop,
      EventLimits limits) {
    this.view = reader.view();
    this.reads = reads;
    this.reader = reader;
    this.guide = guide;
    this.poller = new MessagePoller(reader, reads, this::snapshot, eventLoop, limits);
    this.limits = limits;
    view.messages().setChangeListener(poller::onChanges);
  }

  /**
   * Returns three REST operations: reading one message (optionally as a long poll), streaming one
   * message's changes, and streaming the changes of all messages.
   */
  public List<Operation> operations() {
    return List.of(
        Operation.get("/v1/messages/:id", this::message, "while"),
        Operation.get("/v1/messages/:id/events", this::streamMessage)
            .producing(EventStream.MEDIA_TYPE),
        Operation.get("/v1/events", this::streamAllMessages, "account", "stream")
            .producing(EventStream.MEDIA_TYPE));
  }

  private void message(Exchange exchange) {
    Optional<MessageId> id = exchange.messageId();
    String remedy = "pass the message's last known state, or unknown";
    Optional<String> state = exchange.parameters().optional("while", remedy, LongPoll::state);
    if (!exchange.checkParameters() || id.isEmpty()) {
      return;
    }
    Consumer<MessageSnapshot> respond =
        found ->
            found
                .json()
                .ifPresentOrElse(
                    exchange::sendJson,
                    () -> exchange.sendProblem(Problem.noSuchMessage(found.unknown())));
    reads.read(
        exchange,
        () -> reader.find(id.get()),
        answer -> {
          MessageSnapshot found = snapshot(answer);
          if (state.isPresent()
              && view.serves(id.get().stream())
              && LongPoll.shouldWait(found.json(), state.get())) {
            poller.add(
                new LongPoll(exchange.writer(), id.get(), state.get(), found, respond, limits));
          } else {
            respond.accept(found);
          }
        });
  }

  private MessageSnapshot snapshot(MessageReader.Answer answer) {
    return MessageSnapshot.of(
        answer
            .report()
            .map(report -> guide.get(present -> MessageJson.of(report, view.traits(), present))),
        answer.unknown());
  }

  private void streamMessage(Exchange exchange) {
    Optional<MessageId> id = exchange.messageId();
    if (!exchange.checkParameters() || id.isEmpty()) {
      return;
    }
    if (exchange.request().header("Last-Event-ID").equals(Optional.of(EventStream.FINAL))) {
      exchange.writer().send(Response.empty(204)); // Status 204 tells a browser not to reconnect.
    } else {
      poller.add(EventStream.of(exchange.writer(), id.get(), limits));
    }
  }

  private void streamAllMessages(Exchange exchange) {
    Parameters parameters = exchange.parameters();
    var stream = parameters.optional("stream", Parameters.STREAM_REMEDY, Parameters::stream);
    var account =
        parameters.optional(
            "account",
            view.traits().remedy(Parameters.ACCOUNT_REMEDY),
            text -> Eip55.read(text).or(() -> view.traits().parseAddress(text)));
    if (exchange.checkParameters()) {
      poller.add(
          EventStream.of(
              exchange.writer(),
              any -> stream.isEmpty() || stream.get().equals(any),
              message -> account.isEmpty() || message.involves(account.get()),
              () -> stream.map(view::serves).orElse(true),
              limits));
    }
  }
}
