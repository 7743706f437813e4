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
 * An HTTP client for one URL of a chain node. Credentials in the URL ({@code
 * https://user:password@host}) are sent as basic authentication. The duration and size of a
 * response are bounded ([G-4]). Exceptions describe the failure but not the endpoint, which {@link
 * #name} identifies. Thread-safe.
 *
 * <p>To reach every address of a host name, this class adds {@code host} to the system property
 * {@code jdk.httpclient.allowRestrictedHeaders}. A program that uses the JDK's HTTP client before
 * this class is loaded must set that property itself; otherwise only the first address is tried.
 */
public final class HttpEndpoint {
  /** The name of the header that carries credentials. */
  public static final String AUTHORIZATION = "authorization";

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);
  private static final int HTTP_OK = 200;
  private static final int KEY_CHARS_MIN = 6;

  static {
    HostRoute.allowHostHeader();
  }

  /** Holds the shared client, which is created on first use because it is slow to start. */
  private static final class Shared {
    /**
     * The client for endpoints that are not given one. They share it because each client has its
     * own thread.
     */
    static final HttpClient CLIENT = client(CONNECT_TIMEOUT).build();
  }

  private final String name;
  private final HttpRequest template;
  private final AddressFailover addresses;
  private final Duration responseTimeout;
  private final int responseBytesMax;

  /**
   * Creates an endpoint without connecting to it.
   *
   * @param responseTimeout the time allowed from sending a request to receiving the last byte of
   *     its response
   */
  public HttpEndpoint(URI url, HttpClient http, Duration responseTimeout, int responseBytesMax) {
    this.name = name(url);
    this.addresses = new AddressFailover(url, http, responseTimeout);
    this.responseTimeout = responseTimeout;
    this.responseBytesMax = responseBytesMax;
    HttpRequest.Builder request =
        HttpRequest.newBuilder(
                URI.create(url.toString().replace("//" + url.getRawUserInfo() + "@", "//")))
            .timeout(responseTimeout);
    authorization(url).ifPresent(value -> request.header(AUTHORIZATION, value));
    this.template = request.build();
  }

  /** Creates an endpoint that uses the process-wide shared HTTP client. */
  public HttpEndpoint(URI url, Duration responseTimeout, int responseBytesMax) {
    this(url, Shared.CLIENT, responseTimeout, responseBytesMax);
  }

  private HttpEndpoint(HttpEndpoint base, HttpRequest template) {
    this.name = base.name;
    this.addresses = base.addresses;
    this.responseTimeout = base.responseTimeout;
    this.responseBytesMax = base.responseBytesMax;
    this.template = template;
  }

  /** Returns an endpoint that also sends the given header with every request. */
  public HttpEndpoint withHeader(String header, String value) {
    return new HttpEndpoint(
        this, HttpRequest.newBuilder(template, (k, v) -> true).header(header, value).build());
  }

  /**
   * Returns a builder for an RPC client. The client trusts the JVM's CAs and those added with
   * {@link ServerTrust#addRpcCas}.
   */
  public static HttpClient.Builder client(Duration connectTimeout) {
    return HttpClient.newBuilder()
        .version(HttpClient.Version.HTTP_1_1)
        .connectTimeout(connectTimeout)
        .sslContext(ServerTrust.forRpcs())
        .followRedirects(HttpClient.Redirect.NEVER);
  }

  /**
   * Returns the value of the {@link #AUTHORIZATION} header for the URL's user and password, or
   * empty if it has none.
   */
  public static Optional<String> authorization(URI url) {
    return Optional.ofNullable(url.getUserInfo())
        .map(info -> Base64.getEncoder().encodeToString(info.getBytes(StandardCharsets.UTF_8)))
        .map(credentials -> "Basic " + credentials);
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
    return name;
  }

  /**
   * Masks access keys in a server's text, because error pages may echo the URL. Every part of this
   * URL's path and query that has at least six characters is treated as a key.
   */
  public String redact(String text) {
    URI url = template.uri();
    String redacted = text;
    for (String part : (url.getRawPath() + "?" + url.getRawQuery()).split("[/?&=]", -1)) {
      redacted = part.length() < KEY_CHARS_MIN ? redacted : redacted.replace(part, "…");
    }
    return redacted;
  }

  /**
   * Posts JSON and returns the response body. The request must be idempotent, because it may be
   * sent more than once.
   *
   * @throws TooLongException if the response exceeds the size limit
   * @throws HttpStatusException if the status is not 200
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
    return send(
        HttpRequest.newBuilder(template, (k, v) -> true)
            .uri(resolve(path))
            .header("content-type", contentType)
            .POST(HttpRequest.BodyPublishers.ofByteArray(body))
            .build());
  }

  /**
   * Sends a GET request to a path below the endpoint's URL, and returns the response body. Fails as
   * {@link #post(byte[])} does.
   */
  public byte[] getOrThrow(String path) throws IOException {
    return send(HttpRequest.newBuilder(template, (k, v) -> true).uri(resolve(path)).build());
  }

  private byte[] send(HttpRequest request) throws IOException {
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

  /**
   * Sends a GET request to a path below the endpoint's URL, and returns the response body
   * regardless of the status.
   */
  public byte[] get(String path) throws IOException {
    HttpRequest request =
        HttpRequest.newBuilder(template, (k, v) -> true).uri(resolve(path)).build();
    return addresses.call(route -> exchange(route, request)).body();
  }

  /**
   * Appends a path, which may have its own query, to the path of the endpoint's URL. The URL's
   * query is kept, because it may hold an access key.
   */
  private URI resolve(String path) {
    URI url = template.uri();
    if (path.isEmpty()) {
      return url;
    }
    String base = url.getScheme() + "://" + url.getRawAuthority() + url.getRawPath();
    boolean isDouble = base.endsWith("/") && path.startsWith("/");
    String separator = path.contains("?") ? "&" : "?";
    String query = url.getRawQuery() == null ? "" : separator + url.getRawQuery();
    return URI.create(base + (isDouble ? path.substring(1) : path) + query);
  }

  /**
   * Sends a request and waits for the whole response. The request's own timeout covers only the
   * headers, so this method applies one that covers the body too.
   */
  private HttpResponse<byte[]> exchange(HostRoute route, HttpRequest request) throws IOException {
    CompletableFuture<HttpResponse<byte[]>> exchange =
        route
            .client()
            .sendAsync(
                route.request(request),
                HttpResponse.BodyHandlers.limiting(
                    HttpResponse.BodyHandlers.ofByteArray(), responseBytesMax));
    try {
      return exchange.get(responseTimeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      exchange.cancel(true);
      throw new IOException(
          "unreachable: no complete response within " + responseTimeout.toMillis() + " ms", e);
    } catch (InterruptedException e) {
      exchange.cancel(true);
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    } catch (ExecutionException e) {
      throw toIoException(e.getCause() == null ? e : e.getCause());
    }
  }

  private IOException toIoException(Throwable cause) {
    Optional<String> misconfiguration =
        ConnectionFailure.misconfiguration(cause, ConnectionFailure.RPC_CA_SETTING);
    if (misconfiguration.isPresent()) {
      return new IOException(misconfiguration.get(), cause);
    }
    String why = cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
    return switch (cause) {
      case ConnectException e -> new IOException(ConnectionFailure.notConnected(e), e);
      case HttpTimeoutException e -> new IOException("unreachable: " + why, e);
      case IOException e when why.contains("exceed") -> new TooLongException(responseBytesMax);
      case IOException e -> new DroppedException("unreachable: " + why, e);
      default -> new IOException("request failed: " + cause, cause);
    };
  }

  /** Thrown when a response exceeds the size limit. */
  public static final class TooLongException extends IOException {
    private static final long serialVersionUID = 1L;

    private TooLongException(int bytesMax) {
      super("the response is longer than " + bytesMax + " bytes");
    }
  }

  /**
   * Thrown when a connection closes unexpectedly. A pooled connection may have died unnoticed long
   * before, so a retry can succeed.
   */
  private static final class DroppedException extends IOException {
    private DroppedException(String message, IOException cause) {
      super(message, cause);
    }
  }
}
