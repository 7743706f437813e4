package dev.mallard.chain.http;

import dev.mallard.chain.http.internal.AddressBlock;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides which requests go through an HTTP proxy. The setting applies to the whole process, which
 * runs a single node or command.
 */
public final class ProxySetting {
  /** The value that defers to {@code HTTPS_PROXY} and {@code HTTP_PROXY}. */
  public static final String FROM_ENVIRONMENT = "env";

  private static final String TLS_VARIABLE = "HTTPS_PROXY";
  private static final String PLAIN_VARIABLE = "HTTP_PROXY";

  private static volatile ProxySetting current = unset(System.getenv());

  private final Function<Origin, Optional<Proxy>> choice;
  private final Map<String, String> environment;
  private final NoProxyList direct;

  private ProxySetting(Function<Origin, Optional<Proxy>> choice, Map<String, String> environment) {
    this.choice = choice;
    this.environment = environment;
    this.direct = noProxyList(environment);
  }

  /**
   * Returns the default, which follows Java's proxy properties. The environment's proxy is not
   * used, but a failed connection mentions it.
   */
  public static ProxySetting unset(Map<String, String> environment) {
    return new ProxySetting(ProxySetting::fromJavaProperties, environment);
  }

  /**
   * Parses a proxy's URL, or {@link #FROM_ENVIRONMENT}. Either way, loopback and the servers in
   * {@code NO_PROXY} are reached directly.
   *
   * @throws IllegalArgumentException if a URL is invalid; the message is a remedy, and does not
   *     quote it
   */
  public static ProxySetting parse(String text, Map<String, String> environment) {
    boolean isDeferred = text.equals(FROM_ENVIRONMENT);
    if (!isDeferred && !text.contains("://")) {
      throw new IllegalArgumentException("write http://HOST:PORT, or env to use HTTPS_PROXY");
    }
    Optional<Proxy> forTls =
        isDeferred ? fromVariable(TLS_VARIABLE, environment) : Optional.of(Proxy.parse(text));
    Optional<Proxy> forPlain = isDeferred ? fromVariable(PLAIN_VARIABLE, environment) : forTls;
    NoProxyList direct = noProxyList(environment);
    return new ProxySetting(
        server ->
            (server.isTls() ? forTls : forPlain)
                .filter(_ -> !server.isLoopback() && !direct.covers(server)),
        environment);
  }

  /** Makes this the setting for all later requests of the process. */
  public void apply() {
    current = this;
  }

  static ProxySetting current() {
    return current;
  }

  Optional<Proxy> proxyFor(Origin server) {
    return choice.apply(server);
  }

  /** Returns a remark for a failed direct connection, if the environment has a proxy for it. */
  Optional<String> unusedProxy(Origin server) {
    String name = server.isTls() ? TLS_VARIABLE : PLAIN_VARIABLE;
    return variable(name, environment)
        .filter(_ -> !server.isLoopback() && !direct.covers(server))
        .map(_ -> name + " is set; to use that proxy, set http.proxy or --proxy to env");
  }

  private static NoProxyList noProxyList(Map<String, String> environment) {
    return NoProxyList.parse(variable("NO_PROXY", environment).orElse(""));
  }

  private static Optional<Proxy> fromVariable(String name, Map<String, String> environment) {
    try {
      return variable(name, environment).map(Proxy::parse);
    } catch (IllegalArgumentException invalid) {
      throw new IllegalArgumentException("correct " + name + ": " + invalid.getMessage(), invalid);
    }
  }

  /** Reads a variable. As in curl, its name in lower case takes precedence. */
  private static Optional<String> variable(String name, Map<String, String> environment) {
    return Stream.of(name.toLowerCase(Locale.ROOT), name)
        .map(spelling -> environment.getOrDefault(spelling, "").strip())
        .filter(value -> !value.isEmpty())
        .findFirst();
  }

  private static Optional<Proxy> fromJavaProperties(Origin server) {
    String prefix = server.isTls() ? "https.proxy" : "http.proxy";
    return Optional.ofNullable(ProxySelector.getDefault())
        .flatMap(selector -> selector.select(URI.create(server.toString())).stream().findFirst())
        .filter(proxy -> proxy.type() == java.net.Proxy.Type.HTTP)
        .map(proxy -> (InetSocketAddress) proxy.address())
        .map(address ->
            new Proxy(
                Origin.of(address.getHostString(), address.getPort(), /* isTls= */ false),
                Optional.ofNullable(System.getProperty(prefix + "User"))
                    .map(user -> user + ":" + System.getProperty(prefix + "Password", ""))));
  }

  /**
   * The value of {@code NO_PROXY}: the servers that are reached directly. An entry is {@code *}, a
   * domain that covers its subdomains, an IP address, either of those with a port, or a CIDR block.
   */
  record NoProxyList(List<String> entries) {
    private static final Pattern WITH_PORT = Pattern.compile("(\\[.*]|[^:]*):([0-9]{1,5})");
    private static final Pattern BLOCK = Pattern.compile("(.+)/([0-9]{1,3})");

    static NoProxyList parse(String text) {
      return new NoProxyList(
          Stream.of(text.toLowerCase(Locale.ROOT).split("[,\\s]+", -1))
              .filter(entry -> !entry.isEmpty())
              .toList());
    }

    boolean covers(Origin server) {
      return entries.stream().anyMatch(entry -> covers(entry, server));
    }

    private static boolean covers(String entry, Origin server) {
      Matcher withPort = WITH_PORT.matcher(entry);
      if (withPort.matches()) {
        return Integer.parseInt(withPort.group(2)) == server.port()
            && covers(withPort.group(1), server);
      }
      Matcher block = BLOCK.matcher(entry);
      if (block.matches()) {
        Optional<InetAddress> network = Origin.parseAddress(block.group(1));
        return network.isPresent()
            && server.literal().isPresent()
            && new AddressBlock(network.get(), Integer.parseInt(block.group(2)))
                .contains(server.literal().get());
      }
      Origin named = Origin.of(entry.replaceFirst("^\\*?\\.", ""), server.port(), server.isTls());
      return entry.equals("*")
          || (server.literal().isPresent()
              ? server.literal().equals(named.literal())
              : ("." + server.name()).endsWith("." + named.name()));
    }
  }
}
