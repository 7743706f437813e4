package dev.mallard.testnet.campaign.chain;

import dev.mallard.stake.Hash32;
import java.util.Collections;
import java.util.List;

/**
 * The state of the contracts and accounts after a block.
 *
 * @param unpaid the number of messages whose fees the Outbox still holds
 * @param nonces the next nonce of each validator's account
 */
public record ModelState(long sent, Hash32 sentAcc, long unpaid, Inbox inbox, List<Long> nonces) {

  /**
   * The Inbox's position in the incoming stream: the number of executed entries, the sequence
   * number of the last delivered bundle, and the accumulator.
   */
  public record Inbox(long count, long sequence, Hash32 acc) {}

  /**
   * Returns the state before any message. Each validator has sent one transaction, its heartbeat.
   */
  public static ModelState empty(int validators) {
    return new ModelState(
        0, Hash32.ZERO, 0, new Inbox(0, 0, Hash32.ZERO), Collections.nCopies(validators, 1L));
  }
}
