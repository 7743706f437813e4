package dev.mallard.chain.http;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A node's HTTP address. User and password in it ({@code https://user:password@host}) are sent as
 * basic authentication; time and size of an answer are bounded ([G-4]). Its exceptions say what
 * went wrong, and {@link #name} where. Thread-safe.
 *
 * <p>To reach every address of a host name, this class adds {@code host} to the system property
 * {@code jdk.httpclient.allowRestrictedHeaders}. A program that uses the JDK's HTTP client earlier
 * must set that itself; otherwise only the first address is tried.
 */
public final class HttpEndpoint {
  /** The header that credentials go in. */
  public static final String AUTHORIZATION = "authorization";

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);
  private static final int HTTP_OK = 200;
  private static final int KEY_CHARS_MIN = 6;

  static {
    HostRoute.allowHostHeader();
  }

  /** Made on first use, because it is slow to start. */
  private static final class Shared {
    /** For all that bring none of their own: each has a thread. */
    static final HttpClient CLIENT = client(CONNECT_TIMEOUT).build();
  }

  private final String name;
  private final HttpRequest template;
  private final AddressFailover addresses;
  private final Duration answerTimeout;
  private final int answerBytesMax;

  /**
   * Asks nothing yet.
   *
   * @param answerTimeout from sending a request to the last byte of its answer
   */
  public HttpEndpoint(URI url, HttpClient http, Duration answerTimeout, int answerBytesMax) {
    this.name = name(url);
    this.addresses = new AddressFailover(url, http, answerTimeout);
    this.answerTimeout = answerTimeout;
    this.answerBytesMax = answerBytesMax;
    HttpRequest.Builder request =
        HttpRequest.newBuilder(
                URI.create(url.toString().replace("//" + url.getRawUserInfo() + "@", "//")))
            .timeout(answerTimeout);
    authorization(url).ifPresent(value -> request.header(AUTHORIZATION, value));
    this.template = request.build();
  }

  /** As above, with connections of a client that is shared. */
  public HttpEndpoint(URI url, Duration answerTimeout, int answerBytesMax) {
    this(url, Shared.CLIENT, answerTimeout, answerBytesMax);
  }

  /** Returns a client for RPCs, which trusts the CAs of {@link ServerTrust#addRpcCas}. */
  public static HttpClient.Builder client(Duration connectTimeout) {
    return HttpClient.newBuilder()
        .version(HttpClient.Version.HTTP_1_1)
        .connectTimeout(connectTimeout)
        .sslContext(ServerTrust.forRpcs())
        .followRedirects(HttpClient.Redirect.NEVER);
  }

  /** What its user and password become in the header {@link #AUTHORIZATION}. */
  public static Optional<String> authorization(URI url) {
    return Optional.ofNullable(url.getUserInfo())
        .map(info -> Base64.getEncoder().encodeToString(info.getBytes(StandardCharsets.UTF_8)))
        .map(credentials -> "Basic " + credentials);
  }

  /**
   * How an address is called in logs, health and errors. User info, path and query may hold access
   * keys (hosted nodes put them in the path): they never appear.
   */
  public static String name(URI url) {
    String port = url.getPort() < 0 ? "" : ":" + url.getPort();
    String path = url.getRawPath();
    boolean isBare =
        url.getRawQuery() == null && (path == null || path.isEmpty() || path.equals("/"));
    return url.getScheme() + "://" + url.getHost() + port + (isBare ? "" : "/…");
  }

  /** Without credentials. */
  public String name() {
    return name;
  }

  /** A server's text without the access keys of this address: error pages echo the URL. */
  public String redact(String text) {
    URI url = template.uri();
    String redacted = text;
    for (String part : (url.getRawPath() + "?" + url.getRawQuery()).split("[/?&=]", -1)) {
      redacted = part.length() < KEY_CHARS_MIN ? redacted : redacted.replace(part, "…");
    }
    return redacted;
  }

  /**
   * What it answers to JSON, which must do no harm when it arrives twice.
   *
   * @throws TooLongException if the answer exceeds the limit
   * @throws HttpStatusException if the status is not 200
   */
  public byte[] post(byte[] json) throws IOException {
    return post("", json);
  }

  /** As above, at a path below the address. */
  public byte[] post(String path, byte[] json) throws IOException {
    HttpRequest request =
        HttpRequest.newBuilder(template, (k, v) -> true)
            .uri(at(path))
            .header("content-type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofByteArray(json))
            .build();
    HttpResponse<byte[]> response =
        addresses.call(route -> {
          try {
            return exchange(route, request);
          } catch (DroppedException first) {
            return exchange(route, request);
          }
        });
    if (response.statusCode() != HTTP_OK) {
      throw new HttpStatusException(response);
    }
    return response.body();
  }

  /** What it answers at a path below the address, with whatever status. */
  public byte[] get(String path) throws IOException {
    HttpRequest request = HttpRequest.newBuilder(template, (k, v) -> true).uri(at(path)).build();
    return addresses.call(route -> exchange(route, request)).body();
  }

  private URI at(String path) {
    String base = template.uri().toString();
    boolean isDouble = base.endsWith("/") && path.startsWith("/");
    return path.isEmpty()
        ? template.uri()
        : URI.create((isDouble ? base.substring(0, base.length() - 1) : base) + path);
  }

  /** The request's own time-out ends with the headers, this one with the last byte. */
  private HttpResponse<byte[]> exchange(HostRoute route, HttpRequest request) throws IOException {
    CompletableFuture<HttpResponse<byte[]>> exchange =
        route
            .client()
            .sendAsync(
                route.request(request),
                HttpResponse.BodyHandlers.limiting(
                    HttpResponse.BodyHandlers.ofByteArray(), answerBytesMax));
    try {
      return exchange.get(answerTimeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      exchange.cancel(true);
      throw new IOException(
          "unreachable: no complete answer within " + answerTimeout.toMillis() + " ms", e);
    } catch (InterruptedException e) {
      exchange.cancel(true);
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    } catch (ExecutionException e) {
      throw failed(e.getCause() == null ? e : e.getCause());
    }
  }

  private IOException failed(Throwable cause) {
    Optional<String> misconfiguration =
        ConnectionFailure.misconfiguration(cause, ConnectionFailure.RPC_CA_SETTING);
    if (misconfiguration.isPresent()) {
      return new IOException(misconfiguration.get(), cause);
    }
    String why = cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
    return switch (cause) {
      case ConnectException e -> new IOException(ConnectionFailure.notConnected(e), e);
      case HttpTimeoutException e -> new IOException("unreachable: " + why, e);
      case IOException e when why.contains("exceed") -> new TooLongException(answerBytesMax);
      case IOException e -> new DroppedException("unreachable: " + why, e);
      default -> new IOException("request failed: " + cause, cause);
    };
  }

  /** An answer longer than the limit. */
  public static final class TooLongException extends IOException {
    private static final long serialVersionUID = 1L;

    private TooLongException(int bytesMax) {
      super("the answer is longer than " + bytesMax + " bytes");
    }
  }

  /** A connection ended. If it was a kept one, it may have died unnoticed long before. */
  private static final class DroppedException extends IOException {
    private DroppedException(String message, IOException cause) {
      super(message, cause);
    }
  }
}
