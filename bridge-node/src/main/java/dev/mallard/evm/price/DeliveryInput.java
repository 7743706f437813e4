package dev.mallard.evm.price;

import dev.mallard.chain.OutboxEntry;
import java.io.IOException;
import java.math.BigInteger;
import org.apache.tuweni.bytes.Bytes;

/** Reads the messages and their fees from the call data of {@code Inbox.deliver}. */
final class DeliveryInput {
  private static final int SELECTOR_BYTES = 4;
  private static final int WORD = 32;

  /** The contract's {@code ANSWER_BYTES_MAX}: a message that asks for an answer pays for it. */
  private static final int ANSWER_BYTES = 1_024;

  // Offsets in the ABI encoding of the struct Entry.
  private static final int GAS_LIMIT = 3 * WORD;
  private static final int FLAGS = 4 * WORD;
  private static final int FEE = 6 * WORD;
  private static final int PAYLOAD = 7 * WORD;

  private final Bytes arguments;

  private DeliveryInput(Bytes arguments) {
    this.arguments = arguments;
  }

  /**
   * Returns the messages of a call, without the cost of its transaction.
   *
   * @param executed how many entries the Inbox executed; it had accepted the earlier ones before
   * @throws IOException if the data is not the call of such a delivery
   */
  static DeliveryTotals messages(String input, int executed) throws IOException {
    try {
      return new DeliveryInput(Bytes.fromHexString(input).slice(SELECTOR_BYTES)).read(executed);
    } catch (IllegalArgumentException | IndexOutOfBoundsException | ArithmeticException wrong) {
      throw new IOException("the call data of a delivery is malformed", wrong);
    }
  }

  private DeliveryTotals read(int executed) {
    int array = number(WORD);
    int length = number(array);
    if (executed > length) {
      throw new IllegalArgumentException("it has only " + length + " entries");
    }
    DeliveryTotals sum = DeliveryTotals.NONE;
    for (int i = length - executed; i < length; i++) {
      int entry = array + WORD + number(array + WORD + Math.multiplyExact(i, WORD));
      int flags = number(entry + FLAGS);
      if ((flags & OutboxEntry.SYSTEM) == 0) {
        long bytes = number(entry + number(entry + PAYLOAD));
        bytes += (flags & OutboxEntry.ANSWER) == 0 ? 0 : ANSWER_BYTES;
        long gasLimit = word(entry + GAS_LIMIT).longValueExact();
        sum =
            sum.plus(
                new DeliveryTotals(0, 0, BigInteger.ZERO, 1, word(entry + FEE), gasLimit, bytes));
      }
    }
    return sum;
  }

  private int number(int offset) {
    return word(offset).intValueExact();
  }

  private BigInteger word(int offset) {
    return arguments.slice(offset, WORD).toUnsignedBigInteger();
  }
}
