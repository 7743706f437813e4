package dev.mallard.operations.flow.audit;

import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.RoutePort;
import dev.mallard.operations.family.Snapshot;
import dev.mallard.operations.family.model.audit.RouteBounds;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Successive snapshots of one chain's streams and tokens. Each scans only the logs that the
 * previous one has not. Not thread-safe.
 */
public final class SnapshotSeries {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotSeries.class);

  private final Deployment chain;
  private final RsmId remote;
  private final RouteBounds routeBounds;
  private @Nullable Snapshot last;

  public SnapshotSeries(Deployment chain, RsmId remote) {
    this(chain, remote, RouteBounds.DEFAULT);
  }

  public SnapshotSeries(Deployment chain, RsmId remote, RouteBounds routeBounds) {
    this.routeBounds = routeBounds;
    this.chain = chain;
    this.remote = remote;
  }

  RouteBounds routeBounds() {
    return routeBounds;
  }

  Deployment chain() {
    return chain;
  }

  /** Scans the logs since the deployment, unless that is done or the family needs no logs. */
  private void scan() throws IOException {
    if (last == null) {
      last = chain.scan(remote).orElse(null);
    }
  }

  /** Also scans the listed routes' logs, which only an audit needs. */
  void scanWithRoutes() throws IOException {
    scan();
    if (last == null) {
      return;
    }
    for (RoutePort route : chain.routes()) {
      try {
        last.scanRoute(route.address(), routeBounds);
      } catch (IOException unreadable) {
        LOG.debug(
            "The audit of this route will continue its scan, or report the failure", unreadable);
      }
    }
  }

  /** Pins the newest block. If the result turns out not to be canonical, call {@link #reset}. */
  public Snapshot next() throws IOException {
    scan();
    last = last == null ? chain.pin(remote, Snapshot.Scope.TOKENS) : last.advance();
    return last;
  }

  /** Forgets the scanned logs. */
  public void reset() {
    last = null;
  }
}
