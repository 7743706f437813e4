package dev.mallard.node.api.http;

import dev.mallard.config.NodeConfig;
import dev.mallard.config.TrustedProxies;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Reads the headers that reverse proxies add ([G-4]). Not thread-safe.
 *
 * <p>Any program at a trusted proxy's address can forge these headers, so they never replace the
 * API token. A web page of another origin cannot set them, because the response to a CORS preflight
 * does not allow them.
 */
final class ForwardedHeaders {
  static final String FOR = "X-Forwarded-For";
  static final String HOST = "X-Forwarded-Host";

  /**
   * The most addresses of an X-Forwarded-For header that are examined. It bounds the work that a
   * request causes before its client, and so its rate limit, is known.
   */
  private static final int HOPS_MAX = 8;

  /** The headers by which proxies, load balancers and tunnels make themselves known. */
  private static final Pattern PROXY_HEADER =
      Pattern.compile("(?i)forwarded|via|x-real-ip|x-forwarded-.*");

  private final TrustedProxies proxies;
  private final Consumer<String> warnings;
  private boolean hasWarnedOfProxy;

  ForwardedHeaders(NodeConfig.Api config, Consumer<String> warnings) {
    this.proxies = config.trustedProxies();
    this.warnings = warnings;
  }

  /**
   * Returns whether a request shows that it has passed through a proxy, trusted or not. An
   * unconfigured nginx adds no header, but speaks HTTP/1.0. Call this before {@link #accept}.
   */
  static boolean isForwarded(HttpRequest request) {
    return request.protocolVersion().equals(HttpVersion.HTTP_1_0)
        || request.headers().names().stream().anyMatch(PROXY_HEADER.asMatchPredicate());
  }

  /**
   * Returns the client to which a request is attributed. Unless {@code peer} is a trusted proxy,
   * also removes X-Forwarded-For and X-Forwarded-Host, so that later handlers can rely on those
   * headers.
   */
  Client accept(InetAddress peer, HttpHeaders headers) {
    List<String> lines = headers.getAll(FOR);
    if (!proxies.contains(peer)) {
      headers.remove(FOR).remove(HOST);
    }
    if (lines.isEmpty()) {
      return Client.of(peer);
    }
    warnOnce(peer);
    return Client.of(firstUntrusted(peer, List.of(String.join(",", lines).split(",", -1))));
  }

  /**
   * Returns the last address in X-Forwarded-For that is not a trusted proxy. Each proxy appends the
   * address from which it got the request, so an address is accepted only if a trusted proxy
   * appended it. If an address is malformed, the proxy that appended it counts as the client.
   */
  private InetAddress firstUntrusted(InetAddress peer, List<String> hops) {
    InetAddress client = peer;
    for (String hop : hops.reversed().subList(0, Math.min(HOPS_MAX, hops.size()))) {
      Optional<InetAddress> previous = TrustedProxies.parseAddress(hop.strip());
      if (!proxies.contains(client) || previous.isEmpty()) {
        break;
      }
      client = previous.get();
    }
    return client;
  }

  private void warnOnce(InetAddress peer) {
    if (!hasWarnedOfProxy && !proxies.contains(peer)) {
      hasWarnedOfProxy = true;
      warnings.accept(
          "Ignoring X-Forwarded-For from "
              + peer.getHostAddress()
              + ", whose clients share one rate limit. If it is your proxy, add it to"
              + " api.trusted-proxies, or a watcher's --api-trusted-proxies");
    }
  }
}
