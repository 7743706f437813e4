package dev.mallard.operations.flow.recover;

import dev.mallard.chain.model.Payout;
import dev.mallard.operations.family.model.recover.RecoverySide;
import dev.mallard.operations.family.model.recover.RecoveryStep;
import dev.mallard.operations.family.model.recover.RecoveryStep.Action;
import dev.mallard.stake.BridgeAddress;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Divides a chain's forged payouts into cancellations that each fit a transaction and spare all
 * genuine payouts.
 */
final class Cancellations {
  /**
   * The most payouts that one call cancels. With {@link #NUMBERS_MAX}, this keeps the call below
   * the lowest supported gas limit.
   */
  static final int PAYOUTS_MAX = 50;

  /**
   * The most payout numbers that one range may span. The contract reads every number in a range,
   * even if its payout no longer waits.
   */
  static final int NUMBERS_MAX = 200;

  private static final String CANCEL = "TokenBridge.cancel";
  private static final String CANCEL_RANGE = "TokenBridge.cancelRange";

  /** Payouts that are due within this time are equally urgent. */
  private static final Duration IMMINENT = Duration.ofHours(1);

  private final RecoverySide side;
  private final NavigableMap<BigInteger, Payout> open = new TreeMap<>();
  private final NavigableSet<BigInteger> boundaries;
  private final Map<BridgeAddress, Double> totals = new HashMap<>();
  private final List<Batch> batches = new ArrayList<>();

  private record Batch(RecoveryStep step, double priority) {}

  private Cancellations(RecoverySide side, RecoverySide.Forged forged) {
    this.side = side;
    this.boundaries = new TreeSet<>(forged.genuine());
    for (Payout payout : forged.payouts()) {
      open.put(payout.key(), payout);
      totals.merge(payout.token(), payout.amount().doubleValue(), Double::sum);
    }
  }

  /** Returns the cancellations, the most valuable and urgent first. */
  static List<RecoveryStep> of(RecoverySide side, RecoverySide.Forged forged) {
    Cancellations all = new Cancellations(side, forged);
    // Cancellations that are already proposed to the validators' council are kept as they are. Each
    // new forged payout changes the best division into ranges. If the division were redone, each
    // validator would propose other ranges, and no proposal would get enough votes.
    side.proposals().forEach(proposal -> all.adopt(proposal.call()));
    while (!all.open.isEmpty()) {
      all.addNext(forged.hasRanges() ? PAYOUTS_MAX : 1);
    }
    return all.batches.stream()
        .sorted(Comparator.comparingDouble(Batch::priority).reversed())
        .map(Batch::step)
        .toList();
  }

  /** Returns the first and the last payout number of a cancellation. */
  private static List<BigInteger> range(List<String> call) {
    String first = call.get(call.getFirst().equals(CANCEL) ? 1 : 2);
    return List.of(new BigInteger(first), new BigInteger(call.getLast()));
  }

  /**
   * Keeps a cancellation that the council has been asked to approve, if it fits a transaction, and
   * its first and last numbers are forged payouts.
   */
  private void adopt(List<String> call) {
    boolean isOwnRange =
        call.getFirst().equals(CANCEL_RANGE) && call.get(1).equals(side.remote().toString());
    if (!isOwnRange && !call.getFirst().equals(CANCEL)) {
      return;
    }
    BigInteger first = range(call).getFirst();
    BigInteger last = range(call).getLast();
    if (open.containsKey(first)
        && open.containsKey(last)
        && first.compareTo(last) <= 0
        && canJoin(first, last)
        && between(first, last).size() <= PAYOUTS_MAX) {
      add(call, first, last);
    }
  }

  private void addNext(int size) {
    BigInteger first = open.firstKey();
    BigInteger last =
        open.keySet().stream()
            .limit(size)
            .takeWhile(number -> canJoin(first, number))
            .toList()
            .getLast();
    add(
        last.equals(first)
            ? List.of(CANCEL, first.toString())
            : List.of(CANCEL_RANGE, side.remote().toString(), first.toString(), last.toString()),
        first,
        last);
  }

  private boolean canJoin(BigInteger first, BigInteger last) {
    return last.subtract(first).compareTo(BigInteger.valueOf(NUMBERS_MAX)) < 0
        && boundaries.subSet(first, last).isEmpty();
  }

  private Collection<Payout> between(BigInteger first, BigInteger last) {
    return open.subMap(first, true, last, true).values();
  }

  private void add(List<String> call, BigInteger first, BigInteger last) {
    Collection<Payout> payouts = between(first, last);
    Optional<Instant> deadline = payouts.stream().map(this::payableAt).min(Instant::compareTo);
    batches.add(
        new Batch(
            RecoveryStep.of(Action.CANCEL, side).calling(call, side).by(deadline),
            payouts.stream().mapToDouble(this::priority).sum()));
    payouts.clear();
    boundaries.add(first);
  }

  /** Returns when a payout can be released, unless the pause is prolonged. */
  private Instant payableAt(Payout payout) {
    Instant ready = payout.readyAt().orElse(side.now());
    return side.payouts().pausedUntil().filter(ready::isBefore).orElse(ready);
  }

  /**
   * Returns a payout's value for each second that is left to cancel it. Tokens have no common unit,
   * so the value is the payout's share of all that is forged of its token.
   */
  private double priority(Payout payout) {
    long left = Duration.between(side.now(), payableAt(payout)).toSeconds();
    double share = payout.amount().doubleValue() / totals.getOrDefault(payout.token(), 1.0);
    return share / Math.max(left, IMMINENT.toSeconds());
  }
}
