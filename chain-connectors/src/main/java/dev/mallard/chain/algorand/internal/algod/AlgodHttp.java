package dev.mallard.chain.algorand.internal.algod;

import dev.mallard.chain.Fence;
import dev.mallard.chain.Printable;
import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.chain.http.HttpStatusException;
import dev.mallard.chain.http.Throttle;
import dev.mallard.chain.http.TokenUrl;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;

/** Sends requests to algod, and turns every failure into an {@link AlgodException}. */
final class AlgodHttp {
  /** A block has at most 5 MiB of transactions, and comes with a certificate. */
  private static final int RESPONSE_BYTES_MAX = 8 << 20;

  private static final int MESSAGE_CHARS_MAX = 1_000;

  /** The statuses with which gateways report a spent quota or a rate limit. */
  private static final Set<Integer> QUOTA_STATUSES = Set.of(402, 403, 429);

  private final HttpEndpoint endpoint;
  private final boolean isConfirming;

  /** The newest round that a response has named. A response from an earlier round is stale. */
  private final AtomicLong newestRound = new AtomicLong();

  private interface Request {
    byte[] send() throws IOException;
  }

  /**
   * Creates a client for a command, which unlike a node cannot fail over or wait for the next poll.
   * The client therefore repeats a read once after an error that algod reports, a malformed
   * response, or a JSON response from an earlier round than it has seen.
   */
  AlgodHttp(URI url, String defaultToken, Duration timeout) {
    this(url, defaultToken, timeout, Throttle.COMMAND_WAIT_MAX, /* isConfirming= */ true);
  }

  /** Creates a client whose requests wait at most {@code throttledMax} for a rate limit to pass. */
  AlgodHttp(URI url, String defaultToken, Duration timeout, Duration throttledMax) {
    this(url, defaultToken, timeout, throttledMax, /* isConfirming= */ false);
  }

  private AlgodHttp(
      URI url, String defaultToken, Duration timeout, Duration throttledMax, boolean isConfirming) {
    this.isConfirming = isConfirming;
    String token = TokenUrl.token(url).orElse(defaultToken);
    if (!token.matches("[!-~]*")) {
      throw new IllegalArgumentException("the API token must be printable ASCII without spaces");
    }
    HttpEndpoint plain = new HttpEndpoint(url, timeout, RESPONSE_BYTES_MAX).throttled(throttledMax);
    this.endpoint = token.isEmpty() ? plain : plain.withHeader("X-Algo-API-Token", token);
  }

  String name() {
    return endpoint.name();
  }

  <T> T get(String path, Function<byte[], T> decode) throws AlgodException {
    return read(() -> endpoint.getOrThrow(path), decode, decode);
  }

  /** Like {@link #get}, for a JSON object that describes the state after the last round. */
  <T> T getCurrent(String path, Function<Json, T> decode) throws AlgodException {
    return read(
        () -> endpoint.getOrThrow(path),
        body -> decode.apply(requireCurrent(Json.parse(body))),
        body -> decode.apply(takeAsCurrent(Json.parse(body))));
  }

  /** Sends a POST request that changes nothing, and so may be repeated. */
  <T> T query(String path, String contentType, Bytes body, Function<byte[], T> decode)
      throws AlgodException {
    return read(() -> endpoint.post(path, contentType, body.toArray()), decode, decode);
  }

  <T> T post(String path, String contentType, Bytes body, Function<byte[], T> decode)
      throws AlgodException {
    return exchange(() -> endpoint.post(path, contentType, body.toArray()), decode);
  }

  /**
   * Makes algod's text safe to show. The middle of a long text is cut, because algod often prints a
   * whole transaction before the reason.
   */
  String printable(String text) {
    String safe = Printable.of(endpoint.redact(text));
    int half = MESSAGE_CHARS_MAX / 2;
    return safe.length() <= MESSAGE_CHARS_MAX
        ? safe
        : Printable.cut(safe, half) + safe.substring(safe.length() - half);
  }

  private <T> T read(Request request, Function<byte[], T> ifCurrent, Function<byte[], T> ofAnyRound)
      throws AlgodException {
    if (isConfirming) {
      try {
        return exchange(request, ifCurrent);
      } catch (AlgodException.NotFound | AlgodException.Rejected absence) {
        // Another backend of a load balancer may have the data, but it may also lag or fail.
        try {
          return exchange(request, ifCurrent);
        } catch (AlgodException.Unreachable | AlgodException.Malformed _) {
          throw absence;
        }
      } catch (AlgodException.Unreachable failure) {
        // A failure without algod's text means that the request timed out or never reached algod.
        // Neither that nor a spent quota is worth a second request.
        if (failure.reason().isEmpty() || failure.mayBeOverQuota()) {
          throw failure;
        }
      } catch (AlgodException.Malformed _) {
        // The response was truncated or stale, so the request is repeated below.
      }
    }
    return exchange(request, ofAnyRound);
  }

  private Json requireCurrent(Json response) {
    Optional<Long> round = roundOf(response);
    if (round.isPresent() && newestRound.accumulateAndGet(round.get(), Math::max) > round.get()) {
      throw new IllegalArgumentException("the response is of an earlier round");
    }
    return response;
  }

  /**
   * Records the response's round as the newest, even if it is lower. Otherwise one response with a
   * falsely high round would make all later responses look stale.
   */
  private Json takeAsCurrent(Json response) {
    roundOf(response).ifPresent(newestRound::set);
    return response;
  }

  private static Optional<Long> roundOf(Json response) {
    return Stream.of("round", "last-round").filter(response::has).findFirst().map(response::uint63);
  }

  private <T> T exchange(Request request, Function<byte[], T> decode) throws AlgodException {
    try {
      return decode.apply(Fence.request(request::send));
    } catch (HttpStatusException e) {
      throw failure(e);
    } catch (Throttle.RateLimitedException e) {
      throw new AlgodException.Unreachable(
          describe(String.valueOf(e.getMessage())), "", /* mayBeOverQuota= */ true);
    } catch (HttpEndpoint.TooLongException | IllegalArgumentException e) {
      throw new AlgodException.Malformed(describe("invalid response: " + e.getMessage()));
    } catch (IOException e) {
      throw new AlgodException.Unreachable(describe(String.valueOf(e.getMessage())));
    }
  }

  private AlgodException failure(HttpStatusException response) {
    String reason = reason(response);
    return switch (response.status()) {
      case 400 -> new AlgodException.Rejected(printable(reason), reason);
      // Algod itself refuses a token with 401. A gateway's 403 may also mean a spent quota.
      case 401 -> new AlgodException.Unauthorized(describe("the API token is missing or wrong"));
      case 404 ->
          new AlgodException.NotFound(
              describe(reason.isBlank() ? "HTTP status 404" : reason), reason);
      default ->
          new AlgodException.Unreachable(
              describe("HTTP status " + response.status() + ": " + reason),
              reason,
              QUOTA_STATUSES.contains(response.status()));
    };
  }

  private static String reason(HttpStatusException response) {
    try {
      return Json.parse(response.rawBody().getBytes(StandardCharsets.UTF_8)).text("message");
    } catch (IllegalArgumentException notFromAlgod) {
      return response.body();
    }
  }

  private String describe(String problem) {
    return "algod at " + name() + ": " + printable(problem);
  }
}
