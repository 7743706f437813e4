package dev.mallard.watcher;

import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.model.audit.Acknowledgement;
import dev.mallard.operations.family.model.audit.RouteBounds;
import dev.mallard.watcher.route.ChosenAllowances;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The watcher's real checks, run on the test's thread and by the test's clock. */
public final class SteppedWatcher implements AutoCloseable {
  public static final Duration MARGIN = Duration.ofSeconds(30);

  private static final ChosenAllowances ALLOWANCES =
      new ChosenAllowances(Optional.of(BigDecimal.TEN), Map.of());

  private final WatchContext context;
  private final NetworkWatch watch;
  private Instant now;

  /** Creates a watcher that pauses payouts only when it has proven a forgery. */
  public SteppedWatcher(
      Path folder,
      Chains chains,
      List<WatchedEndpoints> sides,
      int quorum,
      Duration headAgeMax,
      Instant start)
      throws IOException {
    this(folder, chains, sides, quorum, headAgeMax, Optional.empty(), start);
  }

  /**
   * Creates a watcher that also pauses payouts when it could neither confirm nor refute accepted
   * entries for the time {@code pauseUnchecked}.
   */
  public SteppedWatcher(
      Path folder,
      Chains chains,
      List<WatchedEndpoints> sides,
      int quorum,
      Duration headAgeMax,
      Optional<Duration> pauseUnchecked,
      Instant start)
      throws IOException {
    this(folder, chains, sides, settings(quorum, headAgeMax, pauseUnchecked), start);
  }

  /**
   * Creates a watcher of two chains that raises no alert for the acknowledged shortfalls of locked
   * tokens.
   */
  public SteppedWatcher(
      Path folder,
      Chains chains,
      List<WatchedEndpoints> sides,
      List<Acknowledgement> acknowledged,
      Instant start)
      throws IOException {
    this(
        folder,
        chains,
        sides,
        settings(1, Duration.ZERO, Optional.empty())
            .expecting(
                Map.of(Set.of(sides.getFirst().id(), sides.getLast().id()), acknowledged),
                Set.of(),
                RouteBounds.DEFAULT,
                ALLOWANCES),
        start);
  }

  private SteppedWatcher(
      Path folder,
      Chains chains,
      List<WatchedEndpoints> sides,
      WatchSettings settings,
      Instant start)
      throws IOException {
    now = start;
    WatchStore store =
        WatchStore.open(
            folder, sides.stream().map(WatchedEndpoints::inbox).collect(Collectors.toSet()));
    context =
        new WatchContext(
            settings,
            () -> now,
            Runnable::run,
            store,
            new Alerts(store, () -> now, /* hasWebhook= */ false));
    watch = new NetworkWatch(context, chains, sides);
  }

  private static WatchSettings settings(
      int quorum, Duration headAgeMax, Optional<Duration> pauseUnchecked) {
    return new WatchSettings(
            quorum, Duration.ZERO, Duration.ofHours(1), MARGIN, MARGIN, pauseUnchecked, headAgeMax)
        .expecting(Map.of(), Set.of(), RouteBounds.DEFAULT, ALLOWANCES);
  }

  /** Polls the stream from the first chain, and returns its number of verified entries. */
  public long pollFirst(Instant time) {
    now = time;
    watch.state().streams().getFirst().poll();
    return watch.state().streams().getFirst().status().map(StreamWatch.Status::verified).orElse(0L);
  }

  /** Polls all streams. The audit is due once an hour. */
  public void poll(Instant time) {
    now = time;
    watch.state().streams().forEach(StreamWatch::poll);
    try {
      watch.poll().forEach(StreamWatch::poll);
    } catch (IOException damaged) {
      throw new UncheckedIOException(damaged);
    }
  }

  /** Returns the start of the last finished audit. */
  public Optional<Instant> auditedAt() {
    return watch.state().auditedAt();
  }

  /**
   * Returns the names of the watched streams. Omits a stream until a quorum of its destination's
   * RPC endpoints has responded.
   */
  public Set<String> streams() {
    return new WatchRoutes(watch::state, context.alerts())
        .status().streams().stream().map(StreamWatch.Status::stream).collect(Collectors.toSet());
  }

  /**
   * Returns how many entries the watcher has verified in each stream. Omits a stream until a quorum
   * of its destination's RPC endpoints has responded.
   */
  public Map<String, Long> verified() {
    return new WatchRoutes(watch::state, context.alerts())
        .status().streams().stream()
            .collect(Collectors.toMap(StreamWatch.Status::stream, StreamWatch.Status::verified));
  }

  public String metrics() {
    return new WatchRoutes(watch::state, context.alerts()).metrics();
  }

  public boolean isReady() {
    return new WatchRoutes(watch::state, context.alerts()).status().ready();
  }

  /** Returns the keys of the active alerts. */
  public Set<String> alertKeys() {
    return context.alerts().active().stream().map(Alert::key).collect(Collectors.toSet());
  }

  /** Returns the details of the active alerts, by kind. */
  public Map<String, String> alerts() {
    return context.alerts().active().stream()
        .collect(
            Collectors.toMap(alert -> alert.kind().id(), Alert::detail, (a, b) -> a + "\n" + b));
  }

  /** Returns the active deadline alerts, each as its chain and its subject. */
  public Set<String> deadlines() {
    return context.alerts().active().stream()
        .filter(alert -> alert.kind() == AlertKind.DEADLINE)
        .map(alert -> alert.chain() + " " + alert.subject())
        .collect(Collectors.toSet());
  }

  @Override
  public void close() throws IOException {
    context.store().close();
  }
}
