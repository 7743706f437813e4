package dev.mallard.operations.algorand.validator;

import static dev.mallard.operations.algorand.client.AlgorandAccounts.algo;

import dev.mallard.chain.algorand.internal.contracts.model.Candidate;
import dev.mallard.chain.algorand.internal.contracts.model.RegistryRules;
import dev.mallard.chain.algorand.internal.contracts.model.RegistryState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Explains why an epoch cannot end, by the rules of the application's {@code end_epoch}
 * ([EPOCH-2]). Simulating that call would need a funded account, and would give no amounts or
 * times.
 */
record EpochEnd(RegistryRules rules, RegistryState state, long now) {
  /** How long a validator counts as running after a heartbeat. */
  static final long AWAKE_SECONDS = Duration.ofDays(1).toSeconds();

  private static final long SILENT_SECONDS = Duration.ofDays(30).toSeconds();

  /**
   * An epoch ends before its maximum length only if at least 1/{@code CHANGE_PARTS} of the stake
   * joins or leaves.
   */
  private static final int CHANGE_PARTS = 20;

  /**
   * The stake of the next validator set.
   *
   * @param awake the part with a recent heartbeat
   * @param kept the part that is also in the current set
   * @param silent the stake that is excluded for a long time without a heartbeat
   */
  private record Selection(long total, long awake, long kept, long silent) {}

  /** Returns the time after which a validator with this last heartbeat is excluded. */
  long silentAfter(long awakeAt) {
    return Math.max(awakeAt, state.firstStartedAt()) + SILENT_SECONDS;
  }

  /** Returns why the epoch cannot end now, or empty if it can. */
  Optional<String> obstacle(List<Candidate> candidates) {
    if (state.epoch() == 0) {
      return Optional.of("the first epoch has not begun");
    }
    long earliest = state.startedAt() + rules.epochSecondsMin();
    if (now < earliest && state.slashedStake() * CHANGE_PARTS < state.activeStake()) {
      return Optional.of("it lasts at least until " + Instant.ofEpochSecond(earliest));
    }
    Selection next = select(candidates);
    if (next.total() < state.stakeFloor()) {
      return Optional.of(
          ("the next validator set would have " + algo(next.total()))
              + (", below the stake floor of " + algo(state.stakeFloor())));
    }
    long needed = needed(next.total() + next.silent(), next);
    if (next.awake() < needed) {
      return Optional.of(
          "too few validators have sent a heartbeat in the last day: they have "
              + (algo(next.awake()) + " of stake, and " + algo(needed) + " is needed"));
    }
    long latest = state.startedAt() + rules.epochSecondsMax();
    return now < latest ? earlyObstacle(next, Instant.ofEpochSecond(latest)) : Optional.empty();
  }

  private Optional<String> earlyObstacle(Selection next, Instant latest) {
    long change = state.activeStake() + next.total() - 2 * next.kept();
    if (change * CHANGE_PARTS < state.activeStake()) {
      return Optional.of(
          "less than 5 % of the stake would change, which ends no epoch before " + latest);
    }
    long needed = needed(state.activeStake() - state.slashedStake(), next);
    return next.awake() >= needed
        ? Optional.empty()
        : Optional.of(
            ("stake is leaving, and until " + latest + " the next validator set needs ")
                + (algo(needed) + " of stake with a heartbeat, but has " + algo(next.awake())));
  }

  /**
   * Returns how much stake must have a recent heartbeat for the epoch to end. It must be over half
   * of {@code counted}. It must also be over 2/3 of {@code counted} minus the stake that is
   * excluded for having sent no heartbeat for too long.
   */
  private static long needed(long counted, Selection next) {
    long responsive = counted - next.silent();
    return Math.max(responsive - (responsive - 1) / 3, counted - (counted - 1) / 2);
  }

  private Selection select(List<Candidate> candidates) {
    long awake = 0;
    long offline = 0;
    long silent = 0;
    for (Candidate candidate : candidates) {
      if (now <= candidate.awakeAt() + AWAKE_SECONDS) {
        boolean isEligible = candidate.bondedAt() <= now - rules.epochSecondsMin();
        awake += isEligible ? candidate.stake() : candidate.activeStake();
      } else if (now > silentAfter(candidate.awakeAt())) {
        silent += candidate.activeStake();
      } else {
        offline += candidate.activeStake();
      }
    }
    long kept = candidates.stream().mapToLong(Candidate::activeStake).sum() - silent;
    return new Selection(awake + offline, awake, kept, silent);
  }
}
