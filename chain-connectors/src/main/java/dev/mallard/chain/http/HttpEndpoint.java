package dev.mallard.chain.http;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP client for one URL. Credentials in the URL ({@code https://user:password@host}) are sent
 * as basic authentication. The process's {@link ProxySetting} and {@link HeadersFile} apply. The
 * duration of an exchange, and the size of its response after decompression, are bounded ([G-4]).
 * Exceptions describe the failure but not the endpoint, which {@link #name} identifies, and hold no
 * secret. Every request may be sent more than once, so it must be idempotent, as a read or the
 * broadcast of a signed transaction is. Thread-safe.
 */
public final class HttpEndpoint {
  /** The name of the header that carries credentials. */
  public static final String AUTHORIZATION = "authorization";

  private static final String ACCEPT = "accept";
  private static final int PROXY_AUTHENTICATION_REQUIRED = 407;

  private final Server server;
  private final Limits limits;
  private final Map<String, String> headers;
  private final Optional<RateLimit> rateLimit;

  /**
   * The parts that derived endpoints share.
   *
   * @param bare the URL without credentials
   */
  private record Server(URI url, URI bare, Origin origin, FailoverSender sender) {
    static Server of(URI url, HttpTransport transport) {
      Origin origin = Origin.of(url);
      URI ascii = URI.create(url.toASCIIString());
      URI bare = URI.create(ascii.toString().replace("//" + ascii.getRawUserInfo() + "@", "//"));
      return new Server(url, bare, origin, new FailoverSender(origin, transport));
    }
  }

  private record Limits(Duration timeout, int responseBytesMax) {}

  private record RateLimit(Throttle throttle, Duration waitMax) {}

  /**
   * Creates an endpoint without connecting to it.
   *
   * @param responseTimeout the time allowed from starting a request to receiving the last byte of
   *     its response, including the name's look-up, connecting and retries
   * @throws IllegalArgumentException if the URL has no valid scheme and host
   */
  public HttpEndpoint(
      URI url, HttpTransport transport, Duration responseTimeout, int responseBytesMax) {
    this(Server.of(url, transport), new Limits(responseTimeout, responseBytesMax));
  }

  /** Creates an endpoint that uses the process's shared transport for RPCs. */
  public HttpEndpoint(URI url, Duration responseTimeout, int responseBytesMax) {
    this(url, HttpTransport.SHARED, responseTimeout, responseBytesMax);
  }

  private HttpEndpoint(Server server, Limits limits) {
    this(
        server,
        limits,
        authorization(server.url()).map(value -> Map.of(AUTHORIZATION, value)).orElse(Map.of()),
        Optional.empty());
  }

  private HttpEndpoint(
      Server server, Limits limits, Map<String, String> headers, Optional<RateLimit> rateLimit) {
    this.server = server;
    this.limits = limits;
    this.headers = headers;
    this.rateLimit = rateLimit;
  }

  /**
   * Returns an endpoint that also sends the given header with every request. Except for {@code
   * Accept}, its value is treated as a secret.
   *
   * @throws IllegalArgumentException if HTTP does not allow the header; the message does not quote
   *     it
   */
  public HttpEndpoint withHeader(String header, String value) {
    if (!header.matches("[!-9;-~]+") || !value.matches("[\\t -~\\x80-\\xff]*")) {
      throw new IllegalArgumentException("a header's name or value has an invalid character");
    }
    Map<String, String> more = new HashMap<>(headers);
    more.merge(header.toLowerCase(Locale.ROOT), value.strip(), (old, added) -> old + ", " + added);
    return new HttpEndpoint(server, limits, more, rateLimit);
  }

  /** Returns an endpoint with other limits, which shares this one's address and rate limit. */
  public HttpEndpoint withLimits(Duration responseTimeout, int responseBytesMax) {
    return new HttpEndpoint(
        server, new Limits(responseTimeout, responseBytesMax), headers, rateLimit);
  }

  /**
   * Returns an endpoint that obeys the server's rate limit: after a {@linkplain
   * HttpStatusException#rateLimit refusal}, all its requests pause, and the refused one is sent
   * again. A request that would wait longer than {@code waitMax} fails at once, with the refusal or
   * with a {@link Throttle.RateLimitedException}.
   */
  public HttpEndpoint throttled(Duration waitMax) {
    Throttle throttle = new Throttle(name(), System::nanoTime, Thread::sleep);
    return new HttpEndpoint(server, limits, headers, Optional.of(new RateLimit(throttle, waitMax)));
  }

  /**
   * Returns the value of the {@link #AUTHORIZATION} header for the URL's user and password, or
   * empty if it has none.
   */
  public static Optional<String> authorization(URI url) {
    return Optional.ofNullable(url.getUserInfo()).map(HttpEndpoint::basic);
  }

  static String basic(String login) {
    return "Basic " + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Returns the URL as logs, health checks and errors show it. User info, path and query are
   * omitted, because they may hold access keys; hosted providers put those in the path.
   */
  public static String name(URI url) {
    String port = url.getPort() < 0 ? "" : ":" + url.getPort();
    String path = url.getRawPath();
    boolean isBare =
        url.getRawQuery() == null && (path == null || path.isEmpty() || path.equals("/"));
    return url.getScheme() + "://" + url.getHost() + port + (isBare ? "" : "/…");
  }

  /** Returns this endpoint's URL for display, without credentials, path or query. */
  public String name() {
    return name(server.url());
  }

  /**
   * Masks this endpoint's secrets in a server's text, which may echo the request: passwords, header
   * values, and every part of the URL's path and query that has at least six characters. A caller
   * must apply it to any text that it quotes from a returned body, before it shortens that text.
   */
  public String redact(String text) {
    Stream<String> sent =
        Stream.concat(
                headers.entrySet().stream()
                    .filter(header -> !header.getKey().equals(ACCEPT))
                    .map(Map.Entry::getValue),
                HeadersFile.current().valuesFor(server.origin()))
            .flatMap(Secrets::ofHeader);
    Stream<String> ofProxy =
        server.sender().proxy().flatMap(Proxy::login).stream().flatMap(Secrets::ofLogin);
    return Secrets.mask(
        text, Stream.concat(Secrets.of(server.url()), Stream.concat(sent, ofProxy)));
  }

  /**
   * Posts JSON and returns the response body. The request must be idempotent, because it may be
   * sent more than once.
   *
   * @throws TooLongException if the response exceeds the size limit
   * @throws HttpStatusException if the status is not 200
   * @throws NoResponseException if no complete response arrives
   */
  public byte[] post(byte[] json) throws IOException {
    return post("", json);
  }

  /**
   * Posts idempotent JSON to a path below the endpoint's URL, and returns the response body. Fails
   * as {@link #post(byte[])} does.
   */
  public byte[] post(String path, byte[] json) throws IOException {
    return post(path, "application/json", json);
  }

  /** Posts an idempotent request of any content type. Fails as {@link #post(byte[])} does. */
  public byte[] post(String path, String contentType, byte[] body) throws IOException {
    Map<String, String> type = Map.of("content-type", contentType);
    return bodyOrThrow(
        send(request(Request.Kind.REPEATABLE, path, type, Optional.of(Bytes.wrap(body)))));
  }

  /**
   * Sends a GET request to a path below the endpoint's URL, and returns the response body. Fails as
   * {@link #post(byte[])} does.
   */
  public byte[] getOrThrow(String path) throws IOException {
    return bodyOrThrow(send(request(Request.Kind.REPEATABLE, path, Map.of(), Optional.empty())));
  }

  /**
   * Sends a GET request to a path below the endpoint's URL, and returns the response body
   * regardless of the status.
   */
  public byte[] get(String path) throws IOException {
    return send(request(Request.Kind.REPEATABLE, path, Map.of(), Optional.empty()))
        .body()
        .toArrayUnsafe();
  }

  /**
   * Opens a WebSocket at the endpoint's URL. The size limit applies to each message. Fails as
   * {@link #post(byte[])} does.
   */
  public WebSocketConnection openWebSocket() throws IOException {
    Request request =
        request(Request.Kind.UPGRADE, "", WebSocketConnection.handshakeHeaders(), Optional.empty());
    Response response = send(request);
    if (response.upgraded().isEmpty()) {
      throw refusal(response);
    }
    return WebSocketConnection.accept(request, response);
  }

  private Request request(
      Request.Kind kind, String path, Map<String, String> own, Optional<Bytes> body) {
    Map<String, String> all = new HashMap<>(headers);
    URI url = resolve(path);
    all.putAll(HeadersFile.current().headersFor(server.origin(), url));
    all.putAll(own);
    return new Request(
        kind, url, all, body, limits.timeout(), limits.responseBytesMax(), this::redact);
  }

  /**
   * Appends a path, which may have its own query, to the path of the endpoint's URL. The URL's
   * query is kept, because it may hold an access key.
   */
  private URI resolve(String path) {
    URI url = server.bare();
    if (path.isEmpty()) {
      return url;
    }
    String base = url.getScheme() + "://" + url.getRawAuthority() + url.getRawPath();
    boolean isDouble = base.endsWith("/") && path.startsWith("/");
    String separator = path.contains("?") ? "&" : "?";
    String query = url.getRawQuery() == null ? "" : separator + url.getRawQuery();
    return URI.create(base + (isDouble ? path.substring(1) : path) + query);
  }

  private Response send(Request request) throws IOException {
    if (rateLimit.isEmpty()) {
      return server.sender().send(request);
    }
    Throttle throttle = rateLimit.get().throttle();
    long deadline = System.nanoTime() + rateLimit.get().waitMax().toNanos();
    @Nullable HttpStatusException refusal = null;
    while (true) {
      try {
        throttle.await(deadline);
      } catch (Throttle.RateLimitedException tooLong) {
        throw refusal == null ? tooLong : refusal;
      }
      Response response = server.sender().send(request);
      refusal = response.status() == Response.OK ? null : refusal(response);
      Optional<Duration> pause =
          refusal == null ? Optional.empty() : refusal.rateLimit(Instant.now());
      if (refusal == null || pause.isEmpty()) {
        throttle.resetBackoff();
        return response;
      }
      throttle.onLimited(pause.get(), refusal.describe());
    }
  }

  private byte[] bodyOrThrow(Response response) throws IOException {
    if (response.status() == PROXY_AUTHENTICATION_REQUIRED && server.sender().proxy().isPresent()) {
      throw ConnectionFailure.proxyLoginRefused();
    }
    if (response.status() != Response.OK) {
      throw refusal(response);
    }
    return response.body().toArrayUnsafe();
  }

  private HttpStatusException refusal(Response response) {
    String body = new String(response.body().toArrayUnsafe(), StandardCharsets.UTF_8);
    return new HttpStatusException(
        response.status(),
        response.header().apply("retry-after").orElse("").strip(),
        body,
        redact(body),
        response.header().apply("location").orElse(""));
  }

  /** Thrown when a response exceeds the size limit. */
  public static final class TooLongException extends IOException {
    private static final long serialVersionUID = 1L;

    TooLongException(int bytesMax) {
      super("the response is longer than " + bytesMax + " bytes");
    }
  }
}
