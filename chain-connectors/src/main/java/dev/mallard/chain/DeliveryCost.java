package dev.mallard.chain;

/**
 * What a delivery takes of a transaction on an EVM chain, from above: one model for where bundles
 * are cut ([OUT-3]), for what is put into a transaction and for its gas limit ([DLV-1]). Measured
 * by {@code ./mallard gas}: 67 of 100 validators cost 4.3k gas each and all the rest below 75k, of
 * which the reserve and a first receipt are not part.
 */
public final class DeliveryCost {
  /**
   * Call data of the entries: chain nodes take transactions of 128 KiB, and the certificate needs
   * room.
   */
  public static final long ENTRIES_BYTES_MAX = 100 * 1024;

  /**
   * The transaction, the stream's new state, its event, a receipt entry (in slots that may have
   * been zero), what the Inbox holds back from calls.
   */
  private static final long BASE = 200_000;

  /** Two bits of call data at their highest price, a row of the table, a look at it. */
  private static final long PER_VALIDATOR = 64;

  /** A call of the precompile and what stands around it; measured 3,263. */
  private static final long PER_SIGNER = 3_500;

  static final int SIGNATURE_BYTES = 64;

  /** A signature's bytes in call data, none of them zero, at their highest price (EIP-7623). */
  private static final long SIGNATURE_CALL_DATA = SIGNATURE_BYTES * 40;

  /** Bookkeeping, and the call data beside the payload. */
  private static final long PER_ENTRY = 86_000;

  /** Price of a non-zero byte under EIP-7623, its copy to memory and its hash. */
  private static final long PER_PAYLOAD_BYTE = 48;

  /** What the Inbox gives an application that it tells of a failure: its constant. */
  private static final long RECEIPT_GAS = 300_000;

  /**
   * The next stake table: a contract that holds it, its place, and the confirmation that leaves.
   */
  private static final long TABLE_GAS = 100_000;

  /** Code of 32 bytes at 200 gas each, and a look at it. */
  private static final long PER_TABLE_ROW = 7_000;

  /** A call keeps back a 64th of what it has (EIP-150). */
  private static final long CALL_KEEPS_BACK = 62;

  /** Offset, eight fields, the payload's length and padding. */
  static final long ENTRY_BYTES = 11 * 32;

  // The Outbox's constants of the same names.
  private static final int PAYLOAD_BYTES_MAX = 8_192;
  private static final int SYSTEM_PAYLOAD_BYTES_MAX = 16_384;
  private static final long GAS_LIMIT_MAX = 2_000_000;

  private static final int TABLE_ROW_BYTES = 32;

  /** The head of a {@link TableUpdate}, rounded up to whole rows. */
  private static final int TABLE_HEAD_ROWS = 2;

  private DeliveryCost() {}

  /** Gas that is enough whatever the recipients do; what is not used is not paid. */
  public static long gas(Delivery delivery) {
    return certificateGas(
            (long) delivery.signers().size() * Byte.SIZE,
            delivery.signatures().size() / SIGNATURE_BYTES)
        + delivery.entries().stream().mapToLong(DeliveryCost::gas).sum();
  }

  /**
   * Gas of all but the entries.
   *
   * @param validators that the certificate's bitmap reaches, signers or not
   * @param signers whose signatures it carries
   */
  public static long certificateGas(long validators, long signers) {
    return BASE + validators * PER_VALIDATOR + signers * (PER_SIGNER + SIGNATURE_CALL_DATA);
  }

  /** Gas of an entry. Part of the protocol since bundles are cut by it. */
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
   * Gas of the most expensive entry that an Outbox can write: a message, an answer or receipt, or a
   * validator set update.
   */
  static long entryGasMax(int validatorsMax) {
    int rows = validatorsMax + TABLE_HEAD_ROWS;
    return Math.max(
        tableGas(rows * TABLE_ROW_BYTES, rows),
        Math.max(
            callGas(PAYLOAD_BYTES_MAX, GAS_LIMIT_MAX),
            callGas(SYSTEM_PAYLOAD_BYTES_MAX, RECEIPT_GAS)));
  }

  /** The longest payload that an Outbox can write. */
  static long payloadBytesMax(int validatorsMax) {
    return Math.max(SYSTEM_PAYLOAD_BYTES_MAX, (validatorsMax + TABLE_HEAD_ROWS) * TABLE_ROW_BYTES);
  }

  private static long tableGas(int payloadBytes, int rows) {
    return PER_ENTRY + PER_PAYLOAD_BYTE * payloadBytes + TABLE_GAS + PER_TABLE_ROW * rows;
  }

  private static long callGas(int payloadBytes, long asked) {
    return PER_ENTRY + PER_PAYLOAD_BYTE * payloadBytes + asked + asked / CALL_KEEPS_BACK + 1;
  }

  /** Bytes of an entry in call data. */
  public static long bytes(OutboxEntry entry) {
    return ENTRY_BYTES + entry.payload().size();
  }
}
