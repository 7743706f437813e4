package dev.mallard.chain.algorand.internal.transactions;

import org.apache.tuweni.bytes.Bytes32;

/**
 * The network that a transaction is for, and the rounds in which it is valid (both inclusive).
 *
 * @param minFee the fee of one transaction without surcharges, in microALGO
 * @param feePerByte what algod's pool demands of each transaction; zero unless it is congested
 */
public record TransactionParams(
    String genesisId,
    Bytes32 genesisHash,
    long minFee,
    long feePerByte,
    long firstValid,
    long lastValid) {
  /** The largest difference between the last and the first valid round. */
  public static final int LIFETIME_MAX = 1_000;

  /** Returns these parameters with the last valid round {@code rounds} after the first. */
  public TransactionParams validFor(int rounds) {
    return new TransactionParams(
        genesisId, genesisHash, minFee, feePerByte, firstValid, firstValid + rounds);
  }
}
