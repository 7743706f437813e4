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
import java.util.Set;
import java.util.function.Function;
import org.apache.tuweni.bytes.Bytes;

/** Sends requests to algod, and turns every failure into an {@link AlgodException}. */
final class AlgodHttp {
  /** A block has at most 5 MiB of transactions, and comes with a certificate. */
  private static final int RESPONSE_BYTES_MAX = 8 << 20;

  private static final int MESSAGE_CHARS_MAX = 1_000;

  /** The statuses with which gateways report a spent quota or a rate limit. */
  private static final Set<Integer> QUOTA_STATUSES = Set.of(402, 403, 429);

  private final HttpEndpoint endpoint;

  private interface Request {
    byte[] send() throws IOException;
  }

  /** Creates a client for a command. */
  AlgodHttp(URI url, String defaultToken, Duration timeout) {
    this(url, defaultToken, timeout, Throttle.COMMAND_WAIT_MAX);
  }

  /** Creates a client whose requests wait at most {@code throttledMax} for a rate limit to pass. */
  AlgodHttp(URI url, String defaultToken, Duration timeout, Duration throttledMax) {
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
    return exchange(() -> endpoint.getOrThrow(path), decode);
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
