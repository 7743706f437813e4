package dev.mallard.chain.algorand.internal.transactions;

import dev.mallard.chain.algorand.internal.codec.MsgpackMap;
import dev.mallard.chain.algorand.internal.codec.MsgpackValue;
import java.math.BigDecimal;
import org.apache.tuweni.bytes.Bytes;

/**
 * The fee rule of consensus v42. Usage is counted in millionths of the minimum fee: one million for
 * each transaction, and 100 for each byte beyond the free sizes. A group pays for its total usage,
 * including that of inner transactions, rounded up once.
 */
public final class Fees {
  private static final long TRANSACTION_USAGE = 1_000_000;
  private static final long BYTE_USAGE = 100;
  private static final int FREE_NOTE_BYTES = 1_024;
  private static final int FREE_ARGUMENT_BYTES = 2_048;
  private static final int FREE_PROGRAM_BYTES = 8_192;

  /**
   * The fee of the largest group, in microALGO: 16 transactions, 256 inner ones, and surcharges.
   */
  public static final long GROUP_MAX = 300_000;

  private Fees() {}

  /** Formats an amount without rounding, as in "0.001 ALGO". */
  public static String format(long microAlgos) {
    return BigDecimal.valueOf(microAlgos, 6).stripTrailingZeros().toPlainString() + " ALGO";
  }

  /** Returns the usage of a top-level or inner transaction that has these fields. */
  public static long usage(MsgpackMap transaction) {
    int arguments =
        transaction.get("apaa").list(MsgpackValue::bytes).stream().mapToInt(Bytes::size).sum();
    int programs = transaction.get("apap").bytes().size() + transaction.get("apsu").bytes().size();
    return TRANSACTION_USAGE
        + surcharge(transaction.get("note").bytes().size(), FREE_NOTE_BYTES)
        + surcharge(arguments, FREE_ARGUMENT_BYTES)
        + surcharge(programs, FREE_PROGRAM_BYTES);
  }

  /** Returns the fee for a usage, or {@link Long#MAX_VALUE} if it does not fit. */
  public static long microAlgos(long usage, long minFee) {
    return Math.unsignedMultiplyHigh(usage, minFee) != 0 || usage * minFee < 0
        ? Long.MAX_VALUE
        : Math.ceilDiv(usage * minFee, TRANSACTION_USAGE);
  }

  static long logicSignatureUsage(int programBytes, int groupSize) {
    return surcharge(programBytes, groupSize * LogicSignature.BYTES_PER_TRANSACTION);
  }

  private static long surcharge(int bytes, int freeBytes) {
    return BYTE_USAGE * Math.max(0, bytes - freeBytes);
  }
}
