package dev.mallard.bridge.evm.price;

import static dev.mallard.bridge.evm.client.HexWords.WORD;

import dev.mallard.bridge.evm.client.HexWords;
import dev.mallard.bridge.family.model.price.DeliveryTotals;
import dev.mallard.chain.OutboxEntry;
import java.io.IOException;

/** Reads the messages and their fees from the call data of {@code Inbox.deliver}. */
final class DeliveryInput {
  // These are byte offsets in the ABI encoding of the struct Entry.
  private static final int GAS_LIMIT = 3 * WORD;
  private static final int FLAGS = 4 * WORD;
  private static final int FEE = 6 * WORD;
  private static final int PAYLOAD = 7 * WORD;

  private final HexWords arguments;

  private DeliveryInput(HexWords arguments) {
    this.arguments = arguments;
  }

  /**
   * Returns the totals of the messages in a {@code deliver} call. The fields for the transaction's
   * cost are zero.
   *
   * @param executed how many entries at the end of the call the Inbox executed; it had already
   *     accepted the earlier entries
   * @throws IOException if the data is not a well-formed call with that many entries
   */
  static DeliveryTotals messages(String input, int executed) throws IOException {
    try {
      return new DeliveryInput(HexWords.ofCall(input)).read(executed);
    } catch (IllegalArgumentException | IndexOutOfBoundsException | ArithmeticException e) {
      throw new IOException("the call data of a delivery is malformed", e);
    }
  }

  private DeliveryTotals read(int executed) {
    int array = arguments.number(WORD);
    int length = arguments.number(array);
    if (executed > length) {
      throw new IllegalArgumentException("it has only " + length + " entries");
    }
    DeliveryTotals sum = DeliveryTotals.NONE;
    for (int i = length - executed; i < length; i++) {
      int entry = array + WORD + arguments.number(array + WORD + Math.multiplyExact(i, WORD));
      int flags = arguments.number(entry + FLAGS);
      if ((flags & OutboxEntry.SYSTEM) == 0) {
        long bytes = arguments.number(entry + arguments.number(entry + PAYLOAD));
        long gasLimit = arguments.unsigned(entry + GAS_LIMIT).longValueExact();
        sum =
            sum.plus(
                DeliveryTotals.ofEntry(flags, arguments.unsigned(entry + FEE), gasLimit, bytes));
      }
    }
    return sum;
  }
}
