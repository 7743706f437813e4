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

/**
 * Tracks a stream's delayed payouts in the TokenBridge, and finds the suspect ones: those caused by
 * an entry that the source is not known to have sent.
 */
final class PayoutWatch {
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  /**
   * How often payouts are listed while the Inbox holds entries that are forged, or that could not
   * be checked on the source.
   */
  private static final Duration URGENT_INTERVAL = Duration.ofSeconds(5);

  /**
   * How often the source's history, which may be long, is searched again for the entries behind the
   * same suspect payouts.
   */
  private static final Duration SEARCH_INTERVAL = Duration.ofMinutes(10);

  private final WatchContext context;
  private final Poller<ChainView, ChainView.Payouts> listings;
  private final Poller<ChainView, Search> searches;
  private Saved state;
  private Instant lastKnown;

  /**
   * The payouts that waited in the block with this timestamp. A payout is {@code genuine} if the
   * source is known to have sent the entry that caused it, and otherwise {@code suspect}.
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
   * Updates the lists of genuine and suspect payouts, without blocking. They stay as they are while
   * no quorum of endpoints responds.
   *
   * @param verified the number of entries that are known to be genuine
   * @param isUrgent whether the Inbox holds entries that are forged, or could not be checked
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
    // Lists older than this time are ignored, so that a lagging endpoint cannot undo this update.
    // The time is capped at the present, because a future time would exclude all lists.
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

  /**
   * Returns the payouts that still wait. A payout is added when a quorum of endpoints lists it, and
   * removed only when a quorum omits it.
   */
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

  /**
   * Returns whether a quorum of RPC endpoints has listed a payout that is not known to be genuine,
   * in requests that began after the given time.
   */
  boolean hasSuspectsSince(Instant time) {
    return agreed(
            listings.results().stream()
                .filter(result -> result.started().isAfter(time))
                .flatMap(result -> result.value().stream()))
        .stream()
        .anyMatch(Set.copyOf(suspects())::contains);
  }

  /**
   * Returns whether the payouts could not be listed for the whole grace period, while the Inbox
   * held forged or uncheckable entries. This may happen after an attacker has created very many
   * payouts.
   */
  boolean isUnknown() {
    return context.hasPassed(context.settings().grace(), lastKnown);
  }

  /**
   * Returns whether listing the payouts keeps failing, and the last successful list is from a block
   * before this time.
   */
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
