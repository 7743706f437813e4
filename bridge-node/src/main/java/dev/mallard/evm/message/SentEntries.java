package dev.mallard.evm.message;

import dev.mallard.chain.PayloadHash;
import dev.mallard.family.model.audit.TokenAccounts;
import dev.mallard.stake.Hash32;
import org.apache.tuweni.bytes.Bytes;

/** How the EVM contracts identify refunds among sent entries. */
public final class SentEntries {
  private SentEntries() {}

  /**
   * Returns a transfer's refund ID: a hash of its index and payload, as {@code
   * SystemPayload.refundOf} computes it.
   */
  public static Hash32 refundOf(long index, Bytes payload) {
    return TokenAccounts.refundId(index, PayloadHash.KECCAK.digest(payload));
  }
}
