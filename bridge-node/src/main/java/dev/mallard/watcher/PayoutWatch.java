package dev.mallard.watcher;

import dev.mallard.stake.Hash32;
import dev.mallard.watcher.view.ChainView;
import dev.mallard.watcher.view.WaitingPayout;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the waiting payouts of a stream whose entries are not known to be genuine. */
final class PayoutWatch {
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  /** How often payouts are listed while the stream is forged or unchecked. */
  private static final Duration URGENT_INTERVAL = Duration.ofSeconds(5);

  /** How often the source's history, which may be long, is searched for the same causes. */
  private static final Duration SEARCH_INTERVAL = Duration.ofMinutes(10);

  private final WatchContext context;
  private final Poller<ChainView, ChainView.Payouts> listings;
  private final Poller<ChainView, Search> searches;
  private Saved state;
  private Instant lastKnown;

  /**
   * The waiting payouts in a block of this time, by whether their entries are known to be genuine.
   */
  record Saved(Instant time, List<WaitingPayout> genuine, List<WaitingPayout> suspect) {
    static final Saved NONE = new Saved(Instant.EPOCH, List.of(), List.of());
  }

  private record Search(Set<Hash32> asked, Set<Hash32> sent) {}

  PayoutWatch(
      WatchContext context, List<ChainView> source, List<ChainView> destination, Saved saved) {
    this.context = context;
    this.listings = new Poller<>(context, destination, TIMEOUT);
    this.searches = new Poller<>(context, source, TIMEOUT);
    this.state = saved;
    this.lastKnown = context.now();
  }

  /**
   * Updates the lists without waiting. They stay as they are while no quorum responds.
   *
   * @param verified the number of entries that are known to be genuine
   * @param isUrgent whether the stream is forged or unchecked
   */
  void poll(long verified, boolean isUrgent) {
    listings.start(
        isUrgent ? URGENT_INTERVAL : context.settings().auditInterval(), ChainView::payouts);
    List<ChainView.Payouts> lists =
        listings.values().stream().filter(list -> !list.time().isBefore(state.time())).toList();
    if (!isUrgent || lists.size() >= context.quorum()) {
      lastKnown = context.now();
    }
    if (lists.size() < context.quorum()) {
      return;
    }
    Set<WaitingPayout> genuine = new HashSet<>(state.genuine());
    genuine.addAll(agreed(lists.stream().filter(list -> list.accepted() <= verified)));
    Set<Hash32> sent =
        Set.copyOf(context.agreed(searches.values().stream().map(Search::sent).toList()));
    Predicate<WaitingPayout> isGenuine =
        payout -> genuine.contains(payout) || sent.contains(payout.cause());
    List<WaitingPayout> waiting = stillWaiting(lists);
    // A lagging endpoint's older list must not undo this one. A future time would block all lists.
    Instant time = context.reached(lists.stream().map(ChainView.Payouts::time)).orElseThrow();
    state =
        new Saved(
            time.isAfter(context.now()) ? context.now() : time,
            waiting.stream().filter(isGenuine).toList(),
            waiting.stream().filter(isGenuine.negate()).toList());
    if (isUrgent && !suspects().isEmpty()) {
      Set<Hash32> causes =
          suspects().stream().map(WaitingPayout::cause).collect(Collectors.toSet());
      long done =
          searches.values().stream().filter(search -> search.asked().containsAll(causes)).count();
      searches.start(
          done >= context.quorum() ? SEARCH_INTERVAL : URGENT_INTERVAL,
          source -> new Search(causes, source.findSent(causes)));
    }
  }

  /** It takes a quorum to add a payout, and a quorum to remove it. */
  private List<WaitingPayout> stillWaiting(List<ChainView.Payouts> lists) {
    List<Set<WaitingPayout>> sets = lists.stream().map(list -> Set.copyOf(list.waiting())).toList();
    Stream<WaitingPayout> kept =
        Stream.concat(state.genuine().stream(), state.suspect().stream())
            .filter(payout ->
                sets.stream().filter(set -> !set.contains(payout)).count() < context.quorum());
    return Stream.concat(kept, agreed(lists.stream()).stream()).distinct().toList();
  }

  private List<WaitingPayout> agreed(Stream<ChainView.Payouts> lists) {
    return context.agreed(lists.map(ChainView.Payouts::waiting).toList());
  }

  List<WaitingPayout> suspects() {
    return state.suspect();
  }

  /** Returns whether a quorum has listed a suspect payout in requests that began after a time. */
  boolean hasSuspectsSince(Instant time) {
    return agreed(
            listings.results().stream()
                .filter(result -> result.started().isAfter(time))
                .flatMap(result -> result.value().stream()))
        .stream()
        .anyMatch(Set.copyOf(suspects())::contains);
  }

  /**
   * Returns whether urgent listings have failed for the grace period, as they may after a flood.
   */
  boolean isUnknown() {
    return context.hasPassed(context.settings().grace(), lastKnown);
  }

  /** Returns whether listings keep failing, and none has covered the block of this time. */
  boolean isUnlistedSince(Instant time) {
    return isUnknown() && error().isPresent() && state.time().isBefore(time);
  }

  /** Returns why the payouts cannot be listed, if no quorum has listed them. */
  Optional<String> error() {
    return listings.error().filter(_ -> listings.values().size() < context.quorum());
  }

  Saved save() {
    return state;
  }
}
