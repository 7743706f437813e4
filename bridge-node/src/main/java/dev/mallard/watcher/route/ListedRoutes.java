package dev.mallard.watcher.route;

import dev.mallard.stake.BridgeAddress;
import java.util.List;

/** The token routes that the file of a stream's destination lists. They can change at any time. */
public interface ListedRoutes {
  List<BridgeAddress> addresses();

  /** Returns a route that is or was listed, without a request. */
  WatchedRoute open(BridgeAddress address);
}
