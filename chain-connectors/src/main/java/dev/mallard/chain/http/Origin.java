package dev.mallard.chain.http;

import java.net.InetAddress;
import java.net.URI;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * The server that a URL names.
 *
 * @param host a name in lower case, or an IP address without brackets
 * @param literal the address, if the host is one
 */
record Origin(String host, Optional<InetAddress> literal, int port, boolean isTls) {
  private static final Set<String> PLAIN_SCHEMES = Set.of("http", "ws");
  private static final Set<String> TLS_SCHEMES = Set.of("https", "wss");
  private static final int PORT_MAX = 65_535;

  /**
   * Returns a URL's origin.
   *
   * @throws IllegalArgumentException if it has none; the message does not quote the URL
   */
  static Origin of(URI url) {
    String scheme = String.valueOf(url.getScheme()).toLowerCase(Locale.ROOT);
    boolean isTls = TLS_SCHEMES.contains(scheme);
    if (url.getHost() == null
        || url.getPort() > PORT_MAX
        || !(isTls || PLAIN_SCHEMES.contains(scheme))) {
      throw new IllegalArgumentException("not an http, https, ws or wss URL with a valid host");
    }
    return of(url.getHost(), url.getPort() < 0 ? defaultPort(isTls) : url.getPort(), isTls);
  }

  static Origin of(String host, int port, boolean isTls) {
    String bare = host.toLowerCase(Locale.ROOT).replaceAll("[\\[\\]]", "");
    return new Origin(bare, parseAddress(bare), port, isTls);
  }

  /** Parses an IP address, without resolving a name. */
  static Optional<InetAddress> parseAddress(String text) {
    try {
      return Optional.of(InetAddress.ofLiteral(text));
    } catch (IllegalArgumentException hostName) {
      return Optional.empty();
    }
  }

  private static int defaultPort(boolean isTls) {
    return isTls ? 443 : 80;
  }

  /** Returns the host without a final dot, which only a name's look-up distinguishes. */
  String name() {
    return host.endsWith(".") ? host.substring(0, host.length() - 1) : host;
  }

  boolean isSameAs(Origin other) {
    return name().equals(other.name()) && port == other.port && isTls == other.isTls;
  }

  boolean isLoopback() {
    return literal.map(InetAddress::isLoopbackAddress).orElse(name().equals("localhost"));
  }

  /** Returns the value of the {@code Host} header. */
  String authority() {
    return (host.contains(":") ? "[" + host + "]" : host)
        + (port == defaultPort(isTls) ? "" : ":" + port);
  }

  /** Returns the origin as an http or https URL without a path. */
  @Override
  public String toString() {
    return (isTls ? "https://" : "http://") + authority();
  }
}
