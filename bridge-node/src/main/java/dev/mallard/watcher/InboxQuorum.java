package dev.mallard.watcher;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.model.StreamPosition;
import dev.mallard.operations.flow.audit.SourceCheck;
import dev.mallard.stake.StreamId;
import dev.mallard.watcher.evidence.Proof;
import dev.mallard.watcher.evidence.Sighting;
import dev.mallard.watcher.view.ChainView;
import dev.mallard.watcher.view.InboxTrack;
import dev.mallard.watcher.view.Witnesses;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Follows an Inbox through each endpoint of its chain, and reports what a quorum of them shows. */
final class InboxQuorum {
  private static final Logger LOG = LoggerFactory.getLogger(InboxQuorum.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Duration FINALITY_INTERVAL = Duration.ofSeconds(30);

  private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(10);

  /**
   * The age of its newest block from which an endpoint is assumed to be syncing old history. It is
   * generous, because a chain's timestamps can lag after a halt.
   */
  private static final Duration REPLAY_AGE = Duration.ofDays(1);

  private final WatchContext context;
  private final StreamId stream;
  private final List<Member> members = new ArrayList<>();
  private final Poller<Member, ChainView.Observation> poller;

  /**
   * Reads each RPC endpoint's finalized block. The watcher needs that block to check the entries
   * that this chain sends on the reverse stream. Reading it here reveals an endpoint that cannot
   * serve it, even while the reverse stream is idle.
   */
  private final Poller<Member, Long> finality;

  /**
   * Asks the source again about the entries that were already verified, because a reorg may have
   * replaced their blocks.
   */
  private final Poller<ChainView, Recheck> rechecks;

  private StreamPosition rechecked = StreamPosition.START;
  private Instant recheckedSince = Instant.EPOCH;

  private record Recheck(StreamPosition position, SourceCheck.Outcome outcome) {}

  /** The endpoints whose last request has succeeded. Only these count towards a quorum. */
  private List<Current> current = List.of();

  private volatile boolean isAdvancing;

  private static final class Member {
    final ChainView view;
    final String id;
    final InboxTrack track;
    final SourceQuorum source;
    Instant lastHealthy;
    String problem = "no response yet";
    boolean hasResult;

    Member(ChainView view, String id, InboxTrack track, SourceQuorum source, Instant lastHealthy) {
      this.view = view;
      this.id = id;
      this.track = track;
      this.source = source;
      this.lastHealthy = lastHealthy;
    }
  }

  private record Current(Member member, InboxTrack track, ChainView.Observation seen) {
    /**
     * Returns whether this endpoint shows that the Inbox still trusts the validator set that signed
     * a proven forgery, or a later set that those signers chose.
     */
    boolean showsSignersOf(Proof proof) {
      return seen.trust().hasSameHistory(proof.trust())
          && (seen.block() >= proof.block() || seen.time().isAfter(proof.provenAt()));
    }

    Optional<Sighting> refuted() {
      return track.unverified().stream()
          .filter(sighting -> member.source.outcome(sighting).isProof())
          .findFirst();
    }
  }

  /**
   * Restores each endpoint's saved {@link InboxTrack}, if the endpoint still has the same name and
   * the same index in the list of endpoints.
   */
  InboxQuorum(WatchContext context, WatchedStream watched, Map<String, InboxTrack.Saved> saved) {
    this.context = context;
    this.stream = watched.id();
    for (ChainView view : watched.destination()) {
      String id = "RPC " + (members.size() + 1) + " (" + view.name() + ")";
      boolean wasFailing =
          context.findAlert(AlertKind.ENDPOINT, stream.destination(), id).isPresent();
      members.add(
          new Member(
              view,
              id,
              new InboxTrack(saved.getOrDefault(id, InboxTrack.Saved.NONE)),
              new SourceQuorum(context, watched.source()),
              wasFailing ? Instant.EPOCH : context.now()));
    }
    this.poller = new Poller<>(context, members, TIMEOUT);
    this.finality = new Poller<>(context, members, TIMEOUT);
    this.rechecks = new Poller<>(context, watched.source(), SourceQuorum.TIMEOUT);
  }

  Map<String, InboxTrack.Saved> save() {
    return members.stream()
        .collect(Collectors.toMap(member -> member.id, member -> member.track.save()));
  }

  void poll() {
    finality.start(FINALITY_INTERVAL, member -> member.view.finalizedBlock());
    poller.start(Duration.ZERO, member -> member.view.observe());
    Poller.await(List.of(poller));
    List<Current> responding = new ArrayList<>();
    for (var result : poller.results()) {
      Member member = result.endpoint();
      member.problem = result.error();
      result
          .value()
          .ifPresent(seen -> {
            member.track.see(seen, context.now());
            responding.add(new Current(member, member.track, seen));
            member.problem = problem(member, seen);
            if (member.problem.isEmpty()) {
              member.lastHealthy = context.now();
            }
          });
      if (!member.hasResult && !member.problem.isEmpty()) {
        // Log an endpoint's first failure at once, so that a mistyped URL shows before the grace
        // period ends and an alert is raised.
        LOG.warn("{} of {}: {}", member.id, chainLabel(stream.destination()), member.problem);
      }
      member.hasResult = true;
    }
    current = responding;
    isAdvancing =
        count(one -> !context.settings().isStalled(one.seen().time(), context.now()))
            >= context.quorum();
  }

  /** Returns whether a quorum showed a recent block at the last poll. Thread-safe. */
  boolean isAdvancing() {
    return isAdvancing;
  }

  private String problem(Member member, ChainView.Observation seen) {
    if (context.settings().isStalled(seen.time(), context.now())) {
      return "its newest block is " + seen.block() + ", of " + seen.time();
    }
    return finality.results().stream()
        .filter(result -> result.endpoint().equals(member) && result.value().isEmpty())
        .map(result -> "its finalized block cannot be read: " + result.error())
        .findFirst()
        .orElse("");
  }

  boolean hasQuorum() {
    return current.size() >= context.quorum();
  }

  /**
   * Describes what each of the source's RPC endpoints has returned for the first Inbox position
   * that is not yet verified. Returns an empty string if there is no such position.
   */
  String describeResponses() {
    return current.stream()
        .flatMap(one -> one.track().unverified().stream().map(one.member().source::describe))
        .findFirst()
        .orElse("");
  }

  /**
   * Checks the Inbox's unverified entries against the source, at most once an interval. Returns a
   * proof of forgery if a quorum of the destination's endpoints shows stream positions that the
   * source contradicts. These positions need not be equal, because endpoints are rarely at the same
   * block.
   */
  Optional<Proof> verify(Duration interval) {
    current.forEach(one -> one.member().source.ask(one.track().unverified(), interval));
    SourceQuorum.collect(current.stream().map(one -> one.member().source).toList());
    List<Proof.Finding> findings = new ArrayList<>();
    for (Current one : current) {
      SourceQuorum source = one.member().source;
      one.track().apply(source::outcome);
      one.refuted()
          .ifPresent(sighting ->
              findings.add(
                  new Proof.Finding(
                      one.member().view.name(), sighting, source.refutations(sighting))));
    }
    return findings.size() < context.quorum()
        ? Optional.empty()
        : Optional.of(new Proof(context.now(), reached(one -> one.seen().block()), findings));
  }

  /**
   * Returns how many of the verified entries the source's finalized blocks still have. If the
   * source contradicts them, they become unverified, so that {@link #verify} checks them again and
   * finds the proof of forgery.
   *
   * @param isNeeded whether the confirmation of a token route's payout waits for the result
   */
  long recheck(boolean isNeeded) {
    long verified = verified();
    if (verified == 0) {
      return 0;
    }
    StreamPosition position =
        current.stream()
            .map(one -> one.track().verifiedPosition())
            .filter(one -> one.count() == verified)
            .findFirst()
            .orElseThrow();
    if (!position.equals(rechecked)) {
      rechecked = position;
      recheckedSince = context.now();
    }
    Duration margin = context.settings().clockMargin();
    Instant sentBy =
        context.hasPassed(margin, recheckedSince) ? recheckedSince.plus(margin) : Instant.MAX;
    Duration soon = stillSent() < verified ? Duration.ZERO : RECHECK_INTERVAL;
    rechecks.start(
        isNeeded ? soon : context.settings().auditInterval(),
        source -> new Recheck(position, source.check(position, sentBy).outcome()));
    Poller.await(List.of(rechecks));
    List<Recheck> refuted =
        rechecks.values().stream().filter(one -> one.outcome().isProof()).toList();
    if (stillSent() == 0
        && refuted.stream().filter(one -> one.position().equals(position)).count()
            >= context.quorum()) {
      members.forEach(member -> member.track.forgetVerified());
    }
    return refuted.size() >= context.quorum() ? 0 : Math.min(stillSent(), verified);
  }

  private long stillSent() {
    return context
        .reached(
            rechecks.values().stream()
                .filter(one -> one.outcome() == SourceCheck.Outcome.GENUINE)
                .<Long>map(one -> one.position().count()))
        .orElse(0L);
  }

  /**
   * Returns how many times the Inbox's remote validator set was replaced, also by a rewind of the
   * Inbox, according to a quorum of endpoints.
   */
  long replacements() {
    return reached(one -> one.seen().trust().replacements());
  }

  /**
   * Returns whether a quorum of endpoints still shows a proof's forged entries among the Inbox's
   * unverified entries.
   */
  boolean stillShows(Proof proof) {
    return count(one -> one.track().unverified().stream().anyMatch(proof::refutes))
        >= context.quorum();
  }

  /**
   * Returns whether a quorum of endpoints shows that the Inbox's validator set was replaced after a
   * proven forgery. The replacement may have been part of a rewind that undid the forgery.
   */
  boolean mayBeRewound(Proof proof) {
    return count(one -> proof.mayBeRewound(one.seen().trust())) >= context.quorum();
  }

  /** Returns since when a quorum has shown entries that are not verified. */
  Optional<Instant> uncheckedSince() {
    return inDoubt()
        .flatMap(one -> one.track().uncheckedSince().stream())
        .sorted()
        .skip(context.quorum() - 1L)
        .findFirst();
  }

  boolean isPaused() {
    return shows(ChainView.Observation::isPaused);
  }

  /** Returns the time until which a quorum shows that payouts are paused or held. */
  Optional<Instant> pausedUntil() {
    long end = reached(one -> one.seen().pausedUntil().map(Instant::getEpochSecond).orElse(0L));
    return end > 0 && isPaused() ? Optional.of(Instant.ofEpochSecond(end)) : Optional.empty();
  }

  boolean isInboxPaused() {
    return shows(ChainView.Observation::isInboxPaused);
  }

  /**
   * Returns whether a quorum of endpoints shows a state, and no quorum shows the opposite in blocks
   * that are at least as new.
   */
  private boolean shows(Predicate<ChainView.Observation> state) {
    return reached(one -> state.test(one.seen()) ? one.seen().block() : 0)
        > reached(one -> state.test(one.seen()) ? 0 : one.seen().block());
  }

  /**
   * Returns the time of the newest block that a quorum of endpoints has reached, if the remote
   * validator set that the Inbox trusts has expired by then.
   */
  Optional<Instant> expiredBlockTime() {
    return shows(seen -> seen.time().isAfter(seen.trust().trustedUntil()))
        ? Optional.of(Instant.ofEpochSecond(reached(one -> one.seen().time().getEpochSecond())))
        : Optional.empty();
  }

  /**
   * Returns whether a quorum shows an unexpired validator set, without counting stale endpoints.
   */
  boolean hasUnexpiredSet() {
    return count(one -> !isStale(one) && one.seen().trust().trustedUntil().isAfter(context.now()))
        >= context.quorum();
  }

  /**
   * Returns whether a quorum of endpoints shows accepted entries that the source contradicts. Stale
   * endpoints do not count.
   */
  boolean isRefuted() {
    return inDoubt().filter(one -> one.refuted().isPresent()).count() >= context.quorum();
  }

  /**
   * Returns the endpoints that show unverified entries and are not stale. Only these count towards
   * the quorum for a pause.
   */
  private Stream<Current> inDoubt() {
    return current.stream().filter(one -> !one.track().unverified().isEmpty() && !isStale(one));
  }

  /**
   * Returns whether an RPC endpoint shows outdated state. That is so if it is still syncing, or if
   * it has stalled while a quorum of endpoints shows newer blocks, with at least as many entries
   * verified as genuine.
   */
  private boolean isStale(Current one) {
    Duration ageMax = context.settings().headAgeMax();
    ChainView.Observation seen = one.seen();
    if (ageMax.isZero()) {
      return false;
    }
    long ahead =
        count(other ->
            other.seen().block() > seen.block()
                && other.track().verified() >= seen.accepted().count());
    return context.hasPassed(REPLAY_AGE, seen.time())
        || (ahead >= context.quorum() && context.hasPassed(ageMax, seen.time()));
  }

  long accepted() {
    return reached(one -> one.seen().accepted().count());
  }

  long verified() {
    return reached(one -> one.track().verified());
  }

  /** Returns the destination's time, or the watcher's if that is later, as on an idle chain. */
  Instant time() {
    return Instant.ofEpochSecond(
        Math.max(
            context.now().getEpochSecond(), reached(one -> one.seen().time().getEpochSecond())));
  }

  /** Returns the endpoints that show unverified entries. */
  Witnesses witnessesOfUnverified() {
    return witnesses(inDoubt());
  }

  /**
   * Returns the endpoints that show entries that the source contradicts. If these are fewer than a
   * quorum, it adds the endpoints on which the Inbox still trusts the signers of one of the proven
   * forgeries.
   */
  Witnesses witnessesOf(List<Proof> proofs) {
    List<Proof> stored = isRefuted() ? List.of() : proofs;
    return witnesses(
        current.stream()
            .filter(one -> !isStale(one))
            .filter(
                one -> one.refuted().isPresent() || stored.stream().anyMatch(one::showsSignersOf)));
  }

  private Witnesses witnesses(Stream<Current> endpoints) {
    return new Witnesses(
        endpoints.collect(Collectors.toMap(one -> members.indexOf(one.member()), Current::seen)),
        context.quorum());
  }

  /**
   * Returns the highest value that at least a quorum of endpoints reaches or exceeds, or zero if
   * fewer endpoints respond.
   */
  private long reached(Function<Current, Long> value) {
    return context.reached(current.stream().map(value)).orElse(0L);
  }

  private long count(Predicate<Current> test) {
    return current.stream().filter(test).count();
  }

  /**
   * Returns alerts for the endpoints that fail, stall or disagree, and for the lack of a quorum.
   */
  List<Alert> alerts() {
    Duration grace = context.settings().grace();
    String chain = chainLabel(stream.destination());
    List<Alert> alerts = new ArrayList<>();
    for (Member member : members) {
      boolean isAlone =
          hasQuorum()
              && uncheckedSince().isEmpty()
              && member
                  .track
                  .uncheckedSince()
                  .filter(since -> context.hasPassed(grace, since))
                  .isPresent();
      boolean isFailing = !member.problem.isEmpty() && context.hasPassed(grace, member.lastHealthy);
      if (isFailing || isAlone) {
        String problem =
            isFailing ? member.problem : "it shows unverified entries that no quorum shows";
        alerts.add(
            new Alert(
                AlertKind.ENDPOINT,
                stream.destination().toString(),
                member.id,
                member.id + " of " + chain + ": " + problem,
                "repair or replace it; for a chain without empty blocks, set --head-age-max 0"));
      }
    }
    int usable = members.size() - alerts.size();
    if (usable < context.quorum()) {
      alerts.add(
          Alert.at(
              AlertKind.NO_QUORUM,
              stream.destination(),
              "a forgery on "
                  + chain
                  + " could go unnoticed: "
                  + usable
                  + " of its endpoints work, and the quorum is "
                  + context.quorum(),
              "see the endpoint alerts"));
    }
    return alerts;
  }
}
