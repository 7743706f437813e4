package dev.mallard.picsou.internal.host;

import dev.mallard.picsou.internal.net.PeerTransport;
import dev.mallard.picsou.internal.net.connection.PeerListener;
import io.netty.channel.Channel;

/** Lets test networks and benchmarks watch or disturb a replica's connections. */
public interface NetworkHooks {
  /** Receives each peer socket before any message is sent on it. */
  default void onPeerSocket(Channel socket) {}

  /** Returns the transport through which the streams send. */
  default PeerTransport transport(PeerTransport network) {
    return network;
  }

  /** Returns the listener that gets the peers' messages. */
  default PeerListener listener(PeerListener router) {
    return router;
  }
}
