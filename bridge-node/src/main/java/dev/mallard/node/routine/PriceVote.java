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
 * slightly different prices, so each approves the oldest proposal that is close to the price that
 * it would propose itself.
 */
final class PriceVote {
  /**
   * Two prices count as close if they differ by at most this percentage. A change is proposed only
   * if the current price is not close to the target, and a proposal is approved only if it is close
   * to this validator's own.
   */
  private static final int TOLERANCE_PERCENT = 10;

  /**
   * An existing approval stays while the proposal is within this percentage of this validator's own
   * price. The margin is wider because a revocation can restart the council's delay.
   */
  private static final int KEEP_PERCENT = 20;

  /**
   * A price change of up to this percentage is neither proposed nor approved, because it would use
   * up the one change that is allowed each day.
   */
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
   * The next council transaction. With kind {@code NONE} nothing is sent, and the other fields only
   * describe the current state.
   *
   * @param proposal the number of the proposal concerned, or 0
   * @param price the proposal's price, or else the current one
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
    // This code never approves a price outside the Outbox's allowed range, so such an approval is
    // the operator's. Leave it in place, and approve nothing else meanwhile.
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

  /**
   * Ranks a proposal, best first: 0 if it has a quorum, 1 if it is so close to this validator's own
   * price {@code step} that others with that price would approve it, and 2 otherwise.
   */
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

  /**
   * Returns whether the price is far from the target, but the Outbox's allowed range lets it move
   * only trivially closer.
   */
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
