package dev.mallard.chain.algorand.internal.read;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.FailureKind;
import dev.mallard.chain.algorand.internal.algod.Algod;
import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.algod.Simulation;
import dev.mallard.chain.algorand.internal.plan.Plan;
import dev.mallard.chain.algorand.internal.read.AlgodPool.Announcement;
import dev.mallard.chain.algorand.internal.read.AlgodPool.Request;
import dev.mallard.chain.algorand.internal.transactions.Group;
import dev.mallard.chain.internal.Agreement;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads what several algods agree on ([OUT-5]). Each read names one round, so correct algods give
 * equal results even while their last rounds differ, and an outvoted one is faulty. Faulty algods
 * are asked only if the others reach no agreement. Thread-safe.
 */
final class AlgodQuorum {
  private static final Logger LOG = LoggerFactory.getLogger(AlgodQuorum.class);

  /** The default of algod's MaxAcctLookback: it keeps the state of this many earlier rounds. */
  private static final int STATE_ROUNDS = 4;

  /**
   * How long reads of state reuse the round that the last poll found, so that a series of reads
   * needs only one poll.
   */
  private static final Duration POLL_REUSE = Duration.ofMillis(500);

  private final RsmId chain;
  private final List<AlgodMember> members;
  private final int size;
  private final InstantSource clock;
  private final Consumer<AlgodMember> onChosen;
  private final Set<AlgodMember> rechecking = ConcurrentHashMap.newKeySet();
  private final AtomicReference<Poll> newest =
      new AtomicReference<>(new Poll(0, List.of(), Instant.MIN));

  /** A round on which a quorum has agreed, and the algods that had reached it. */
  private record Poll(long round, List<AlgodMember> reached, Instant at) {}

  /**
   * One algod's result for a read: a value, or a failure that the chain's state causes, such as a
   * missing stream. A quorum must agree on either.
   */
  private record Vote<T>(Optional<T> value, Optional<ChainUnavailableException> failure) {
    Optional<Vote<T>> merge(Vote<T> other) {
      boolean agree =
          value.equals(other.value)
              && failure.map(FailureKind::of).equals(other.failure.map(FailureKind::of));
      return agree ? Optional.of(this) : Optional.empty();
    }

    T get() throws ChainUnavailableException {
      return value.orElseThrow(failure::orElseThrow);
    }
  }

  /**
   * Creates a quorum of {@code size} of the members.
   *
   * @param onChosen receives the first algod without a fault that has responded for the agreed
   *     round
   */
  AlgodQuorum(
      RsmId chain,
      List<AlgodMember> members,
      int size,
      InstantSource clock,
      Consumer<AlgodMember> onChosen) {
    this.chain = chain;
    this.members = members;
    this.size = size;
    this.clock = clock;
    this.onChosen = onChosen;
  }

  int size() {
    return size;
  }

  /** Returns whether a round is so old that every algod that keeps up has passed it. */
  boolean isPast(long round) {
    return newest.get().round() - STATE_ROUNDS > round;
  }

  static String tooFew(int quorum) {
    return "fewer than rpc-quorum = " + quorum + " endpoints";
  }

  /** Implements {@link AlgodPool#state}. */
  <T> T state(Request<T> request) throws ChainUnavailableException {
    Read<T> read = new Read<>(round -> algod -> request.to(algod.at(round)));
    Poll last = newest.get();
    Instant now = clock.instant();
    if (last.at().isAfter(now.minus(POLL_REUSE)) && !last.at().isAfter(now)) {
      Optional<Vote<T>> agreed =
          read.vote(last.round(), last.reached().stream().filter(AlgodMember::isSound).toList());
      if (agreed.isPresent()) {
        return agreed.get().get();
      }
    }
    return read.atLastRound(Optional.empty());
  }

  /** Runs a read at the highest round at which a quorum agrees. That round never moves back. */
  <T> T atLastRound(Optional<Announcement> announced, LongFunction<Request<T>> request)
      throws ChainUnavailableException {
    return new Read<>(request).atLastRound(announced);
  }

  /** Implements {@link AlgodPool#find}. */
  <T> Optional<T> find(Request<T> request) throws ChainUnavailableException {
    List<String> problems = new CopyOnWriteArrayList<>();
    List<Boolean> hasIt = new CopyOnWriteArrayList<>();
    AlgodRequests<T> requests =
        new AlgodRequests<>(member -> {
          Optional<Optional<T>> response = member.find(request, problems);
          response.ifPresent(found -> hasIt.add(found.isPresent()));
          return response.flatMap(Function.identity());
        });
    Optional<T> agreed =
        requests.untilAgreed(
            soundFirst(), new Agreement<>(size, Agreement::ifEqual, AlgodMember::onOutvoted));
    // A missing block makes the node abandon a slashing report. So a single algod's 404, while the
    // others are offline, must not count as proof that the block is missing.
    int lacking = Collections.frequency(hasIt, false);
    if (agreed.isPresent()
        || lacking > members.size() - size
        || (lacking >= size && lacking == hasIt.size())) {
      return agreed;
    }
    throw unconfirmed("a block", problems);
  }

  /**
   * Implements {@link AlgodPool#plan}. A simulation uses each algod's own last round, so correct
   * algods can differ, and none is blamed for that.
   */
  Plan plan(Request<Plan> request) throws ChainUnavailableException {
    List<String> problems = new CopyOnWriteArrayList<>();
    List<Plan> failures = new ArrayList<>();
    AlgodRequests<Plan> planning = new AlgodRequests<>(member -> member.attempt(request, problems));
    boolean isDisputed = false;
    for (AlgodMember member : soundFirst()) {
      Optional<Plan> plan = planning.ask(member);
      if (plan.orElse(null) instanceof Plan.Ready ready) {
        if (passesElsewhere(ready.group(), member, problems)) {
          return ready;
        }
        isDisputed = true;
        problems.add(member.describe("its group passes at too few other algods"));
      } else if (plan.orElse(null) instanceof Plan.Failed failed) {
        failures.add(failed);
        if (failures.size() == size) {
          return failures.getFirst();
        }
        problems.add(member.describe(failed.reason()));
      }
    }
    String message = describe("a simulation", problems);
    throw isDisputed
        ? new ChainUnavailableException(message, new AlgodPool.DisputedException())
        : new ChainUnavailableException(message);
  }

  private boolean passesElsewhere(Group group, AlgodMember planner, List<String> problems)
      throws ChainUnavailableException {
    List<AlgodMember> others =
        soundFirst().stream().filter(member -> !member.equals(planner)).toList();
    return new AlgodRequests<Boolean>(member ->
        member.attempt(algod -> passes(algod, group), problems).filter(Boolean::booleanValue))
        .untilAgreed(others, new Agreement<>(size - 1, Agreement::ifEqual, _ -> {}))
        .isPresent();
  }

  private static boolean passes(Algod algod, Group group) throws AlgodException {
    try {
      return algod.simulate(group, Simulation.Mode.STRICT).failure().isEmpty();
    } catch (AlgodException.Rejected invalid) {
      return false;
    }
  }

  /** Implements {@link AlgodPool#broadcast}. */
  <T> List<T> broadcast(Request<T> request) throws ChainUnavailableException {
    List<String> problems = new CopyOnWriteArrayList<>();
    List<T> results = new ArrayList<>();
    for (List<AlgodMember> group : groups()) {
      Map<AlgodMember, T> responses =
          new AlgodRequests<T>(member -> member.attempt(request, problems))
              .fromAll(group, size - results.size());
      group.forEach(member -> Optional.ofNullable(responses.get(member)).ifPresent(results::add));
      if (results.size() >= size) {
        return results;
      }
    }
    throw unconfirmed("that they have received a group", problems);
  }

  /** Implements {@link AlgodPool#agreed}. */
  <T> Optional<T> agreed(Request<T> request, Agreement.Merge<T> merge)
      throws ChainUnavailableException {
    List<AlgodMember> sound = groups().getFirst();
    // Correct algods often differ on such a request. If enough algods have no fault, only those are
    // asked, so that the caller does not wait for a faulty one.
    return new AlgodRequests<T>(member -> member.attempt(request, new ArrayList<>()))
        .untilAgreed(
            sound.size() >= size ? sound : soundFirst(), new Agreement<>(size, merge, _ -> {}));
  }

  private List<AlgodMember> soundFirst() {
    return groups().stream().flatMap(List::stream).toList();
  }

  /** Returns two lists: the algods without a known fault, and the faulty ones. */
  private List<List<AlgodMember>> groups() {
    List<AlgodMember> sound = members.stream().filter(AlgodMember::isSound).toList();
    return List.of(sound, members.stream().filter(member -> !sound.contains(member)).toList());
  }

  /** Polls faulty algods in the background, so that no read waits for their timeouts. */
  private void recheck(long confirmed) {
    for (AlgodMember member : members) {
      if (!member.isSound() && !member.hasRecentFault() && rechecking.add(member)) {
        Thread.ofVirtual().name("algod-quorum").start(() -> recheck(member, confirmed));
      }
    }
  }

  private void recheck(AlgodMember member, long confirmed) {
    try {
      var _ = lastRound(member, confirmed, Optional.empty(), new ArrayList<>());
    } catch (ChainUnavailableException e) {
      LOG.debug("chain {}: an algod was not checked: {}", chain, e.getMessage());
    } finally {
      rechecking.remove(member);
    }
  }

  private static Optional<Long> lastRound(
      AlgodMember member, long confirmed, Optional<Announcement> announced, List<String> problems)
      throws ChainUnavailableException {
    Optional<Announcement> current =
        announced.filter(each -> each.status().lastRound() >= confirmed);
    return member.attempt(
        _ -> member.poll(confirmed - STATE_ROUNDS, current).lastRound(), problems);
  }

  private ChainUnavailableException unconfirmed(String subject, List<String> problems) {
    return new ChainUnavailableException(describe(subject, problems));
  }

  private String describe(String subject, List<String> problems) {
    String summary = "chain " + chain + ": " + tooFew(size) + " confirm " + subject;
    return Stream.concat(Stream.of(summary), problems.stream().distinct())
        .collect(Collectors.joining("; "));
  }

  /** The progress of one read, which does not ask an algod again after a fault. */
  private final class Read<T> {
    private final LongFunction<Request<T>> request;
    private final Map<AlgodMember, Long> lastRounds = new LinkedHashMap<>();
    private final List<AlgodMember> failed = new CopyOnWriteArrayList<>();
    private final List<String> problems = new CopyOnWriteArrayList<>();

    Read(LongFunction<Request<T>> request) {
      this.request = request;
    }

    T atLastRound(Optional<Announcement> announced) throws ChainUnavailableException {
      long confirmed = newest.get().round();
      for (List<AlgodMember> group : groups()) {
        List<AlgodMember> asked = group.stream().filter(each -> !failed.contains(each)).toList();
        Map<AlgodMember, Long> polled =
            new AlgodRequests<Long>(member -> lastRound(member, confirmed, announced, problems))
                .fromAll(asked, Math.max(1, size - lastRounds.size()));
        // Keep the configured order of the algods, because the read asks them in this order.
        asked.stream()
            .filter(polled::containsKey)
            .forEach(member -> lastRounds.put(member, polled.get(member)));
        Optional<Vote<T>> agreed = polled.isEmpty() ? Optional.empty() : highest(confirmed);
        if (agreed.isPresent()) {
          return agreed.get().get();
        }
      }
      lastRounds.forEach(
          (member, round) -> problems.add(member.describe("it is at round " + round)));
      throw unconfirmed("the newest round", problems);
    }

    /**
     * Tries the algods' last rounds from the highest down, and returns the first result on which a
     * quorum agrees. More algods have a lower round, so a faulty algod cannot block the read by
     * running ahead.
     */
    private Optional<Vote<T>> highest(long confirmed) throws ChainUnavailableException {
      List<Long> rounds =
          lastRounds.values().stream()
              .filter(round -> round >= confirmed)
              .distinct()
              .sorted(Comparator.reverseOrder())
              .toList();
      for (long round : rounds) {
        List<AlgodMember> reached =
            lastRounds.entrySet().stream()
                .filter(each -> each.getValue() >= round)
                .map(Map.Entry::getKey)
                .toList();
        Optional<Vote<T>> agreed = vote(round, reached);
        if (agreed.isPresent()) {
          Poll poll = new Poll(round, reached, clock.instant());
          newest.updateAndGet(last -> last.round() > round ? last : poll);
          recheck(round);
          return agreed;
        }
      }
      return Optional.empty();
    }

    Optional<Vote<T>> vote(long round, List<AlgodMember> voters) throws ChainUnavailableException {
      if (voters.size() < size) {
        return Optional.empty();
      }
      List<AlgodMember> voted = new CopyOnWriteArrayList<>();
      AlgodRequests<Vote<T>> requests =
          new AlgodRequests<>(member -> {
            Optional<Optional<Vote<T>>> response =
                member.attempt(_ -> ask(member, round), problems);
            response.ifPresentOrElse(
                vote -> vote.ifPresent(_ -> voted.add(member)), () -> failed.add(member));
            return response.flatMap(Function.identity());
          });
      Optional<Vote<T>> agreed =
          requests.untilAgreed(voters, new Agreement<>(size, Vote::merge, AlgodMember::onOutvoted));
      failed.forEach(lastRounds::remove);
      if (agreed.isPresent()) {
        voted.stream().filter(AlgodMember::isSound).findFirst().ifPresent(onChosen);
      } else if (voted.size() >= size) {
        voted.forEach(member -> problems.add(member.describe("differs from another endpoint")));
      }
      return agreed;
    }

    /** Returns empty if the algod is too far ahead of the others to have the round's state. */
    private Optional<Vote<T>> ask(AlgodMember member, long round) throws IOException {
      try {
        T value = request.apply(round).to(member.algod());
        return Optional.of(new Vote<>(Optional.of(value), Optional.empty()));
      } catch (ChainUnavailableException failure) {
        return Optional.of(new Vote<>(Optional.empty(), Optional.of(failure)));
      } catch (AlgodException.Rejected rejected) {
        if (member.algod().status().lastRound() - round < STATE_ROUNDS) {
          throw rejected;
        }
        problems.add(member.describe("it no longer has the state of round " + round));
        return Optional.empty();
      }
    }
  }
}
