package dev.mallard.node.api.route;

import dev.mallard.chain.EntryFact;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.node.api.http.Exchange;
import dev.mallard.node.api.http.Operation;
import dev.mallard.node.api.http.Problem;
import dev.mallard.node.api.json.DetailsJson;
import dev.mallard.node.api.json.WarningJson;
import dev.mallard.node.api.query.ChainQueries;
import dev.mallard.node.api.query.IndexReads;
import dev.mallard.node.reload.View;
import dev.mallard.node.status.MessageReader;
import dev.mallard.node.status.NodeStatus;
import dev.mallard.node.status.NodeView;
import dev.mallard.node.status.PeerSide;
import dev.mallard.node.store.index.MessageRecord;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.audit.StreamFault;
import dev.mallard.operations.family.model.guide.BridgeDirectory;
import dev.mallard.operations.family.model.guide.BridgeGuide;
import dev.mallard.operations.family.model.guide.EscrowCover;
import dev.mallard.operations.family.model.guide.MessageDetails;
import dev.mallard.operations.family.model.guide.Quote;
import dev.mallard.operations.family.model.guide.QuoteCode;
import dev.mallard.operations.family.model.guide.QuoteRequest;
import dev.mallard.operations.family.model.guide.StreamWarning;
import dev.mallard.operations.family.model.route.RouteHold;
import dev.mallard.operations.family.model.route.RouteTransfer;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The REST operations that read from the chains through a {@link BridgeGuide}. */
public final class ChainRoutes {
  private static final Finding NODE_UNHEALTHY =
      QuoteCode.NODE_UNWELL.warning(
          "This node is currently unhealthy, and its data may be out of date.",
          "Retry later, or query another node; sent messages are not lost.");

  private final NodeView view;
  private final MessageReader reader;
  private final IndexReads reads;
  private final View<BridgeGuide> guide;
  private final ChainQueries queries;
  private final MessageLatency latency;

  private record QuoteJson(
      Optional<BigInteger> fee,
      Optional<BigInteger> value,
      Optional<BigInteger> storageDeposit,
      Optional<BigInteger> amount,
      Optional<BigInteger> dust,
      Optional<Quote.Call> call,
      OptionalLong seconds,
      OptionalLong limitSeconds,
      Optional<Arrival> arrives,
      Optional<BigInteger> balance,
      Optional<BigInteger> allowance,
      Optional<BigInteger> balanceThere,
      Optional<Quote.Route> route,
      Optional<Quote.GasOffer> gas,
      List<WarningJson> warnings) {}

  private record Deployment(
      List<BridgeDirectory.Chain> chains,
      List<BridgeDirectory.Token> tokens,
      List<BridgeDirectory.Route> routes,
      List<BridgeDirectory.GasPool> gasPools,
      Map<String, JsonNode> abi,
      boolean isComplete,
      RsmId nodeChain) {}

  private record Arrival(
      RsmId chain, BridgeAddress token, Optional<String> tokenText, Optional<BigInteger> amount) {}

  /**
   * Creates the routes.
   *
   * @param queries runs the blocking calls to {@code guide} and limits their rate
   */
  public ChainRoutes(
      MessageReader reader, IndexReads reads, View<BridgeGuide> guide, ChainQueries queries) {
    this.reader = reader;
    this.view = reader.view();
    this.reads = reads;
    this.guide = guide;
    this.queries = queries;
    this.latency = new MessageLatency(view, System::nanoTime);
  }

  /**
   * Returns the operations for the deployment's contracts and tokens, the escrow, quotes and
   * message details.
   */
  public List<Operation> operations() {
    return List.of(
        Operation.get("/v1/deployment", new DocumentCache(this::deployment, queries)::send),
        Operation.get("/v1/escrow", new DocumentCache(this::escrow, queries)::send),
        new Operation(
            "/v1/quote",
            List.of(Operation.JSON),
            QuoteParameters.NAMES,
            exchange -> quote(exchange, QuoteParameters::read)),
        new Operation(
            "/v1/gas",
            List.of(Operation.JSON),
            QuoteParameters.PURCHASE_NAMES,
            exchange -> quote(exchange, QuoteParameters::readPurchase)),
        Operation.get("/v1/messages/:id/details", this::details));
  }

  /** Reads the deployment's contracts and tokens from the chains. This method blocks. */
  private DocumentCache.Document deployment() {
    BridgeDirectory directory = guide.get(BridgeGuide::deployment);
    Map<String, JsonNode> abi = new TreeMap<>();
    directory.abis().forEach((name, text) -> abi.put(name, JsonMapper.shared().readTree(text)));
    return new DocumentCache.Document(
        new Deployment(
            directory.chains(),
            directory.tokens(),
            directory.routes(),
            directory.gasPools(),
            abi,
            directory.isComplete(),
            view.status().identity().rsm()),
        directory.isComplete());
  }

  /**
   * Reads, for each pair of connected chains, the escrowed tokens and the stake that validators
   * would lose for stealing them. This method blocks.
   */
  private DocumentCache.Document escrow() {
    EscrowCover.Overview overview = guide.get(BridgeGuide::escrow);
    return new DocumentCache.Document(overview, overview.isComplete());
  }

  private void quote(Exchange exchange, Function<QuoteParameters, Optional<QuoteRequest>> parser) {
    if (queries.checkChains(exchange)) {
      Optional<QuoteRequest> request =
          parser.apply(
              new QuoteParameters(
                  exchange.parameters(), guide.get(BridgeGuide::chains), view.traits()));
      if (exchange.checkParameters() && request.isPresent()) {
        StreamId stream = request.get().stream();
        queries.submit(
            exchange,
            stream,
            () -> json(stream, guide.get(present -> present.quote(request.get()))),
            exchange::sendJson,
            problem -> exchange.sendProblem(withOverdue(stream, problem)));
      }
    }
  }

  private Problem withOverdue(StreamId stream, Problem problem) {
    return overdue(stream).map(warning -> problem.withNote(warning.detail())).orElse(problem);
  }

  private Optional<Finding> overdue(StreamId stream) {
    // The node measures a message's wait only from when it first saw the message, so the age that a
    // quote has read from the chains may be greater.
    long onChains = guide.get(present -> present.overdueSeconds(stream));
    return view.overdue().stream()
        .filter(late -> late.stream().equals(stream))
        .findFirst()
        .map(late ->
            new StreamWarning(stream)
                .overdue(Math.max(onChains, late.waitedMillis() / 1_000), late.summary()));
  }

  /**
   * Builds the response for a fee quote, adding the node's own warnings and latency estimate. This
   * method may block on the message index.
   */
  private QuoteJson json(StreamId stream, Quote quote) {
    List<Finding> warnings = new ArrayList<>(quote.warnings());
    // The latency estimate and parts of the quote are cached, so they can miss a new delay. Each
    // request therefore checks afresh whether a message of this stream is overdue. The node's own
    // warning replaces the one derived from the chains' state, because only the node's names the
    // cause.
    Predicate<Finding> isOverdue = warning -> warning.is(QuoteCode.OVERDUE);
    Optional<Finding> overdue =
        overdue(stream).or(() -> warnings.stream().filter(isOverdue).findFirst());
    warnings.removeIf(isOverdue);
    overdue.ifPresent(warnings::add);
    NodeStatus status = view.status();
    // A halt of the reverse stream matters only to a deposit, a transfer that locks tokens on their
    // origin chain, because those tokens could not be sent back.
    List<StreamFault> halts =
        status.sources().stream()
            .filter(source -> source.isReorg())
            .map(source -> source.stream())
            .filter(
                own -> own.equals(stream) || (quote.isDeposit() && own.equals(stream.reverse())))
            .map(ChainRoutes::reorg)
            .toList();
    boolean isHalted = !halts.isEmpty();
    Optional<Finding> noQuorum = noQuorum(stream, status.identity());
    noQuorum.ifPresent(warnings::add);
    if (isHalted) {
      halts.forEach(halt -> warnings.add(halt.asHalt(stream, quote.isDeposit())));
    } else if (!view.unhealthy().isEmpty()) {
      warnings.add(NODE_UNHEALTHY);
    }
    if (!view.serves(stream)) {
      warnings.add(new StreamWarning(stream).untracked(quote.isDeposit()));
    }
    boolean isHeldUp = isHalted || overdue.isPresent() || noQuorum.isPresent();
    Optional<Quote.Transfer> transfer = quote.transfer();
    return new QuoteJson(
        quote.price().map(Quote.Price::fee),
        quote.price().map(Quote.Price::value),
        quote.price().flatMap(Quote.Price::storageDeposit),
        transfer.map(Quote.Transfer::amount),
        transfer.map(Quote.Transfer::dust).filter(dust -> dust.signum() > 0),
        transfer.flatMap(Quote.Transfer::call),
        isHeldUp ? OptionalLong.empty() : latency.seconds(stream),
        quote.limitSeconds() == 0 ? OptionalLong.empty() : OptionalLong.of(quote.limitSeconds()),
        quote
            .arrives()
            .map(token ->
                new Arrival(
                    stream.destination(),
                    token,
                    transfer.flatMap(Quote.Transfer::tokenText),
                    transfer.flatMap(Quote.Transfer::received))),
        quote.balance(),
        quote.allowance(),
        quote.balanceThere(),
        quote.route(),
        quote.gas(),
        warnings.stream().map(WarningJson::of).toList());
  }

  private static StreamFault reorg(StreamId halted) {
    return StreamFault.ofHalt(
        halted,
        "stream " + halted + " is halted, because its source has replaced finalized blocks",
        /* isReorg= */ true);
  }

  /**
   * Returns a warning if the validators that this node reaches cannot certify a stream's bundles at
   * its source, or cannot acknowledge them at its destination.
   */
  private Optional<Finding> noQuorum(StreamId stream, NodeStatus.Identity self) {
    return PeerSide.of(self, view.peers()).stream()
        .filter(side -> side.blocks(stream))
        .findFirst()
        .map(side -> StreamWarning.noQuorum(side.rsm()));
  }

  private void details(Exchange exchange) {
    Optional<MessageId> id = exchange.messageId();
    if (exchange.checkParameters() && id.isPresent()) {
      reads.read(
          exchange,
          () -> reader.find(id.get()),
          found ->
              found
                  .report()
                  .ifPresentOrElse(
                      report -> queryDetails(exchange, id.get(), report.message()),
                      () -> exchange.sendProblem(Problem.noSuchMessage(found.unknown()))));
    }
  }

  private void queryDetails(Exchange exchange, MessageId id, MessageRecord message) {
    Optional<Hash32> sentIn = message.sourceTransaction();
    if (!queries.canQuery(id.stream())) {
      exchange.sendProblem(Problem.NO_CHAIN_FILES);
    } else if (sentIn.isEmpty()) {
      exchange.sendProblem(Problem.NO_DETAILS_YET);
    } else {
      queries.submit(
          exchange,
          id.stream(),
          () -> guide.get(present -> readDetails(present, id, sentIn.get(), message)),
          found ->
              found.ifPresentOrElse(
                  exchange::sendJson, () -> exchange.sendProblem(Problem.NO_DETAILS_YET)));
    }
  }

  private static Optional<DetailsJson> readDetails(
      BridgeGuide guide, MessageId id, Hash32 sentIn, MessageRecord message) throws IOException {
    Optional<MessageDetails> details =
        guide
            .details(id, sentIn, message.status().deliveryTransaction())
            .filter(found -> isSameMessage(found.entry(), message));
    return details.isEmpty()
        ? Optional.empty()
        : Optional.of(DetailsJson.of(details.get(), readHold(guide, id, message), guide));
  }

  /**
   * Reads the current state of a delayed payout or refund from the token route's contract. The
   * message index does not suffice: it tracks neither pauses nor changes of the account that
   * confirms the route's payouts, and after a cancelled payout it shows that payout's delay instead
   * of the refund's.
   */
  private static Optional<RouteHold> readHold(
      BridgeGuide guide, MessageId id, MessageRecord message) throws IOException {
    Optional<RsmId> chain =
        message.status().refund() == EntryFact.Refund.DELAYED
            ? Optional.of(id.stream().source())
            : message.delayedOn();
    Optional<BridgeAddress> route = chain.flatMap(message::routeOn);
    return route.isEmpty() || message.transfer().isEmpty()
        ? Optional.empty()
        : guide.hold(chain.get(), route.get(), RouteTransfer.of(id, message.transfer().get()));
  }

  /**
   * Returns whether the entry read from the chain matches the node's stored record of the message.
   * After a reorg or a forgery, two different messages can have the same position in a stream.
   */
  private static boolean isSameMessage(OutboxEntry entry, MessageRecord message) {
    return entry.sender().equals(message.sender())
        && entry.recipient().equals(message.recipient())
        && entry.payload().size() == message.payloadBytes()
        && message
            .transfer()
            .map(t -> entry.payload().slice(0, t.head().size()).equals(t.head()))
            .orElse(true);
  }
}
