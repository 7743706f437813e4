package dev.mallard.family.claim;

import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.keys.AccountKey;
import java.io.IOException;
import java.util.Optional;

/** A family's operations for claims ([DLV-6]), waiting payouts and retries. */
public interface Claims {
  /**
   * Connects to a chain.
   *
   * @param payer the key that plans use; empty if the caller only lists payouts
   */
  ClaimChain open(ChainDescriptor chain, Optional<AccountKey> payer) throws IOException;

  /**
   * Returns whether a chain numbers its payouts. If not, a payout is named by its transfer's ID.
   */
  boolean numbersPayouts();
}
