package dev.mallard.operations.family.model.trust;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.stake.RsmId;
import java.time.Instant;
import java.util.Optional;

/**
 * One Outbox's record of the announced replacements of validator sets on one connection.
 *
 * @param readyAt the time from which this chain's administrator may replace the remote set; empty
 *     if it has announced no replacement
 * @param lapsesAt the last time at which the replacement is allowed; empty if the contracts set no
 *     limit
 * @param isLapsed whether that time has passed
 * @param isOnlyRemote whether the remote chain has reported an announcement, and this chain has
 *     none
 */
public record ReplacementNotice(
    Optional<Instant> readyAt, Optional<Instant> lapsesAt, boolean isLapsed, boolean isOnlyRemote) {
  /**
   * Returns the state of a chain whose own administrator has announced no replacement of a
   * validator set. {@code isAnnouncedThere} says whether the remote chain has reported an
   * announcement.
   */
  public static ReplacementNotice none(boolean isAnnouncedThere) {
    return new ReplacementNotice(
        Optional.empty(), Optional.empty(), /* isLapsed= */ false, isAnnouncedThere);
  }

  /** Returns an announcement as it stands at the time {@code now}. */
  public static ReplacementNotice announced(
      Instant readyAt, Optional<Instant> lapsesAt, Instant now) {
    return new ReplacementNotice(
        Optional.of(readyAt),
        lapsesAt,
        lapsesAt.filter(now::isAfter).isPresent(),
        /* isOnlyRemote= */ false);
  }

  /** Returns a clause that says when the announcement lapsed. */
  public String describeLapse(RsmId chain, RsmId remote) {
    return ("the announcement on "
            + chainLabel(chain)
            + " to replace the validator set of "
            + chainLabel(remote))
        + (" lapsed at " + lapsesAt.orElseThrow());
  }
}
