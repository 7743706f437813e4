package dev.mallard.operations.flow.audit;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.model.Payout;
import dev.mallard.chain.model.StreamPosition;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.Snapshot;
import dev.mallard.operations.family.model.stream.StreamEnds;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/**
 * Compares what an Inbox has accepted with the finalized blocks that one RPC of the source serves.
 */
public record SourceCheck(Deployment source, RsmId destination) {
  /** The most entries that one check reads, which bounds its memory. */
  static final int ENTRIES_MAX = 1 << 17;

  /** Reading up to this many unrelated entries costs less than a second search. */
  private static final int GAP_MAX = 512;

  /**
   * How the entries that an Inbox has accepted compare with those that the source has sent up to a
   * finalized block.
   */
  public enum Outcome {
    /** The source has sent exactly these entries. */
    GENUINE,
    /**
     * The source has sent different entries: its running hash after the same number of entries
     * differs.
     */
    CONFLICT,
    /** The source has sent fewer entries, and the block is too new for a lag to explain that. */
    ABSENT,
    /** The source has sent fewer entries, but a later finalized block may have the others. */
    PENDING,
    /** The source has sent as many entries, but the RPC did not return them. */
    UNREADABLE;

    /** Returns whether this outcome proves that the source did not send the entries. */
    public boolean isProof() {
      return this == CONFLICT || this == ABSENT;
    }
  }

  /**
   * An outcome, and the finalized block that shows it.
   *
   * @param sent the source's position at the accepted count for a conflict, or else at that block
   */
  public record Result(Outcome outcome, long block, Instant time, StreamPosition sent) {}

  /**
   * Checks whether the source has sent the entries that an Inbox has accepted. A result that proves
   * a forgery is read a second time, so that no single faulty response can cause it.
   *
   * @param sentBy a time after which every finalized block has the entries, if they are genuine
   * @throws IOException if the RPC fails, or contradicts itself
   */
  public Result check(StreamPosition accepted, Instant sentBy) throws IOException {
    Result first = read(accepted, sentBy);
    if (!first.outcome().isProof()) {
      return first;
    }
    Result second = read(accepted, sentBy);
    if (first.outcome() == Outcome.CONFLICT
        && second.outcome().isProof()
        && !first.sent().equals(second.sent())) {
      throw new IOException("it returned two accumulators for entry " + accepted.count());
    }
    return second;
  }

  private Result read(StreamPosition accepted, Instant sentBy) throws IOException {
    Snapshot finalized = source.pinFinalized(destination);
    StreamPosition sent = finalized.streams().sent();
    Instant time = finalized.time();
    if (sent.count() < accepted.count()) {
      boolean isAbsent = time.isAfter(sentBy) && !mayBeInLaterBlock(accepted);
      return new Result(isAbsent ? Outcome.ABSENT : Outcome.PENDING, finalized.block(), time, sent);
    }
    Optional<StreamPosition> genuine =
        source.history().positionAt(destination, accepted.count(), sent);
    Outcome outcome = Outcome.UNREADABLE;
    if (genuine.equals(Optional.of(accepted))) {
      outcome = Outcome.GENUINE;
    } else if (genuine.isPresent() && leadsTo(genuine.get(), finalized)) {
      outcome = Outcome.CONFLICT;
    }
    return new Result(outcome, finalized.block(), time, genuine.orElse(sent));
  }

  /**
   * Returns whether the accepted entries, which the source's finalized block lacks, may be in its
   * newest block. If they are, they do no harm, and may have seemed missing only because a clock is
   * wrong.
   */
  private boolean mayBeInLaterBlock(StreamPosition accepted) throws IOException {
    StreamPosition newest = source.outbox().stream(destination);
    return newest.count() >= accepted.count()
        && source.history().positionAt(destination, accepted.count(), newest).stream()
            .allMatch(accepted::equals);
  }

  /**
   * Returns whether the later entries lead from a logged position to the Outbox's state in the
   * finalized block. The log alone is not trusted, because it may belong to an abandoned fork.
   */
  private static boolean leadsTo(StreamPosition logged, Snapshot finalized) throws IOException {
    return finalized.streams().sent().count() - logged.count() <= ENTRIES_MAX
        && log(finalized, logged, (_, _) -> {}).compare().isGenuine();
  }

  /**
   * Returns whether the source has sent exactly the entries that an Inbox has accepted, as of the
   * source's newest block. The caller must have read {@code accepted} before this call. A result of
   * false does not prove a forgery, because the RPC may lag.
   *
   * @throws IOException if the RPC fails, is known to lag, or has pruned the entry
   */
  boolean hasSent(StreamPosition accepted) throws IOException {
    StreamEnds newest = source.pin(destination, Snapshot.Scope.STREAMS).streams();
    if (newest.sent().count() < accepted.count()) {
      if (newest.isCatchingUp()) {
        throw new IOException("the node of " + source.label() + " is still catching up");
      }
      return false;
    }
    return accepted.equals(StreamPosition.START)
        || source
            .history()
            .positionAt(destination, accepted.count(), newest.sent())
            .orElseThrow(() ->
                new IOException(
                    "the RPC of " + source.label() + " has pruned entry " + accepted.count()))
            .equals(accepted);
  }

  /** Returns those of the entry hashes that are among the newest entries that the RPC serves. */
  public Set<Hash32> findSent(Set<Hash32> hashes) throws IOException {
    Snapshot finalized = source.pinFinalized(destination);
    Set<Hash32> found = new HashSet<>();
    SentLog log =
        log(
            finalized,
            StreamPosition.START,
            (_, hash) -> {
              if (hashes.contains(hash)) {
                found.add(hash);
              }
            });
    log.readDownTo(finalized.streams().sent().count() - ENTRIES_MAX);
    return found;
  }

  /**
   * Checks whether the source has sent the entries that caused some of a token route's payouts,
   * however old they are. Each payout must name the delivery that carried its entry. The delivery
   * only gives the range of indices to search, so a false one can hide a genuine entry, but cannot
   * make a forged entry look genuine.
   *
   * @param margin how far the source's clock may be ahead of the destination's
   * @throws IOException if the RPC fails for every payout
   */
  public Map<Payout, Outcome> checkCauses(List<Payout> payouts, Duration margin)
      throws IOException {
    Snapshot finalized = source.pinFinalized(destination);
    long sent = finalized.streams().sent().count();
    long newest = source.outbox().stream(destination).count();
    Map<Payout, Outcome> outcomes = new HashMap<>();
    Optional<IOException> failure = Optional.empty();
    for (List<Payout> group : neighbours(payouts)) {
      long first = deliveryOf(group.getFirst()).firstEntry();
      long last = group.stream().mapToLong(one -> deliveryOf(one).lastEntry()).max().orElseThrow();
      Set<Hash32> causes = group.stream().map(Payout::cause).collect(Collectors.toSet());
      try {
        Set<Hash32> found =
            first > sent
                ? Set.of()
                : source
                    .history()
                    .sentAmong(destination, first, Math.min(last, sent), finalized.block(), causes);
        for (Payout payout : group) {
          Payout.Delivery delivery = deliveryOf(payout);
          Outcome outcome = Outcome.PENDING;
          if (found.contains(payout.cause())) {
            outcome = Outcome.GENUINE;
          } else if (delivery.lastEntry() <= sent) {
            outcome = Outcome.CONFLICT;
          } else if (delivery.lastEntry() > newest
              && finalized.time().minus(margin).isAfter(delivery.time())) {
            outcome = Outcome.ABSENT;
          }
          outcomes.put(payout, outcome);
        }
      } catch (IOException unread) {
        failure = Optional.of(unread);
      }
    }
    if (failure.isPresent() && outcomes.isEmpty()) {
      throw failure.get();
    }
    payouts.forEach(payout -> outcomes.putIfAbsent(payout, Outcome.UNREADABLE));
    return outcomes;
  }

  /** Groups the payouts whose entries are close enough for one search, in ascending order. */
  private static List<List<Payout>> neighbours(List<Payout> payouts) {
    List<List<Payout>> groups = new ArrayList<>();
    for (Payout payout :
        payouts.stream()
            .sorted(Comparator.comparingLong(one -> deliveryOf(one).firstEntry()))
            .toList()) {
      if (groups.isEmpty()
          || deliveryOf(payout).firstEntry() - deliveryOf(groups.getLast().getLast()).lastEntry()
              > GAP_MAX) {
        groups.add(new ArrayList<>());
      }
      groups.getLast().add(payout);
    }
    return groups;
  }

  private static Payout.Delivery deliveryOf(Payout payout) {
    return payout.delivery().orElseThrow();
  }

  private static SentLog log(
      Snapshot source, StreamPosition accepted, BiConsumer<OutboxEntry, Hash32> listener) {
    StreamId reverse = source.streams().outgoing().reverse();
    return new SentLog(
        source,
        new StreamEnds(
            reverse, StreamPosition.START, accepted, List.of(), /* isCatchingUp= */ false),
        listener);
  }
}
