package dev.mallard.watcher.route;

import dev.mallard.stake.BridgeAddress;
import java.util.List;

/** The token routes that the file of a stream's destination lists. They can change at any time. */
public interface ListedRoutes {
  List<BridgeAddress> addresses();

  /**
   * Returns the means to watch a route that the file lists or has listed. It sends no RPC request.
   */
  WatchedRoute open(BridgeAddress address);
}
