package dev.mallard.chain.http;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.WebSocket;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLParameters;

/**
 * A way to reach a URL's host: by its name, or at one of its IP addresses.
 *
 * <p>The JDK's client connects only to the first address of a name. To reach another address, this
 * class substitutes it for the host in the URL. The {@code Host} header, SNI and certificate
 * verification keep the name.
 *
 * @deprecated use {@link HttpEndpoint}, which tries the addresses itself
 */
@Deprecated
public final class HostRoute {
  private static final String HOST = "host";
  private static final String ALLOWED_HEADERS = "jdk.httpclient.allowRestrictedHeaders";

  private final HttpClient client;
  private final Optional<InetAddress> address;

  /**
   * Creates a route.
   *
   * @param client the client to send with; if {@code address} is present, it must come from {@link
   *     #clientFor}
   */
  HostRoute(HttpClient client, Optional<InetAddress> address) {
    this.client = client;
    this.address = address;
  }

  /**
   * Allows requests to set the {@code Host} header. This must run before the JDK's HTTP client is
   * first used, because the JDK reads the system property only once.
   */
  static void allowHostHeader() {
    String allowed = System.getProperty(ALLOWED_HEADERS, "");
    if (Stream.of(allowed.split(",", -1)).noneMatch(HOST::equalsIgnoreCase)) {
      System.setProperty(ALLOWED_HEADERS, allowed.isEmpty() ? HOST : allowed + "," + HOST);
    }
  }

  /**
   * Returns whether requests may set the {@code Host} header. They may not if the program used the
   * JDK's client before {@link #allowHostHeader}.
   */
  static boolean isHostHeaderAllowed() {
    try {
      HttpRequest.Builder _ = HttpRequest.newBuilder().header(HOST, "any");
      return true;
    } catch (IllegalArgumentException restricted) {
      return false;
    }
  }

  /**
   * Returns a client configured like {@code base} that uses {@code host} for SNI and certificate
   * verification, whichever address it connects to.
   */
  static HttpClient clientFor(String host, HttpClient base) {
    String name = host.endsWith(".") ? host.substring(0, host.length() - 1) : host;
    SSLParameters tls = base.sslParameters();
    tls.setServerNames(List.of(new SNIHostName(name)));
    HttpClient.Builder client =
        HttpClient.newBuilder()
            .version(base.version())
            .proxy(HttpClient.Builder.NO_PROXY)
            .sslContext(new DelegatingSslContext(base::sslContext, Optional.of(name)))
            .sslParameters(tls);
    base.connectTimeout().ifPresent(client::connectTimeout);
    return client.build();
  }

  /** Returns the client that must send this route's requests. */
  public HttpClient client() {
    return client;
  }

  /** Returns the request as it must be sent on this route. */
  public HttpRequest request(HttpRequest request) {
    return address.isEmpty()
        ? request
        : HttpRequest.newBuilder(request, (_, _) -> true)
            .uri(uri(request.uri()))
            .header(HOST, hostHeader(request.uri()))
            .build();
  }

  /**
   * Returns a WebSocket builder for this route. The caller must connect it to {@link #uri} of the
   * same URL.
   */
  public WebSocket.Builder webSocket(URI url) {
    WebSocket.Builder builder = client.newWebSocketBuilder();
    return address.isEmpty() ? builder : builder.header(HOST, hostHeader(url));
  }

  /** Returns the URL to connect to on this route. */
  public URI uri(URI url) {
    if (address.isEmpty()) {
      return url;
    }
    String literal = address.get().getHostAddress();
    return URI.create(
        (url.getScheme() + "://")
            + (address.get() instanceof Inet6Address ? "[" + literal + "]" : literal)
            + (url.getPort() < 0 ? "" : ":" + url.getPort())
            + url.getRawPath()
            + (url.getRawQuery() == null ? "" : "?" + url.getRawQuery()));
  }

  private static String hostHeader(URI url) {
    boolean isSecure = Stream.of("https", "wss").anyMatch(url.getScheme()::equalsIgnoreCase);
    boolean isDefaultPort = url.getPort() < 0 || url.getPort() == (isSecure ? 443 : 80);
    return url.getHost() + (isDefaultPort ? "" : ":" + url.getPort());
  }
}
