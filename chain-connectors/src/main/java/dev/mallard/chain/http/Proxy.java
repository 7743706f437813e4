package dev.mallard.chain.http;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;

/**
 * An HTTP proxy.
 *
 * @param login {@code user:password}, for basic authentication
 */
record Proxy(Origin origin, Optional<String> login) {
  /**
   * Parses {@code http://user:password@host:port}. As in curl, the scheme may be omitted.
   *
   * @throws IllegalArgumentException if it is invalid; the message does not quote it
   */
  static Proxy parse(String text) {
    try {
      URI url = new URI(text.contains("://") ? text : "http://" + text);
      if ("http".equalsIgnoreCase(url.getScheme())
          && url.getHost() != null
          && url.getRawPath().length() <= 1
          && url.getRawQuery() == null
          && url.getRawFragment() == null) {
        return new Proxy(Origin.of(url), Optional.ofNullable(url.getUserInfo()));
      }
    } catch (URISyntaxException | IllegalArgumentException invalid) {
      // Their messages may quote the password.
    }
    throw new IllegalArgumentException(
        "write http://HOST:PORT or http://USER:PASSWORD@HOST:PORT, with special characters in the"
            + " password percent-encoded");
  }

  /** Returns the proxy's URL without its credentials. */
  @Override
  public String toString() {
    return origin.toString();
  }
}
