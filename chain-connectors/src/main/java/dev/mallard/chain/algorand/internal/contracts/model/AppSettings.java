package dev.mallard.chain.algorand.internal.contracts.model;

import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.stake.RsmId;

/**
 * The parameters of a deployment. Only the guardian can be changed later.
 *
 * @param noticeSeconds how long the administrator must announce the replacement of a remote
 *     validator set
 * @param windowRounds how long an accepted entry has to be executed, after which any account may
 *     settle it as failed
 */
public record AppSettings(
    RsmId chain, Address guardian, long noticeSeconds, long windowRounds, RegistryRules rules) {
  /**
   * Returns the fewest {@link Page}s of storage for pending entries that a stream may have: one for
   * each 25 rounds of {@code windowRounds}, and one more.
   */
  public long pagesMin() {
    return Math.ceilDiv(windowRounds, 25) + 1;
  }
}
