package dev.mallard.chain.algorand.internal.transactions;

import java.util.List;
import org.apache.tuweni.bytes.Bytes;

/**
 * A group that is ready to be sent.
 *
 * @param encoded the signed transactions, one after the other
 * @param lastValid the last round that can include the group
 */
public record SignedGroup(List<TransactionId> ids, Bytes encoded, long lastValid) {
  public SignedGroup {
    ids = List.copyOf(ids);
  }
}
