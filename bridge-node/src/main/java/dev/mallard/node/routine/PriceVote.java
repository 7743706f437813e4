package dev.mallard.node.routine;

import dev.mallard.operations.family.model.price.Price;
import dev.mallard.operations.family.model.price.PriceCouncil.Proposal;
import dev.mallard.operations.family.model.price.PriceRange;
import dev.mallard.operations.family.model.price.PriceTerms;
import java.math.BigInteger;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Chooses a validator's next council transaction for one stream's price. Validators compute
 * slightly different prices, so each backs the oldest proposal that is close to its own next step.
 */
final class PriceVote {
  /** A change is worth a vote, and a proposal an approval, at this difference in percent. */
  private static final int TOLERANCE_PERCENT = 10;

  /** An approval is kept within this difference, because revoking it restarts the delay. */
  private static final int KEEP_PERCENT = 20;

  /** A change of up to this size is not backed, because it would use up the day's one change. */
  private static final int TRIVIAL_PERCENT = 5;

  private PriceVote() {}

  enum Kind {
    NONE,
    PROPOSE,
    APPROVE,
    REVOKE,
    EXECUTE
  }

  /**
   * The next transaction, or with {@code NONE} the state.
   *
   * @param proposal its proposal's number, or 0
   * @param price the proposal's price, or else the present one
   */
  record Action(Kind kind, long proposal, Price price) {
    static Action on(Kind kind, Proposal proposal) {
      return new Action(kind, proposal.id(), proposal.price());
    }
  }

  /**
   * Returns the next action.
   *
   * @param open the stream's open proposals, oldest first
   * @param target empty if the price must not change
   */
  static Action next(PriceTerms terms, List<Proposal> open, Optional<Price> target, Instant now) {
    PriceRange range = terms.bounds().range();
    Price present = terms.price();
    // Only an operator backs a price outside the range. That approval stays, as the key's only one.
    Optional<Proposal> manual =
        open.stream().filter(one -> one.isBacked() && !range.contains(one.price())).findFirst();
    Optional<Price> step =
        target.filter(_ -> manual.isEmpty()).map(wanted -> range.step(present, wanted));
    boolean wantsChange =
        step.isPresent()
            && !isClose(present, target.orElseThrow(), TOLERANCE_PERCENT)
            && !isClose(present, step.get(), TRIVIAL_PERCENT);
    Optional<Proposal> best =
        open.stream()
            .filter(one -> step.isPresent() && (wantsChange || one.isBacked()))
            .filter(one -> isAcceptable(one, terms, step.orElseThrow()))
            .min(Comparator.comparingInt(one -> rank(one, step.orElseThrow())));
    for (Proposal one : open) {
      if (one.isBacked() && range.contains(one.price()) && !best.equals(Optional.of(one))) {
        return Action.on(Kind.REVOKE, one);
      }
    }
    if (best.isEmpty()) {
      return wantsChange
          ? new Action(Kind.PROPOSE, 0, step.orElseThrow())
          : manual.map(one -> Action.on(Kind.NONE, one)).orElse(new Action(Kind.NONE, 0, present));
    }
    if (!best.get().isBacked()) {
      return Action.on(Kind.APPROVE, best.get());
    }
    boolean isReady =
        best.get().readyAt().filter(time -> !time.isAfter(now)).isPresent()
            && !terms.nextChangeAt().isAfter(now);
    return Action.on(isReady ? Kind.EXECUTE : Kind.NONE, best.get());
  }

  /** Prefers a proposal with a quorum, and then one that validators with this step would join. */
  private static int rank(Proposal proposal, Price step) {
    if (proposal.readyAt().isPresent()) {
      return 0;
    }
    return isClose(proposal.price(), step, TOLERANCE_PERCENT) ? 1 : 2;
  }

  private static boolean isAcceptable(Proposal proposal, PriceTerms terms, Price step) {
    Price present = terms.price();
    Price price = proposal.price();
    int direction = step.weiPerGas().compareTo(present.weiPerGas());
    return isClose(price, step, proposal.isBacked() ? KEEP_PERCENT : TOLERANCE_PERCENT)
        && !isClose(present, step, TRIVIAL_PERCENT)
        && !isClose(present, price, TRIVIAL_PERCENT)
        && (price.weiPerGas().compareTo(present.weiPerGas()) == direction
            || isClose(price.weiPerGas(), present.weiPerGas(), TRIVIAL_PERCENT))
        && price.messageGas() >= Price.MESSAGE_GAS_MIN
        && terms.bounds().range().step(present, price).equals(price);
  }

  /** Returns whether the range keeps the price far from a target. */
  static boolean isAtEdge(PriceTerms terms, Price target) {
    Price step = terms.bounds().range().step(terms.price(), target);
    return !isClose(terms.price(), target, TOLERANCE_PERCENT)
        && isClose(terms.price(), step, TRIVIAL_PERCENT);
  }

  private static boolean isClose(Price one, Price reference, int percent) {
    return isClose(one.weiPerGas(), reference.weiPerGas(), percent)
        && isClose(
            BigInteger.valueOf(one.messageGas()),
            BigInteger.valueOf(reference.messageGas()),
            percent);
  }

  private static boolean isClose(BigInteger one, BigInteger reference, int percent) {
    BigInteger difference = one.subtract(reference).abs().multiply(BigInteger.valueOf(100));
    return difference.compareTo(reference.multiply(BigInteger.valueOf(percent))) <= 0;
  }
}
