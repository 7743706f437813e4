package dev.mallard.chain.evm;

import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * JSON-RPC with one URL. Several calls go in one request, and in smaller ones where the endpoint
 * refuses that. Thread-safe; it remembers the endpoint's limits, and no response.
 */
final class RpcEndpoint {

  /** Most calls in one HTTP request; hosted nodes refuse more than 100. */
  static final int BATCH_CALLS_MAX = 64;

  private final String name;
  private final Optional<RsmId> chain;
  private final RpcExchange exchange;
  private final boolean isFinalityInstant;
  private final AdaptiveLimit batchCalls;
  private final LogReader logs;

  /**
   * An endpoint of a command, which repeats failed requests by itself.
   *
   * @param throttledMax how long one request waits for a rate limit to pass
   */
  RpcEndpoint(HttpEndpoint http, JsonRpcWire wire, Duration throttledMax, ChainProfile profile) {
    this(
        http.name(),
        Optional.empty(),
        new RpcExchange(
            http.name(),
            HttpEnvironment.transport(http),
            wire,
            RpcEnvironment.Timer.SYSTEM,
            throttledMax,
            1),
        profile,
        RpcLimits.DEFAULT);
  }

  RpcEndpoint(
      String name,
      Optional<RsmId> chain,
      RpcExchange exchange,
      ChainProfile profile,
      RpcLimits limits) {
    this.chain = chain;
    this.name = name;
    this.exchange = exchange;
    this.isFinalityInstant = profile.isFinalityInstant();
    this.batchCalls =
        new AdaptiveLimit(
            profile.number(ProfileKey.BATCH_CALLS_MAX).map(Long::intValue).orElse(BATCH_CALLS_MAX));
    this.logs = new LogReader(profile.logRangeBlocksMax(limits), exchange.repeatsFailures());
  }

  /** Returns an endpoint of a node. */
  static RpcEndpoint ofNode(
      URI url, RsmId chain, RpcEnvironment environment, RpcLimits limits, ChainProfile profile) {
    String name = HttpEndpoint.name(url);
    RpcExchange exchange =
        new RpcExchange(
            name,
            environment.connect(url, limits.requestTimeout(), limits.responseBytesMax()),
            new JsonRpcWire(),
            environment.timer(),
            limits.requestTimeout(),
            RpcExchange.NODE_ATTEMPTS);
    return new RpcEndpoint(name, Optional.of(chain), exchange, profile, limits);
  }

  /** Without credentials. */
  String name() {
    return name;
  }

  /** Splits log queries as this endpoint needs. */
  LogReader logs() {
    return logs;
  }

  /** The largest batch that is sent at present. */
  int batchCallsMax() {
    return batchCalls.value();
  }

  /** Sends one call. */
  RpcAnswer ask(RpcCall call) throws EndpointFaultException {
    return ask(List.of(call)).getFirst();
  }

  /** Sends several calls at once, and returns their responses in order. */
  List<RpcAnswer> ask(List<RpcCall> calls) throws EndpointFaultException {
    if (!isFinalityInstant) {
      return inBatches(calls);
    }
    // Requested twice, the newest block could differ, and the finalized one be ahead of it.
    List<RpcCall> atLatest = calls.stream().map(RpcCall::finalizedAsLatest).toList();
    List<RpcCall> distinct = atLatest.stream().distinct().toList();
    List<RpcAnswer> answers = inBatches(distinct);
    return atLatest.stream().map(call -> answers.get(distinct.indexOf(call))).toList();
  }

  /**
   * As {@link #ask(List)}, and checks the chain id in the same request. Behind a load balancer, a
   * separate request could reach another backend.
   */
  List<RpcAnswer> askOnChain(List<RpcCall> calls) throws EndpointFaultException {
    List<RpcAnswer> answers =
        ask(Stream.concat(calls.stream(), Stream.of(RpcCall.chainId())).toList());
    if (chain.isPresent()) {
      requireChainId(answers.getLast(), chain.get());
    }
    return answers.subList(0, calls.size());
  }

  static void requireChainId(RpcAnswer response, RsmId expected) throws EndpointFaultException {
    BigInteger served = response.object("the chain id").asQuantity();
    if (!served.equals(BigInteger.valueOf(expected.value()))) {
      throw new EndpointFaultException.WrongChain(
          "serves chain " + served + ", not " + expected + ": correct this RPC URL");
    }
  }

  private List<RpcAnswer> inBatches(List<RpcCall> calls) throws EndpointFaultException {
    List<RpcAnswer> answers = new ArrayList<>(calls.size());
    while (answers.size() < calls.size()) {
      int to = Math.min(calls.size(), answers.size() + batchCalls.value());
      answers.addAll(askFirst(calls.subList(answers.size(), to)));
    }
    return answers;
  }

  /** Answers all calls, or the first few if the endpoint does not serve them together. */
  private List<RpcAnswer> askFirst(List<RpcCall> calls) throws EndpointFaultException {
    Optional<List<RpcAnswer>> all = askTogether(calls);
    if (all.isPresent()) {
      return all.get();
    }
    List<RpcAnswer> first = askFirst(calls.subList(0, (calls.size() + 1) / 2));
    // An outage may have ended between the two requests, which says nothing about batches.
    if (exchange.repeatsFailures() && 2 * first.size() >= calls.size()) {
      all = askTogether(calls);
    }
    if (all.isEmpty()) {
      batchCalls.onRefused(calls.size());
    }
    return all.orElse(first);
  }

  /** Returns empty if the endpoint refuses a batch of several calls. */
  private Optional<List<RpcAnswer>> askTogether(List<RpcCall> calls) throws EndpointFaultException {
    try {
      List<RpcAnswer> answers = exchange.send(calls);
      if (!isCutShort(calls, answers)) {
        batchCalls.onServed(calls.size());
        return Optional.of(answers);
      }
    } catch (EndpointFaultException.TooMuch | EndpointFaultException.Refused refusal) {
      if (calls.size() == 1) {
        throw refusal;
      }
    }
    return Optional.empty();
  }

  /** Some endpoints fail the calls beyond their limit one by one. Alone, those fare differently. */
  private boolean isCutShort(List<RpcCall> calls, List<RpcAnswer> answers)
      throws EndpointFaultException {
    return calls.size() > 1
        && answers.getLast() instanceof RpcAnswer.Failure failure
        && (failure.isUnexplained() || failure.message().toLowerCase(Locale.ROOT).contains("batch"))
        && !exchange.send(List.of(calls.getLast())).getFirst().equals(failure);
  }
}
