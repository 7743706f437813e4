package dev.mallard.testnet.campaign.chain;

import dev.mallard.stake.Hash32;
import java.util.Collections;
import java.util.List;

/**
 * The contracts and accounts after a block.
 *
 * @param unpaid messages whose fees the Outbox still holds
 * @param nonces of each validator's account
 */
public record ModelState(long sent, Hash32 sentAcc, long unpaid, Inbox inbox, List<Long> nonces) {

  /** Where the incoming stream stands. */
  public record Inbox(long count, long sequence, Hash32 acc) {}

  /** The state before any message. Each validator has sent one transaction, its heartbeat. */
  public static ModelState empty(int validators) {
    return new ModelState(
        0, Hash32.ZERO, 0, new Inbox(0, 0, Hash32.ZERO), Collections.nCopies(validators, 1L));
  }
}
