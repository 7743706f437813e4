package dev.mallard.family.node;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.TransferDelay;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.store.index.TransferAccounts;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;

/**
 * Reads what a chain's TokenBridge stores about transfers, which outlasts the chain's blocks. The
 * methods block.
 */
public interface TransferFeed {
  BridgeAddress tokenBridge() throws IOException;

  /**
   * Returns the accounts behind the ticket of a transfer from this chain, or empty if it has no
   * such record.
   */
  Optional<TransferAccounts> accounts(MessageId id, BridgeAddress ticket, Optional<Hash32> sentIn)
      throws IOException;

  /**
   * Returns the present state of an incoming transfer's delayed payout, or empty if the chain does
   * not show it.
   *
   * @param since the time of the block that delayed it
   */
  Optional<TransferDelay> arrival(MessageId id, Instant since) throws IOException;

  /**
   * Returns the state of an outgoing transfer's refund, or empty if it has had none. A paid refund
   * counts as released.
   */
  Optional<TransferDelay> refund(MessageId id, BridgeAddress ticket) throws IOException;
}
