package dev.mallard.chain;

/**
 * Upper bounds on the gas and calldata of a delivery on an EVM chain under Prague's rules. This
 * model decides where bundles are split ([OUT-3]) and what goes into a transaction ([DLV-1]), so
 * its figures never change. As measured by {@code ./mallard gas} with 67 of 100 validators signing,
 * a delivery costs 4,300 gas for each signature, plus less than 75,000 gas for the rest. That
 * figure excludes the gas that the Inbox holds in reserve, and the extra cost of a stream's first
 * receipt.
 */
public final class DeliveryCost {
  /**
   * The maximum calldata size of a delivery's entries. Chain nodes accept transactions of up to 128
   * KiB, and the certificate needs the rest.
   */
  public static final long ENTRIES_BYTES_MAX = 100 * 1024;

  /**
   * The gas that a delivery needs regardless of its entries and signatures. It covers the
   * transaction's base cost, storing and logging the stream's new state, writing a receipt entry
   * (possibly to empty storage slots), and the gas that the Inbox keeps for itself when it calls
   * recipients.
   */
  private static final long BASE = 200_000;

  /**
   * The gas for each validator that a certificate's signer bitmap covers, whether or not it signed.
   * It allows for two bits of calldata at the highest price, and for loading and checking the
   * validator's row in the stored validator set.
   */
  private static final long PER_VALIDATOR = 64;

  /**
   * The gas for verifying one signature: the precompile call and the surrounding code. It was
   * measured at 3,263.
   */
  private static final long PER_SIGNER = 3_500;

  /** The size of a signature in a certificate. */
  public static final int SIGNATURE_BYTES = 64;

  /**
   * The gas for a signature's calldata, assuming only non-zero bytes at the highest price
   * (EIP-7623).
   */
  private static final long SIGNATURE_CALL_DATA = SIGNATURE_BYTES * 40;

  /** The gas for an entry's bookkeeping, and for its calldata other than the payload. */
  public static final long PER_ENTRY = 86_000;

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
   * address, and confirming the update to the source chain.
   */
  private static final long TABLE_GAS = 100_000;

  /**
   * The gas for each 32-byte row (one validator) of a validator set update: storing the row as
   * contract code at 200 gas per byte, and checking it.
   */
  private static final long PER_TABLE_ROW = 7_000;

  /**
   * A call that must receive {@code g} gas is budgeted {@code g / CALL_RESERVE_DIVISOR} extra,
   * because a caller can forward only 63/64 of its gas (EIP-150). Dividing by 62 instead of 63
   * leaves a margin.
   */
  private static final long CALL_RESERVE_DIVISOR = 62;

  /**
   * The calldata size of an entry without its payload: an offset, eight fields, the payload's
   * length and padding.
   */
  public static final long ENTRY_BYTES = 11 * 32;

  // The next three limits mirror the Outbox contract's constants of the same names.
  private static final int PAYLOAD_BYTES_MAX = 8_192;
  private static final int SYSTEM_PAYLOAD_BYTES_MAX = 16_384;
  private static final long GAS_LIMIT_MAX = 2_000_000;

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
   * Returns an upper bound on the gas for delivering one entry. This function is part of the
   * protocol, because it determines where bundles are split.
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

  /** Returns the gas of the most expensive message, response or receipt that an Outbox writes. */
  public static long messageGasMax() {
    return Math.max(
        callGas(PAYLOAD_BYTES_MAX, GAS_LIMIT_MAX), callGas(SYSTEM_PAYLOAD_BYTES_MAX, RECEIPT_GAS));
  }

  /** Returns the gas of an update to a set of this many validators. */
  public static long updateGas(int validators) {
    int bytes = updateBytes(validators);
    return tableGas(bytes, bytes / TableUpdate.ROW_BYTES);
  }

  /** Returns the payload size of an update to a set of this many validators. */
  public static int updateBytes(int validators) {
    return TableUpdate.HEADER_BYTES + validators * TableUpdate.ROW_BYTES;
  }

  /** Returns the size of the longest payload that an Outbox can write. */
  public static long payloadBytesMax(int validatorsMax) {
    return Math.max(SYSTEM_PAYLOAD_BYTES_MAX, updateBytes(validatorsMax));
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
