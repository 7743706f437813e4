package dev.mallard.watcher;

import dev.mallard.chain.model.Payout;
import dev.mallard.operations.family.model.IoFunction;
import dev.mallard.operations.flow.audit.SourceCheck;
import dev.mallard.watcher.route.PayoutBacklog;
import dev.mallard.watcher.route.PayoutBacklog.Task;
import dev.mallard.watcher.route.PayoutBacklog.Verdict;
import dev.mallard.watcher.route.RouteView;
import dev.mallard.watcher.route.WatchedRoute;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Reads a token route's waiting payouts from the destination's endpoints, one batch at a time, and
 * has the source's endpoints check the entries that caused them. Each {@link RouteWatch} has one
 * lane for recent payouts and one for old ones, so that a long search for an old entry delays no
 * new payout. It never blocks. One thread polls it.
 */
final class RouteLane {
  /** The time limit of a request. It is long because a search for an old log can be slow. */
  static final Duration TIMEOUT = Duration.ofMinutes(10);

  /**
   * How long a request waits for slower RPC endpoints, even if enough endpoints have already agreed
   * on the result.
   */
  private static final Duration LINGER = Duration.ofSeconds(2);

  private final WatchContext context;
  private final PayoutBacklog backlog;
  private final Round<RouteView, RouteView.Page> pages;
  private final Round<RouteView.Source, Map<Payout, SourceCheck.Outcome>> checks;

  private Optional<Task> task = Optional.empty();
  private Optional<List<Payout>> waiting = Optional.empty();
  private Set<Long> ended = Set.of();

  RouteLane(WatchContext context, WatchedRoute route, PayoutBacklog backlog) {
    this.context = context;
    this.backlog = backlog;
    this.pages = new Round<>(route.destination());
    this.checks = new Round<>(route.source());
  }

  /**
   * One request that is sent to all endpoints of a chain. An endpoint that is still busy with an
   * earlier request gets this one afterwards.
   */
  private final class Round<E, T> {
    private final int size;
    private final Poller<E, Response<T>> poller;
    private final Set<Integer> asked = new HashSet<>();
    private long number;
    private Instant started = Instant.EPOCH;

    private record Response<T>(long number, T value) {}

    Round(List<E> endpoints) {
      this.size = endpoints.size();
      this.poller = new Poller<>(context, endpoints, TIMEOUT);
    }

    void begin() {
      number++;
      started = context.now();
      asked.clear();
    }

    /**
     * Sends the request to the idle endpoints that have not received it. Returns the responses once
     * they satisfy {@code isDecided} or no further response is expected, and empty until then.
     */
    Optional<List<T>> poll(IoFunction<E, T> request, Predicate<List<T>> isDecided) {
      long current = number;
      for (int i = 0; i < size; i++) {
        if (!asked.contains(i)
            && poller.startOne(i, endpoint -> new Response<>(current, request.apply(endpoint)))) {
          asked.add(i);
        }
      }
      boolean hasEnded = poller.isSettled(asked);
      List<T> values =
          poller.values().stream()
              .filter(one -> one.number() == current)
              .map(Response::value)
              .toList();
      boolean isOver =
          hasEnded
              || context.hasPassed(TIMEOUT, started)
              || (context.hasPassed(LINGER, started) && isDecided.test(values));
      return isOver ? Optional.of(values) : Optional.empty();
    }
  }

  /** Continues the current task, and begins the next one when that has ended. */
  void poll(Supplier<Optional<Task>> next) {
    task.ifPresent(this::advance);
    if (task.isEmpty()) {
      task = next.get();
      waiting = Optional.empty();
      pages.begin();
      task.ifPresent(this::advance);
    }
  }

  private void advance(Task current) {
    RouteView.Query query = current.query();
    if (waiting.isEmpty()) {
      Optional<List<RouteView.Page>> read =
          pages.poll(view -> view.read(query), found -> isDecided(query, found));
      if (read.isEmpty()) {
        return;
      }
      if (read.get().size() < context.quorum()) {
        backlog.onFailure(current, context.now());
        task = Optional.empty();
        return;
      }
      waiting = Optional.of(waitingIn(read.get()));
      ended = endedIn(query, read.get());
      checks.begin();
    }
    List<Payout> payouts = waiting.orElseThrow();
    List<Payout> unchecked = payouts.stream().filter(one -> one.delivery().isPresent()).toList();
    Optional<List<Map<Payout, SourceCheck.Outcome>>> outcomes =
        unchecked.isEmpty()
            ? Optional.of(List.of())
            : checks.poll(source -> source.check(unchecked), found -> isDecided(unchecked, found));
    outcomes.ifPresent(found -> {
      Map<Payout, Verdict> verdicts = new HashMap<>();
      for (Payout payout : payouts) {
        verdicts.put(payout, verdict(payout, found));
      }
      backlog.onRead(current, verdicts, ended, context.now());
      task = Optional.empty();
    });
  }

  private List<Payout> waitingIn(List<RouteView.Page> read) {
    return context.agreed(read.stream().map(RouteView.Page::waiting).toList());
  }

  private Set<Long> endedIn(RouteView.Query query, List<RouteView.Page> read) {
    return Set.copyOf(
        context.agreed(
            read.stream()
                .map(page ->
                    query.ids().stream()
                        .filter(id ->
                            id <= page.count()
                                && page.waiting().stream().noneMatch(one -> one.id() == id))
                        .toList())
                .toList()));
  }

  private boolean isDecided(RouteView.Query query, List<RouteView.Page> read) {
    Set<Long> decided = new HashSet<>(endedIn(query, read));
    waitingIn(read).forEach(payout -> decided.add(payout.id()));
    return decided.containsAll(query.ids());
  }

  private boolean isDecided(List<Payout> payouts, List<Map<Payout, SourceCheck.Outcome>> found) {
    return payouts.stream()
        .allMatch(payout ->
            verdict(payout, found) != Verdict.UNDECIDED
                || hasQuorum(payout, found, SourceCheck.Outcome.PENDING::equals));
  }

  /**
   * Returns what a quorum of the source's endpoints says about the entry that caused a payout. If
   * one quorum confirms the entry and another refutes it, the verdict is undecided.
   */
  private Verdict verdict(Payout payout, List<Map<Payout, SourceCheck.Outcome>> found) {
    boolean isGenuine = hasQuorum(payout, found, SourceCheck.Outcome.GENUINE::equals);
    if (isGenuine == hasQuorum(payout, found, SourceCheck.Outcome::isProof)) {
      return Verdict.UNDECIDED;
    }
    return isGenuine ? Verdict.GENUINE : Verdict.REFUTED;
  }

  private boolean hasQuorum(
      Payout payout,
      List<Map<Payout, SourceCheck.Outcome>> found,
      Predicate<SourceCheck.Outcome> test) {
    return found.stream()
            .filter(one -> test.test(one.getOrDefault(payout, SourceCheck.Outcome.UNREADABLE)))
            .count()
        >= context.quorum();
  }

  /** Returns why an endpoint's last request has failed, if one has. */
  Optional<String> error() {
    return pages.poller.error().or(checks.poller::error);
  }
}
