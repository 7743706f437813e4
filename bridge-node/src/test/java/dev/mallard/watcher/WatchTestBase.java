package dev.mallard.watcher;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.operations.family.model.audit.RouteBounds;
import dev.mallard.watcher.route.ChosenAllowances;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A watcher's store and alerts, with a clock that the test moves. */
abstract class WatchTestBase {
  @TempDir Path folder;
  @AutoClose WatchStore store;
  Instant now = Instant.parse("2027-01-01T00:00:00Z");
  final InstantSource clock = () -> now;
  Alerts alerts;
  int quorum = 1;
  ChosenAllowances allowances = ChosenAllowances.NONE;
  Optional<Duration> pauseUnchecked = Optional.empty();

  @BeforeEach
  final void reopen() throws IOException {
    if (store != null) {
      store.close();
    }
    store = WatchStore.open(folder, Set.of("1", "2"));
    alerts = new Alerts(store, clock, /* hasWebhook= */ true);
  }

  /**
   * Returns a context that lets a chain's timestamps be one minute ahead, and lets an entry stay
   * unverified for two minutes without an alert.
   */
  final WatchContext context(Executor workers) {
    Duration minute = Duration.ofMinutes(1);
    return new WatchContext(
        new WatchSettings(
                quorum,
                Duration.ZERO,
                minute,
                minute,
                minute.multipliedBy(2),
                pauseUnchecked,
                minute.multipliedBy(5))
            .expecting(Map.of(), Set.of(), RouteBounds.DEFAULT, allowances),
        clock,
        workers,
        store,
        alerts);
  }

  /** Returns the REST operations of a watcher that watches these streams. */
  final WatchRoutes routes(StreamWatch... streams) {
    return new WatchRoutes(
        () -> new NetworkWatch.State(List.of(streams), /* isComplete= */ true, Optional.empty()),
        alerts);
  }

  final void assertAlerts(AlertKind... kinds) {
    assertEquals(List.of(kinds), alerts.active().stream().map(Alert::kind).toList());
  }
}
