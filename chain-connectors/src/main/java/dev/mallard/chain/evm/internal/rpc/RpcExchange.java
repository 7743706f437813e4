package dev.mallard.chain.evm.internal.rpc;

import dev.mallard.chain.evm.RpcEnvironment;
import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.chain.http.HttpStatusException;
import dev.mallard.chain.http.Throttle;
import dev.mallard.stake.internal.Backoff;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Sends single HTTP requests to one endpoint, and waits out its rate limits. For a bridge node it
 * also retries requests that fail quickly, so that only a reproducible failure counts against the
 * endpoint or makes the node reduce its batch size or log range. Thread-safe.
 */
public final class RpcExchange {

  /**
   * The number of attempts that a bridge node makes per request. If 20 % of requests fail at
   * random, all attempts fail for only 0.03 % of them.
   */
  static final int NODE_ATTEMPTS = 5;

  /**
   * The number of attempts for a block that the endpoint does not know. A load balancer may have
   * another backend that knows it.
   */
  private static final int UNKNOWN_BLOCK_ATTEMPTS = 3;

  /**
   * If some calls fail in a batch of up to this size, the first two retries repeat the whole batch.
   * The callers of small batches compare the responses with each other, and behind a load balancer
   * a partial retry could mix responses from backends that follow different chains.
   */
  private static final int WHOLE_CALLS_MAX = 8;

  private static final Duration RETRY_PAUSE = Duration.ofMillis(10);

  /** HTTP statuses from this value up come from a gateway, and say nothing about the call. */
  private static final int BAD_GATEWAY = 502;

  private final RpcEnvironment.Transport transport;
  private final JsonRpcWire wire;
  private final RpcEnvironment.Timer timer;
  private final Duration throttledMax;
  private final int attempts;
  private final Throttle throttle;

  /**
   * Creates the sender of one endpoint's requests, without contacting the endpoint.
   *
   * @param throttledMax the longest time that a request waits for a rate limit to pass. A request
   *     that fails for another reason is retried only if less than a quarter of this time has
   *     elapsed
   */
  public RpcExchange(
      String name,
      RpcEnvironment.Transport transport,
      JsonRpcWire wire,
      RpcEnvironment.Timer timer,
      Duration throttledMax,
      int attempts) {
    this.transport = transport;
    this.wire = wire.redacting(transport::redact);
    this.timer = timer;
    this.throttledMax = throttledMax;
    this.attempts = attempts;
    this.throttle = new Throttle(name, timer::nanoTime, timer::sleep);
  }

  /**
   * Creates a sender that shares the rate limit of {@code base}. It fails instead of waiting for
   * that limit to pass, and never retries.
   */
  RpcExchange(RpcExchange base, RpcEnvironment.Transport transport) {
    this.transport = transport;
    this.wire = base.wire;
    this.timer = base.timer;
    this.throttledMax = Duration.ZERO;
    this.attempts = 1;
    this.throttle = base.throttle;
  }

  boolean retriesFailures() {
    return attempts > 1;
  }

  /**
   * Sends the calls and returns one response for each. If retries are enabled and some calls fail,
   * a batch of more than {@link #WHOLE_CALLS_MAX} calls repeats only the failed ones. A smaller
   * batch is at first repeated whole.
   */
  List<RpcResponse> send(List<RpcCall> calls) throws EndpointFaultException {
    long lastAttemptAt = timer.nanoTime() + throttledMax.toNanos() / 4;
    Map<Integer, RpcResponse> responses = new TreeMap<>();
    List<Integer> open = IntStream.range(0, calls.size()).boxed().toList();
    for (int attempt = 1; ; attempt++) {
      @Nullable EndpointFaultException failure = null;
      try {
        List<RpcResponse> received = sendThrottled(open.stream().map(calls::get).toList());
        List<Integer> failed = new ArrayList<>();
        for (int i = 0; i < open.size(); i++) {
          responses.put(open.get(i), received.get(i));
          if (isRetryable(calls.get(open.get(i)), received.get(i), attempt)) {
            failed.add(open.get(i));
          }
        }
        boolean isWhole =
            !failed.isEmpty()
                && calls.size() <= WHOLE_CALLS_MAX
                && attempt < UNKNOWN_BLOCK_ATTEMPTS;
        open = isWhole ? open : failed;
      } catch (EndpointFaultException.Refused | EndpointFaultException.Unreachable fault) {
        failure = fault;
      }
      if (open.isEmpty() || attempt == attempts || timer.nanoTime() - lastAttemptAt > 0) {
        if (failure != null && responses.isEmpty()) {
          throw failure;
        }
        return List.copyOf(responses.values());
      }
      RpcBackoff.pause(timer, Duration.ofNanos(Backoff.delay(RETRY_PAUSE.toNanos(), attempt)));
    }
  }

  private static boolean isRetryable(RpcCall call, RpcResponse response, int attempt) {
    boolean isEarly = attempt < UNKNOWN_BLOCK_ATTEMPTS;
    return switch (response) {
      case RpcResponse.Result result ->
          isEarly && result.value().isNull() && call.method().startsWith("eth_getBlockBy");
      case RpcResponse.Failure failure -> {
        String text = failure.message().toLowerCase(Locale.ROOT);
        boolean isBlockUnknown = text.contains("not found") || text.contains("unknown block");
        boolean isAboutTheCall =
            text.contains("gas") || SendVerdict.of(failure) != SendVerdict.UNKNOWN;
        yield failure.isUnexplained()
            ? !isAboutTheCall
            : isEarly && isBlockUnknown && !failure.isMethodMissing();
      }
    };
  }

  private List<RpcResponse> sendThrottled(List<RpcCall> calls) throws EndpointFaultException {
    long deadline = timer.nanoTime() + throttledMax.toNanos();
    byte[] request = wire.encode(calls);
    for (int attempt = 1; ; attempt++) {
      awaitThrottle(deadline);
      Optional<List<RpcResponse>> responses = post(request, calls.size()).filter(this::isServed);
      if (responses.isPresent()) {
        return responses.get();
      }
      if (attempt > 1 && calls.size() > 1) {
        // The batch was rate-limited twice. The limit may count calls instead of HTTP requests, so
        // report a refusal, which makes the caller split the batch.
        awaitThrottle(deadline);
        throttle.resetBackoff();
        throw new EndpointFaultException.Refused("the batch exceeds a rate limit");
      }
    }
  }

  private void awaitThrottle(long deadline) throws EndpointFaultException {
    try {
      throttle.await(deadline);
    } catch (Throttle.RateLimitedException e) {
      throw new EndpointFaultException.Unreachable(String.valueOf(e.getMessage()), e);
    } catch (IOException interrupted) {
      throw new EndpointFaultException("interrupted", interrupted);
    }
  }

  private boolean isServed(List<RpcResponse> responses) {
    for (RpcResponse response : responses) {
      if (response instanceof RpcResponse.Failure failure && failure.isRateLimit()) {
        throttle.onLimited(Duration.ZERO, failure.toString());
        return false;
      }
    }
    throttle.resetBackoff();
    return true;
  }

  /**
   * Posts one request and decodes its responses. Returns empty if the HTTP response signals a rate
   * limit.
   */
  private Optional<List<RpcResponse>> post(byte[] request, int calls)
      throws EndpointFaultException {
    try {
      return Optional.of(wire.decode(transport.post(request), calls));
    } catch (HttpStatusException status) {
      return onStatus(status, calls);
    } catch (HttpEndpoint.TooLongException e) {
      throw new EndpointFaultException.LimitExceeded(String.valueOf(e.getMessage()));
    } catch (EndpointFaultException malformed) {
      throw new EndpointFaultException.Refused(String.valueOf(malformed.getMessage()));
    } catch (IOException e) {
      throw new EndpointFaultException.Unreachable(String.valueOf(e.getMessage()), e);
    }
  }

  private Optional<List<RpcResponse>> onStatus(HttpStatusException status, int calls)
      throws EndpointFaultException {
    String body = transport.redact(status.body());
    Optional<RpcResponse.Failure> error = wire.error(status.rawBody());
    String quoted =
        error.map(RpcResponse.Failure::toString).orElseGet(() -> JsonRpcWire.sanitize(body));
    String shown = status.getMessage() + (quoted.isEmpty() ? "" : ": " + quoted);
    Optional<Duration> pause = status.rateLimit(Instant.now());
    if (pause.isPresent()) {
      throttle.onLimited(pause.get(), shown);
      return Optional.empty();
    }
    if (calls == 1 && error.isPresent() && status.status() < BAD_GATEWAY) {
      return Optional.of(List.of(error.get()));
    }
    throw new EndpointFaultException.Refused(shown, status);
  }
}
