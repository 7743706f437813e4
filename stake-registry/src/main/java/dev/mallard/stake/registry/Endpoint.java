package dev.mallard.stake.registry;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The network address on which a bridge node listens for its peers.
 *
 * @param host a host name, an IPv4 address, or an IPv6 address without brackets
 * @param port the TCP port, 1 to 65535
 */
public record Endpoint(String host, int port) {

  /** The maximum length of the text form: 253 characters of a DNS name, a colon and a port. */
  public static final int ENDPOINT_CHARS_MAX = 259;

  private static final int PORT_MAX = 65_535;
  private static final Pattern TEXT =
      Pattern.compile(
          "(?:\\[([0-9a-fA-F:.]{2,45})]|([a-zA-Z0-9_](?:[a-zA-Z0-9_.-]{0,252})?)):([0-9]{1,5})");

  public Endpoint {
    if (host.isEmpty() || port < 1 || port > PORT_MAX) {
      throw new IllegalArgumentException(
          "an endpoint must have a host and a port in 1.."
              + PORT_MAX
              + ", got '"
              + host
              + "' and "
              + port);
    }
  }

  /**
   * Parses {@code host:port} or {@code [ipv6]:port}, without a DNS lookup. Returns empty if {@code
   * text} has neither form, is too long, or has a port outside 1 to 65535.
   */
  public static Optional<Endpoint> parse(String text) {
    Matcher matcher = TEXT.matcher(text);
    if (text.length() > ENDPOINT_CHARS_MAX || !matcher.matches()) {
      return Optional.empty();
    }
    int port = Integer.parseInt(matcher.group(3));
    if (port < 1 || port > PORT_MAX) {
      return Optional.empty();
    }
    String ipv6 = matcher.group(1);
    return Optional.of(new Endpoint(ipv6 != null ? ipv6 : matcher.group(2), port));
  }

  /** Returns the text form that {@link #parse} accepts. */
  @Override
  public String toString() {
    return format(host, port);
  }

  /** Joins any host and port as a URL does, with an IPv6 address in brackets. */
  public static String format(String host, int port) {
    return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port;
  }
}
