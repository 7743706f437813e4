package dev.mallard.watcher;

import dev.mallard.stake.StreamId;
import dev.mallard.watcher.view.ChainView;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Remembers what a watcher has seen of a stream's two chains, also after a restart. */
final class StreamMemory {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(5);

  private final WatchContext context;
  private final String name;

  /**
   * Reads the source until a quorum of its endpoints has responded once. While a stream is idle,
   * the watcher sends no other request to its source.
   */
  private final Poller<ChainView, Long> sourceReads;

  private Saved state;

  record Saved(boolean hasReadBothChains, Optional<Instant> expirySeenAt) {}

  StreamMemory(WatchContext context, WatchedStream stream) throws IOException {
    this.context = context;
    this.name = "memory-" + stream.id();
    this.sourceReads = new Poller<>(context, stream.source(), TIMEOUT);
    Optional<Saved> saved = context.store().read(name, Saved.class);
    this.state =
        saved.isPresent()
            ? saved.get()
            : new Saved(hadReadBothChains(context.store(), stream.id()), Optional.empty());
  }

  /**
   * Returns whether the files of release 0.4.0 show that the watcher had read both chains. That
   * release did not record this fact, so it is inferred from the state of both streams.
   */
  private static boolean hadReadBothChains(WatchStore store, StreamId stream) throws IOException {
    List<StreamWatch.Saved> both =
        List.of(
            StreamWatch.Saved.read(store, stream), StreamWatch.Saved.read(store, stream.reverse()));
    return both.stream().anyMatch(StreamMemory::hadComparedEntries)
        || both.stream().allMatch(StreamMemory::hadReadDestination);
  }

  private static boolean hadComparedEntries(StreamWatch.Saved saved) {
    return saved.proof().isPresent()
        || saved.endpoints().values().stream().anyMatch(track -> track.verified().count() > 0);
  }

  private static boolean hadReadDestination(StreamWatch.Saved saved) {
    return saved.lastBeforeRecovery().isPresent() || saved.payouts().time().isAfter(Instant.EPOCH);
  }

  /** Records what the destination's endpoints show. A quorum of them must have responded. */
  void update(InboxQuorum inbox) {
    if (!hasReadBothChains()) {
      sourceReads.start(RETRY_INTERVAL, ChainView::finalizedBlock);
    }
    Instant now = context.now();
    state =
        new Saved(
            hasReadBothChains()
                || inbox.verified() > 0
                || sourceReads.values().size() >= context.quorum(),
            inbox
                .expiredBlockTime()
                .map(time -> expirySeenAt().orElse(time.isAfter(now) ? now : time)));
  }

  /** Returns whether a quorum of each chain's endpoints has ever responded. */
  boolean hasReadBothChains() {
    return state.hasReadBothChains();
  }

  /**
   * Returns the time of the first block in which the watcher saw that the Inbox's remote validator
   * set had expired. Byzantine validators can backdate the expiry itself, but not this time.
   */
  Optional<Instant> expirySeenAt() {
    return state.expirySeenAt();
  }

  void save() {
    context.store().write(name, state);
  }
}
