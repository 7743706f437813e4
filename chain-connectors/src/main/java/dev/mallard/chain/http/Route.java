package dev.mallard.chain.http;

import java.net.InetAddress;
import java.util.Optional;

/**
 * A way to reach a server. Connections are reused only on the same route.
 *
 * @param address the proxy's address, or else the server's
 * @param isTunnel whether the proxy opens a tunnel with CONNECT, instead of forwarding requests
 */
record Route(Origin server, InetAddress address, Optional<Proxy> proxy, boolean isTunnel) {
  /** Many proxies open tunnels only to port 443, so plain requests are forwarded. */
  static Route of(Origin server, InetAddress address, Optional<Proxy> proxy, Request request) {
    boolean needsTunnel = server.isTls() || request.kind() == Request.Kind.UPGRADE;
    return new Route(server, address, proxy, proxy.isPresent() && needsTunnel);
  }

  boolean isForwarded() {
    return proxy.isPresent() && !isTunnel;
  }
}
