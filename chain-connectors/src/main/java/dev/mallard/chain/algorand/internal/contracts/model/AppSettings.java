package dev.mallard.chain.algorand.internal.contracts.model;

import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.stake.RsmId;

/**
 * The parameters of a deployment. Only the guardian can be changed later.
 *
 * @param noticeSeconds the notice before a remote validator set is replaced
 * @param windowRounds how long an accepted entry can be executed before it may be given up
 */
public record AppSettings(
    RsmId chain, Address guardian, long noticeSeconds, long windowRounds, RegistryRules rules) {
  /**
   * Returns the fewest pages that a stream may have: one for each 25 rounds of the window, and one
   * more.
   */
  public long pagesMin() {
    return Math.ceilDiv(windowRounds, 25) + 1;
  }
}
