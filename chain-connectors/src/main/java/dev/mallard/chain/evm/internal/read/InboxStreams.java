package dev.mallard.chain.evm.internal.read;

import static dev.mallard.chain.evm.internal.abi.BridgeAbi.id;
import static dev.mallard.chain.evm.internal.abi.BridgeAbi.unsigned;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.FailureKind;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.evm.internal.abi.BridgeAbi;
import dev.mallard.chain.evm.internal.contracts.InboxEventDecoder;
import dev.mallard.chain.evm.internal.contracts.InboxReader;
import dev.mallard.chain.evm.internal.contracts.View;
import dev.mallard.chain.evm.internal.rpc.AbiReader;
import dev.mallard.chain.evm.internal.rpc.BlockReader;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.EndpointState;
import dev.mallard.chain.evm.internal.rpc.LogFilter;
import dev.mallard.chain.evm.internal.rpc.LogReader;
import dev.mallard.chain.evm.internal.rpc.LogRecord;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcEndpoint;
import dev.mallard.chain.evm.internal.rpc.RpcPool;
import dev.mallard.chain.evm.internal.rpc.RpcResponse;
import dev.mallard.chain.model.InboxStream;
import dev.mallard.chain.model.ValidatorSet;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the Inbox: its state by block hash, its events for display, and the remote validator sets
 * that it stores.
 */
public final class InboxStreams {

  private static final Logger LOG = LoggerFactory.getLogger(InboxStreams.class);

  private final RpcPool pool;
  private final BridgeAddress inbox;
  private final HeadStateCache stateCache;
  private final RecentBlocks recent;
  private final InboxStateVerifier verifier;
  private final IndexedPayouts payouts;

  public InboxStreams(
      RpcPool pool,
      BridgeAddress inbox,
      IndexedPayouts payouts,
      HeadStateCache stateCache,
      RecentBlocks recent,
      InboxStateVerifier verifier) {
    this.verifier = verifier;
    this.pool = pool;
    this.inbox = inbox;
    this.stateCache = stateCache;
    this.recent = recent;
    this.payouts = payouts;
  }

  /**
   * Returns the Inbox's state of an incoming stream at a block, from the cache if possible
   * ([GC-3]).
   */
  public InboxState state(StreamId stream, BlockRef at) throws ChainUnavailableException {
    Optional<RpcResponse> cached = stateCache.inbox(stream.source(), at);
    if (cached.isPresent()) {
      try {
        return state(stream, at, cached.get());
      } catch (EndpointFaultException unusable) {
        LOG.debug("requesting the Inbox's state at block {} again: {}", at, unusable.getMessage());
      }
    }
    HeadStateCache.Query query = stateCache.watch(stream.source(), at);
    Response response =
        pool.confirmedByHash(
            "the Inbox at block " + at,
            endpoint -> {
              List<RpcResponse> responses = endpoint.send(query.calls());
              return new Response(state(stream, at, responses.getFirst()), responses);
            },
            (one, other) -> Optional.of(one).filter(it -> it.state().equals(other.state())));
    stateCache.put(query, at, response.responses());
    return response.state();
  }

  /**
   * Reads the Inbox's state without the cache, and requires at least two responses to agree
   * ([OUT-5]).
   */
  public InboxState confirmedState(StreamId stream, BlockRef at) throws ChainUnavailableException {
    RpcCall call = stateCall(stream.source(), at);
    return pool.confirmedConstant(
        "the Inbox at block " + at, endpoint -> state(stream, at, endpoint.send(call)));
  }

  private record Response(InboxState state, List<RpcResponse> responses) {}

  /**
   * Checks a finalized Inbox state against the log of its last delivery, before the node deletes
   * the bundles that the state reports as executed. Returns {@code claimed} if it passes, or else a
   * state that was read again at the same block and passes.
   */
  public InboxState confirm(StreamId stream, InboxState claimed) throws ChainUnavailableException {
    Supplier<RpcCall> call = () -> stateCall(stream.source(), claimed.at());
    // With a quorum above one, several endpoints have agreed on the claimed state. It is then not
    // read again, so that a single endpoint's response cannot replace it.
    RpcPool.Reading<InboxState> readState =
        endpoint ->
            pool.quorum() > 1 ? claimed : state(stream, claimed.at(), endpoint.send(call.get()));
    InboxState confirmed = verifier.confirm(pool, stream.source(), claimed, readState);
    if (!confirmed.equals(claimed)) {
      stateCache.evict(claimed.at());
      recent.clear();
      pool.endpoints().forEach(EndpointState::checkSoon);
    }
    return confirmed;
  }

  /**
   * Checks the Inbox state at an endpoint's newest block against the endpoint's logs, for each
   * source chain whose stream this node has read. This is part of an {@link EndpointCheck}.
   */
  public void check(RpcEndpoint endpoint, RsmId chain, BlockRef latest)
      throws EndpointFaultException {
    for (RsmId source : stateCache.watched()) {
      RpcResponse response = endpoint.send(stateCall(source, latest));
      // Epoch 0 means that the source is not connected yet.
      if (InboxReader.STREAM.from(words(response)).epoch().signum() > 0) {
        verifier.checkNewest(
            endpoint, source, state(new StreamId(source, chain), latest, response));
      }
    }
  }

  private RpcCall stateCall(RsmId source, BlockRef at) {
    return new InboxReader(inbox).stream(id(source)).at(at);
  }

  private InboxState state(StreamId stream, BlockRef at, RpcResponse response)
      throws EndpointFaultException {
    InboxStream stored = InboxReader.STREAM.from(words(response));
    long epoch = AbiReader.toLong(stored.epoch());
    if (epoch == 0) {
      throw new EndpointFaultException.NotSetUp(
          FailureKind.NOT_CONNECTED,
          "the Inbox "
              + inbox
              + " has no validator set of chain "
              + stream.source()
              + ": the chains are not connected yet, or the Inbox's address is wrong");
    }
    return new InboxState(
        at,
        stored.accepted().count(),
        stored.sequence(),
        new Epoch(epoch),
        stored.accepted().acc());
  }

  /**
   * Returns the source's validator set of an epoch, as the Inbox stores it. It is read at the
   * finalized block, so that no reorg can change it.
   */
  public StakeTable stakeTable(RsmId source, Epoch epoch) throws ChainUnavailableException {
    return pool.confirmedConstant(
        "the validator set of chain " + source + ", epoch " + epoch,
        endpoint -> stakeTable(endpoint, source, epoch));
  }

  private StakeTable stakeTable(RpcEndpoint endpoint, RsmId source, Epoch epoch)
      throws EndpointFaultException {
    View<ValidatorSet> view =
        new InboxReader(inbox).stakeTable(id(source), unsigned(epoch.number()));
    RpcResponse response = endpoint.send(view.at("finalized"));
    if (response instanceof RpcResponse.Failure failure && !failure.data().isEmpty()) {
      throw noValidatorSet(source, epoch, failure.errorName());
    }
    ValidatorSet set = view.decoder().from(words(response));
    if (set.members().isEmpty()) {
      throw noValidatorSet(source, epoch, "0 keys, 0 stakes");
    }
    try {
      return set.toTable(source, epoch);
    } catch (IllegalArgumentException e) {
      throw new EndpointFaultException("invalid validator set: " + e.getMessage(), e);
    }
  }

  private EndpointFaultException noValidatorSet(RsmId source, Epoch epoch, String reason) {
    return new EndpointFaultException(
        "the Inbox "
            + inbox
            + " has no validator set of chain "
            + source
            + " for epoch "
            + epoch
            + " at its finalized block ("
            + reason
            + "): check its address, or wait for finality");
  }

  /**
   * Returns the events about an incoming stream and its reverse in blocks {@code from..to}, both
   * included. The result also has the confirmations, releases and cancellations of delayed payouts
   * of all streams, because those events name no chain.
   */
  public List<InboxEvent> events(StreamId incoming, long from, long to)
      throws ChainUnavailableException {
    Optional<List<InboxEvent>> cached = recent.events(incoming.source(), from, to);
    if (cached.isPresent()) {
      return cached.get();
    }
    Hash32 other = BridgeAbi.topic(incoming.source());
    return pool.read(
        "events of the Inbox in blocks " + from + ".." + to,
        endpoint -> {
          LogReader.Query query = (first, last) -> logs(endpoint, other, first, last);
          // An empty result is not confirmed here. The chain follower confirms it, by covering
          // these blocks again in its next query.
          List<InboxEvent> events =
              endpoint.logs().needsSplit(from, to) && !hasLogs(endpoint, other, from, to)
                  ? List.of()
                  : events(endpoint, endpoint.logs().allRepeatedUnlessEmpty(from, to, query));
          verifier.requireDeliveries(endpoint, incoming.source(), events, from, to);
          return events;
        });
  }

  /**
   * Returns whether blocks {@code from..to} have any log about the streams with one remote chain.
   * This takes one call for each part of the range, whereas reading the logs takes three. The
   * single filter covers the Inbox, the TokenBridge and the routes together, so it cannot select a
   * chain, and the logs are filtered here.
   */
  private boolean hasLogs(RpcEndpoint endpoint, Hash32 other, long from, long to)
      throws EndpointFaultException {
    List<BridgeAddress> contracts = new ArrayList<>(List.of(inbox));
    List<Hash32> events = new ArrayList<>(InboxEventDecoder.EVENTS);
    payouts
        .filters()
        .forEach(filter -> {
          contracts.addAll(filter.contracts());
          events.addAll(filter.topics().getFirst());
        });
    LogFilter both =
        new LogFilter(contracts, List.of(events.stream().distinct().toList())).andAny();
    LogReader.Query query =
        (first, last) ->
            last < to
                ? both.at(endpoint).in(first, last)
                : both.read(
                    endpoint.sendCheckingHeight(to, List.of(both.in(first, to))).getFirst());
    return endpoint.logs().all(from, to, query).stream().anyMatch(log -> mayConcern(log, other));
  }

  private boolean mayConcern(LogRecord log, Hash32 other) {
    return payouts.covers(log)
        ? IndexedPayouts.mayConcern(log, other)
        : log.topics().get(1).equals(other);
  }

  private List<LogFilter> filters(Hash32 other) {
    LogFilter own = LogFilter.of(inbox, InboxEventDecoder.EVENTS).and(other);
    return Stream.concat(Stream.of(own), payouts.filters().stream()).toList();
  }

  List<LogRecord> logs(RpcEndpoint endpoint, Hash32 other, long from, long to)
      throws EndpointFaultException {
    List<RpcCall> calls = filters(other).stream().map(filter -> filter.in(from, to)).toList();
    return logs(endpoint.sendCheckingHeight(to, calls), other);
  }

  /** Parses the responses to the log queries for the Inbox, the TokenBridge and the routes. */
  List<LogRecord> logs(List<RpcResponse> responses, Hash32 other) throws EndpointFaultException {
    List<LogFilter> filters = filters(other);
    List<LogRecord> logs = new ArrayList<>();
    for (int i = 0; i < filters.size(); i++) {
      logs.addAll(filters.get(i).read(responses.get(i)));
    }
    logs.removeIf(log -> !mayConcern(log, other));
    logs.sort(LogRecord.ORDER);
    return logs;
  }

  /** Returns the queries for one block's events about a remote chain. */
  List<RpcCall> logCalls(Hash32 other, BlockRef block) {
    return filters(other).stream().map(filter -> filter.in(block)).toList();
  }

  List<InboxEvent> events(RpcEndpoint endpoint, List<LogRecord> logs)
      throws EndpointFaultException {
    Set<BlockRef> blocks = new LinkedHashSet<>();
    logs.forEach(log -> blocks.add(log.block()));
    return decode(logs, BlockReader.byHash(endpoint, blocks));
  }

  List<InboxEvent> decode(List<LogRecord> logs, Map<BlockRef, BlockHead> heads)
      throws EndpointFaultException {
    List<InboxEvent> events = new ArrayList<>(logs.size());
    // Decoding a TokenBridge event depends on the logs that follow it. Token routes' logs are left
    // out of those, so that the result is the same on all nodes, whichever routes they are
    // configured with.
    List<LogRecord> core = logs.stream().filter(log -> !payouts.isFromRoute(log)).toList();
    int next = 0;
    for (LogRecord log : logs) {
      BlockHead head = Objects.requireNonNull(heads.get(log.block()));
      if (!payouts.isFromRoute(log)) {
        next++;
      }
      if (payouts.covers(log)) {
        payouts.decode(log, head, core.subList(next, core.size())).ifPresent(events::add);
      } else {
        InboxEventDecoder.decode(log, head).ifPresent(events::add);
      }
    }
    return events;
  }

  private AbiReader words(RpcResponse response) throws EndpointFaultException {
    return response.abi(
        "the Inbox's state", inbox + ": check the Inbox's address, or wait for its deployment");
  }
}
