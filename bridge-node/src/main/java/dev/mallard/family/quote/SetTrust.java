package dev.mallard.family.quote;

import dev.mallard.guide.OldContracts;
import dev.mallard.stake.RsmId;
import java.time.Instant;
import java.util.Optional;

/**
 * One chain's trust in the validator set of a remote chain.
 *
 * @param expiredAt the end of the trusting period, if that has passed
 * @param ownSetExpiredAt when the last set of this chain that the remote chain has confirmed
 *     expired, if it has and the contracts refuse deposits for that reason
 * @param replaceableAt the time from which an announced replacement is allowed
 * @param lapsedAt when an announcement lapsed unused
 * @param isAnnouncedOnlyThere whether the remote chain has reported an announcement, and this chain
 *     has none
 * @param sharesNotices whether the contracts report announcements, and act on such reports
 */
public record SetTrust(
    RsmId chain,
    RsmId remote,
    Optional<Instant> expiredAt,
    Optional<Instant> ownSetExpiredAt,
    Optional<Instant> replaceableAt,
    Optional<Instant> lapsedAt,
    boolean isAnnouncedOnlyThere,
    boolean sharesNotices,
    Optional<OldContracts> oldContracts) {
  boolean isAnnounced() {
    return replaceableAt.isPresent() || lapsedAt.isPresent();
  }
}
