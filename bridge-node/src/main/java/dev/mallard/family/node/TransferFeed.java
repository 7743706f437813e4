package dev.mallard.family.node;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.TransferDelay;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.store.index.MessageRecord;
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
   * Returns the present state of a payout or refund that was delayed on this chain, or empty if the
   * chain does not show it.
   *
   * @param since the time of the block that delayed it, or an earlier one
   */
  Optional<TransferDelay> delay(MessageRecord message, Instant since) throws IOException;
}
