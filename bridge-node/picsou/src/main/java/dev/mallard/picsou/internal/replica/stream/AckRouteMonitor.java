package dev.mallard.picsou.internal.replica.stream;

import dev.mallard.picsou.internal.c3b.Input;
import dev.mallard.stake.StakeTable;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Tracks whether a stream's acks go to collectors, which depends on the size of the source's
 * validator set ([ACK-3]). Confined to one event loop, which polls it at every tick.
 */
public final class AckRouteMonitor {
  private final Supplier<StakeTable> source;

  private final int allToAllMax;

  private Input.RoutesChanged routes = Input.RoutesChanged.ALL_TO_ALL;

  /**
   * Creates a monitor for one stream; {@code source} supplies the newest validator set of its
   * source.
   *
   * @param allToAllMax the size of the largest source that gets acks without collectors
   */
  public AckRouteMonitor(Supplier<StakeTable> source, int allToAllMax) {
    this.source = source;

    this.allToAllMax = allToAllMax;
  }

  /**
   * Determines whether acks go to collectors or to all source replicas. Returns the result if it
   * has changed since the last poll, and otherwise empty.
   */
  public Optional<Input.RoutesChanged> poll() {
    Input.RoutesChanged before = routes;
    routes = new Input.RoutesChanged(source.get().size() > allToAllMax);
    return routes.equals(before) ? Optional.empty() : Optional.of(routes);
  }
}
