package dev.mallard.operations.family.model.recover;

import dev.mallard.chain.model.Payout;
import dev.mallard.operations.family.model.recover.RecoveryStep.Actor;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The state of one chain during the recovery from a forgery, as far as it concerns the traffic with
 * the other chain.
 *
 * @param now the timestamp that a block produced now would have
 * @param payouts the TokenBridge's pause
 * @param councilRoles the roles that the chain's council holds
 * @param proposals the council's proposals that have time to execute; approved ones first, and then
 *     the oldest
 */
public record RecoverySide(
    RsmId chain,
    RsmId remote,
    Instant now,
    Switch payouts,
    Switch inbox,
    Set<Actor> councilRoles,
    List<Proposal> proposals) {

  /** The time that an administrator gets for a step, including a council's vote and delay. */
  public static final Duration REACTION_TIME = Duration.ofDays(1);

  /**
   * The guardian's pause of one contract.
   *
   * @param pausedUntil the end of the running pause; empty if none is running
   * @param cooldownEnd when the guardian can pause again, if it cannot now and the chain says when
   */
  public record Switch(
      Optional<Instant> pausedUntil, boolean canPause, Optional<Instant> cooldownEnd) {
    public boolean isPaused() {
      return pausedUntil.isPresent();
    }

    /**
     * Returns whether the pause lasts long enough for the administrator to cancel refunds that
     * arrive now.
     */
    public boolean holdsRefunds(Instant now) {
      return pausedUntil.filter(now.plus(REACTION_TIME)::isBefore).isPresent();
    }
  }

  /**
   * A council proposal that can still execute.
   *
   * @param call the function and its arguments, as in {@link RecoveryStep#call}
   * @param readyAt when it may execute; empty while it lacks approvals
   * @param isReady whether that time has come
   */
  public record Proposal(long id, List<String> call, Optional<Instant> readyAt, boolean isReady) {}

  /**
   * The waiting payouts on one chain that a forgery has caused.
   *
   * @param payouts in the order of their numbers
   * @param genuine the numbers of the same stream's genuine waiting payouts that lie between the
   *     forged ones
   * @param hasRanges whether the chain's contracts can cancel a range of payout numbers in one call
   */
  public record Forged(List<Payout> payouts, Set<BigInteger> genuine, boolean hasRanges) {
    public static final Forged NONE = new Forged(List.of(), Set.of(), /* hasRanges= */ true);

    public boolean isEmpty() {
      return payouts.isEmpty();
    }
  }
}
