package dev.mallard.chain;

/**
 * Upper bounds on the gas and calldata of a delivery on an EVM chain. This one model decides where
 * bundles are split ([OUT-3]), what goes into a transaction, and the transaction's gas limit
 * ([DLV-1]). As measured by {@code ./mallard gas}, with 67 of 100 validators signing, each
 * signature costs 4.3k gas and everything else less than 75k, not counting the Inbox's gas reserve
 * and a first receipt.
 */
public final class DeliveryCost {
  /**
   * The maximum calldata size of a delivery's entries. Chain nodes accept transactions of up to 128
   * KiB, and the certificate needs the rest.
   */
  public static final long ENTRIES_BYTES_MAX = 100 * 1024;

  /**
   * The fixed gas of a delivery: the transaction, the stream's new state and its event, a receipt
   * entry (in storage slots that may have been zero), and the reserve that the Inbox withholds from
   * calls.
   */
  private static final long BASE = 200_000;

  /**
   * The gas for each validator in the bitmap: two bits of calldata at the highest price, and
   * loading and checking its row of the validator set.
   */
  private static final long PER_VALIDATOR = 64;

  /**
   * The gas for verifying one signature: the precompile call and the surrounding code. It was
   * measured at 3,263.
   */
  private static final long PER_SIGNER = 3_500;

  static final int SIGNATURE_BYTES = 64;

  /**
   * The gas for a signature's calldata, assuming only non-zero bytes at the highest price
   * (EIP-7623).
   */
  private static final long SIGNATURE_CALL_DATA = SIGNATURE_BYTES * 40;

  /** The gas for an entry's bookkeeping, and for its calldata other than the payload. */
  private static final long PER_ENTRY = 86_000;

  /**
   * The gas for one payload byte: a non-zero calldata byte under EIP-7623, its copy to memory and
   * its hashing.
   */
  private static final long PER_PAYLOAD_BYTE = 48;

  /**
   * The gas that the Inbox gives an application when it notifies it of a failure. It mirrors the
   * Inbox's constant.
   */
  private static final long RECEIPT_GAS = 300_000;

  /**
   * The fixed gas of a validator set update: deploying the contract that holds the set, storing its
   * address, and sending the confirmation.
   */
  private static final long TABLE_GAS = 100_000;

  /**
   * The gas for each row of a validator set update: 32 bytes of code at 200 gas each, and checking
   * the row.
   */
  private static final long PER_TABLE_ROW = 7_000;

  /**
   * The divisor for the extra gas that a call needs, because the caller retains 1/64 of its
   * available gas (EIP-150).
   */
  private static final long CALL_RESERVE_DIVISOR = 62;

  /**
   * The calldata size of an entry without its payload: an offset, eight fields, the payload's
   * length and padding.
   */
  static final long ENTRY_BYTES = 11 * 32;

  // These mirror the Outbox's constants of the same names.
  private static final int PAYLOAD_BYTES_MAX = 8_192;
  private static final int SYSTEM_PAYLOAD_BYTES_MAX = 16_384;
  private static final long GAS_LIMIT_MAX = 2_000_000;

  private static final int TABLE_ROW_BYTES = 32;

  /** The size of a {@link TableUpdate}'s header, rounded up to whole rows. */
  private static final int TABLE_HEAD_ROWS = 2;

  private DeliveryCost() {}

  /**
   * Returns a gas limit that suffices for a delivery whatever its recipients do. Unused gas is not
   * charged.
   */
  public static long gas(Delivery delivery) {
    return certificateGas(
            (long) delivery.signers().size() * Byte.SIZE,
            delivery.signatures().size() / SIGNATURE_BYTES)
        + delivery.entries().stream().mapToLong(DeliveryCost::gas).sum();
  }

  /**
   * Returns the gas of a delivery without its entries.
   *
   * @param validators the number of validators that the certificate's bitmap covers, whether or not
   *     they signed
   * @param signers the number of signatures in the certificate
   */
  public static long certificateGas(long validators, long signers) {
    return BASE + validators * PER_VALIDATOR + signers * (PER_SIGNER + SIGNATURE_CALL_DATA);
  }

  /**
   * Returns the gas of one entry. This function is part of the protocol, because it determines
   * where bundles are split.
   */
  public static long gas(OutboxEntry entry) {
    int payloadBytes = entry.payload().size();
    if (TableUpdate.isIn(entry)) {
      return tableGas(payloadBytes, TableUpdate.rows(entry));
    }
    boolean isSystem = (entry.flags() & OutboxEntry.SYSTEM) != 0;
    return callGas(
        payloadBytes, Math.min(isSystem ? RECEIPT_GAS : entry.gasLimit(), Long.MAX_VALUE / 4));
  }

  /**
   * Returns the gas of the most expensive entry that an Outbox can write: a message, a response or
   * receipt, or a validator set update.
   */
  static long entryGasMax(int validatorsMax) {
    int rows = validatorsMax + TABLE_HEAD_ROWS;
    return Math.max(
        tableGas(rows * TABLE_ROW_BYTES, rows),
        Math.max(
            callGas(PAYLOAD_BYTES_MAX, GAS_LIMIT_MAX),
            callGas(SYSTEM_PAYLOAD_BYTES_MAX, RECEIPT_GAS)));
  }

  /** Returns the size of the longest payload that an Outbox can write. */
  static long payloadBytesMax(int validatorsMax) {
    return Math.max(SYSTEM_PAYLOAD_BYTES_MAX, (validatorsMax + TABLE_HEAD_ROWS) * TABLE_ROW_BYTES);
  }

  private static long tableGas(int payloadBytes, int rows) {
    return PER_ENTRY + PER_PAYLOAD_BYTE * payloadBytes + TABLE_GAS + PER_TABLE_ROW * rows;
  }

  private static long callGas(int payloadBytes, long requestedGas) {
    return PER_ENTRY
        + PER_PAYLOAD_BYTE * payloadBytes
        + requestedGas
        + requestedGas / CALL_RESERVE_DIVISOR
        + 1;
  }

  /** Returns the calldata size of an entry. */
  public static long bytes(OutboxEntry entry) {
    return ENTRY_BYTES + entry.payload().size();
  }
}
