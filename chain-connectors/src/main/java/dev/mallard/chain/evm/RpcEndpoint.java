package dev.mallard.chain.evm;

import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.chain.http.HttpStatusException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * JSON-RPC with one URL. Several calls go in one request, and in smaller ones where the endpoint
 * refuses that. Rate limits are waited out. Thread-safe; it remembers the endpoint's limits, and no
 * response.
 */
final class RpcEndpoint {
  /** Most calls in one HTTP request; hosted nodes refuse more than 100. */
  static final int BATCH_CALLS_MAX = 64;

  /** Statuses from here on come from a gateway, and say nothing about the call. */
  private static final int BAD_GATEWAY = 502;

  private final HttpEndpoint http;
  private final JsonRpcWire wire;
  private final Duration throttledMax;
  private final boolean isFinalityInstant;
  private final RpcThrottle throttle;
  private final AdaptiveLimit batchCalls;
  private final LogReader logs;

  /**
   * Sends nothing yet.
   *
   * @param throttledMax how long one request waits for a rate limit to pass
   */
  RpcEndpoint(HttpEndpoint http, JsonRpcWire wire, Duration throttledMax, ChainProfile profile) {
    this(http, wire, throttledMax, profile, RpcLimits.DEFAULT);
  }

  private RpcEndpoint(
      HttpEndpoint http,
      JsonRpcWire wire,
      Duration throttledMax,
      ChainProfile profile,
      RpcLimits limits) {
    this.http = http;
    this.wire = wire;
    this.throttledMax = throttledMax;
    this.isFinalityInstant = profile.isFinalityInstant();
    this.throttle = new RpcThrottle(http.name());
    this.batchCalls =
        new AdaptiveLimit(
            profile.number(ProfileKey.BATCH_CALLS_MAX).map(Long::intValue).orElse(BATCH_CALLS_MAX));
    this.logs = new LogReader(profile.logRangeBlocksMax(limits));
  }

  RpcEndpoint(URI url, HttpClient http, RpcLimits limits, ChainProfile profile) {
    this(
        new HttpEndpoint(url, http, limits.requestTimeout(), limits.responseBytesMax()),
        new JsonRpcWire(),
        limits.requestTimeout(),
        profile,
        limits);
  }

  /** Without credentials. */
  String name() {
    return http.name();
  }

  /** Splits log queries as this endpoint needs. */
  LogReader logs() {
    return logs;
  }

  /** The largest batch that is sent at present. */
  int batchCallsMax() {
    return batchCalls.value();
  }

  /** Asks one thing. */
  RpcAnswer ask(RpcCall call) throws EndpointFaultException {
    return ask(List.of(call)).getFirst();
  }

  /** Asks several things at once; one answer a call, in order. */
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
    try {
      List<RpcAnswer> answers = exchange(calls);
      if (!isCutShort(calls, answers)) {
        batchCalls.onServed(calls.size());
        return answers;
      }
    } catch (EndpointFaultException.TooMuch | EndpointFaultException.Refused refusal) {
      if (calls.size() == 1) {
        throw refusal;
      }
    }
    List<RpcAnswer> first = askFirst(calls.subList(0, (calls.size() + 1) / 2));
    batchCalls.onRefused(calls.size()); // only now: an outage says nothing about batches
    return first;
  }

  /** Some endpoints fail the calls beyond their limit one by one. Alone, those fare differently. */
  private boolean isCutShort(List<RpcCall> calls, List<RpcAnswer> answers)
      throws EndpointFaultException {
    return calls.size() > 1
        && answers.getLast() instanceof RpcAnswer.Failure failure
        && (failure.isUnexplained() || failure.message().toLowerCase(Locale.ROOT).contains("batch"))
        && !exchange(List.of(calls.getLast())).getFirst().equals(failure);
  }

  private List<RpcAnswer> exchange(List<RpcCall> calls) throws EndpointFaultException {
    long deadline = System.nanoTime() + throttledMax.toNanos();
    byte[] request = wire.encode(calls);
    for (int attempt = 1; ; attempt++) {
      throttle.await(deadline);
      Optional<List<RpcAnswer>> answers = post(request, calls.size()).filter(this::isServed);
      if (answers.isPresent()) {
        return answers.get();
      }
      if (attempt > 1 && calls.size() > 1) { // a limit may count calls, not requests
        throttle.await(deadline);
        throttle.resetBackoff();
        throw new EndpointFaultException.Refused("the batch exceeds a rate limit");
      }
    }
  }

  private boolean isServed(List<RpcAnswer> answers) {
    for (RpcAnswer answer : answers) {
      if (answer instanceof RpcAnswer.Failure failure && failure.isRateLimit()) {
        throttle.onLimited(Duration.ZERO, failure.toString());
        return false;
      }
    }
    throttle.resetBackoff();
    return true;
  }

  /** Empty if the endpoint asks for a pause. */
  private Optional<List<RpcAnswer>> post(byte[] request, int calls) throws EndpointFaultException {
    try {
      return Optional.of(wire.decode(http.post(request), calls));
    } catch (HttpStatusException status) {
      return onStatus(status, calls);
    } catch (HttpEndpoint.TooLongException e) {
      throw new EndpointFaultException.TooMuch(String.valueOf(e.getMessage()));
    } catch (EndpointFaultException noAnswer) {
      throw new EndpointFaultException.Refused(String.valueOf(noAnswer.getMessage()));
    } catch (IOException e) {
      throw new EndpointFaultException(String.valueOf(e.getMessage()), e);
    }
  }

  private Optional<List<RpcAnswer>> onStatus(HttpStatusException status, int calls)
      throws EndpointFaultException {
    String body = http.redact(status.body());
    Optional<RpcAnswer.Failure> error = wire.error(body);
    String quoted =
        error.map(RpcAnswer.Failure::toString).orElseGet(() -> JsonRpcWire.quotable(body));
    String shown = status.getMessage() + (quoted.isEmpty() ? "" : ": " + quoted);
    Optional<Duration> retryAfter = status.retryAfter(Instant.now());
    if (status.status() == RpcThrottle.TOO_MANY_REQUESTS || retryAfter.isPresent()) {
      throttle.onLimited(retryAfter.orElse(Duration.ZERO), shown);
      return Optional.empty();
    }
    if (calls == 1 && error.isPresent() && status.status() < BAD_GATEWAY) {
      return Optional.of(List.of(error.get()));
    }
    throw new EndpointFaultException.Refused(shown);
  }
}
