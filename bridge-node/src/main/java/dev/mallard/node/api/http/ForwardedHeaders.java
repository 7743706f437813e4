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
 * <p>Any program at a trusted address can forge them, so they never replace the API token. Pages of
 * other origins cannot, because the response to a CORS preflight does not allow them.
 */
final class ForwardedHeaders {
  static final String FOR = "X-Forwarded-For";
  static final String HOST = "X-Forwarded-Host";

  /** Bounds the work that is done for a request before its rate limit is known. */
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
   * Returns the client of a request. Removes the headers unless {@code peer} is a trusted proxy, so
   * that later handlers can rely on them.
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
   * Each proxy appends its own peer, so an entry counts only if its successor is trusted. A
   * malformed entry is charged to the proxy that wrote it.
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
