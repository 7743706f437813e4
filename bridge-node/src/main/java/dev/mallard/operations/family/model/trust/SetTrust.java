package dev.mallard.operations.family.model.trust;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.operations.family.model.guide.OldContracts;
import dev.mallard.stake.RsmId;
import java.time.Instant;
import java.util.Optional;

/**
 * One chain's trust in the validator set of a remote chain.
 *
 * @param trustedUntil when this chain stops accepting that set's certificates; empty if the chains
 *     are not connected
 * @param ownSetExpiredAt the expiry of the newest of this chain's own validator sets that the
 *     remote chain has confirmed. It is present only if that time has passed, and the contracts
 *     refuse deposits for that reason
 */
public record SetTrust(
    RsmId chain,
    RsmId remote,
    Optional<Instant> trustedUntil,
    boolean isExpired,
    Optional<Instant> ownSetExpiredAt,
    ReplacementNotice notice,
    Optional<OldContracts> oldContracts) {
  public boolean isAnnounced() {
    return notice.readyAt().isPresent();
  }

  /** Returns a clause that says when the validator set expired. */
  public String describeExpiry() {
    return ("the validator set of " + chainLabel(remote) + " expired on " + chainLabel(chain))
        + (" at " + trustedUntil.orElseThrow());
  }
}
