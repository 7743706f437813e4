package dev.mallard.operations.evm.price;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.evm.internal.contracts.DeliveredEntry;
import dev.mallard.operations.family.model.price.DeliveryTotals;
import java.io.IOException;

/** Reads the messages and their fees from the call data of {@code Inbox.deliver}. */
final class DeliveryInput {
  private DeliveryInput() {}

  /**
   * Returns the totals of the messages in a {@code deliver} call. The fields for the transaction's
   * cost are zero.
   *
   * @param executed how many entries at the end of the call the Inbox executed; it had already
   *     accepted the earlier entries
   * @throws IOException if the data is not a well-formed call with that many entries
   */
  static DeliveryTotals messages(String input, int executed) throws IOException {
    DeliveryTotals sum = DeliveryTotals.NONE;
    for (DeliveredEntry entry : DeliveredEntry.lastOf(input, executed)) {
      if ((entry.flags() & OutboxEntry.SYSTEM) == 0) {
        sum =
            sum.plus(
                DeliveryTotals.ofEntry(
                    entry.flags(), entry.fee(), entry.gasLimit(), entry.payloadBytes()));
      }
    }
    return sum;
  }
}
