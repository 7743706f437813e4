package dev.mallard.chain.http;

import dev.mallard.chain.http.NoResponseException.Reason;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Tries the addresses of a server, or of its proxy, in turn, and keeps using the first one that
 * responds. All attempts share one deadline; after it, the next request continues with the next
 * address. Thread-safe.
 */
final class FailoverSender {
  private final Origin server;
  private final HttpTransport transport;

  /** The host that the last request connected to: the server or its proxy. */
  private Origin peer;

  private HostAddresses addresses;

  FailoverSender(Origin server, HttpTransport transport) {
    this.server = server;
    this.transport = transport;
    this.peer = server;
    this.addresses = new HostAddresses(server);
  }

  /** Returns the proxy that requests go through now. */
  Optional<Proxy> proxy() {
    return transport.usesProxy() ? ProxySetting.current().proxyFor(server) : Optional.empty();
  }

  /** Returns the response, whatever its status. */
  Response send(Request request) throws IOException {
    Optional<Proxy> proxy = proxy();
    try {
      return sendToAny(transport.connections(server), proxy, request).decompressed(request);
    } catch (NoResponseException failure) {
      throw proxy
          .map(used -> "through the proxy " + used)
          .or(() -> ProxySetting.current().unusedProxy(server).filter(_ -> transport.usesProxy()))
          .map(failure::withRemark)
          .orElse(failure);
    }
  }

  private Response sendToAny(ConnectionPool connections, Optional<Proxy> proxy, Request request)
      throws IOException {
    Deadline deadline = Deadline.after(request.timeout());
    HostAddresses host = addressesOf(proxy.map(Proxy::origin).orElse(server));
    @Nullable NoResponseException reported = null;
    for (InetAddress address : resolve(host, proxy.isPresent(), deadline)) {
      try {
        return sendOn(connections, Route.of(server, address, proxy, request), request, deadline);
      } catch (NoResponseException failure) {
        host.onFailed(address);
        // A server that accepted the connection says more about the fault than one that is down.
        if (reported == null || reported.reason() == Reason.NOT_CONNECTED) {
          reported = failure;
        }
        if (deadline.remainingNanos() <= 0) {
          break;
        }
      }
    }
    throw reported == null ? deadline.expired() : reported;
  }

  private static List<InetAddress> resolve(HostAddresses host, boolean isProxy, Deadline deadline)
      throws IOException {
    try {
      return host.ordered(deadline);
    } catch (NoResponseException failure) {
      throw isProxy && failure.reason() == Reason.MISCONFIGURED
          ? new NoResponseException(Reason.MISCONFIGURED, "the proxy's host name does not resolve")
          : failure;
    }
  }

  /** A pooled connection may have died unnoticed, so a dropped request gets a second attempt. */
  private Response sendOn(
      ConnectionPool connections, Route route, Request request, Deadline deadline)
      throws IOException {
    try {
      return Exchange.run(connections, route, request, deadline, transport.caSetting());
    } catch (NoResponseException failure) {
      if (failure.reason() != Reason.DROPPED) {
        throw failure;
      }
      return Exchange.run(connections, route, request, deadline, transport.caSetting());
    }
  }

  private synchronized HostAddresses addressesOf(Origin host) {
    if (!host.equals(peer)) {
      peer = host;
      addresses = new HostAddresses(host);
    }
    return addresses;
  }
}
