package dev.mallard.picsou.internal.deliver;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * One or more receipts that list only executed messages. They credit fees and call no application,
 * so their delivery may wait ([DLV-4]).
 *
 * @param lastIndex the last message that they report
 */
public record SuccessReceipt(long lastIndex, int messages) {
  /** The kind of a receipt, and the place of its outcomes, as in SystemPayload.sol. */
  private static final byte OUTCOMES = 1;

  private static final int OUTCOMES_AT = 25;

  /** Returns empty unless there are entries, and each is such a receipt. */
  public static Optional<SuccessReceipt> in(List<OutboxEntry> entries) {
    if (entries.isEmpty() || !entries.stream().allMatch(SuccessReceipt::isOne)) {
      return Optional.empty();
    }
    Bytes last = entries.getLast().payload();
    return Optional.of(
        new SuccessReceipt(
            last.getLong(1) + last.size() - OUTCOMES_AT - 1,
            entries.stream().mapToInt(entry -> entry.payload().size() - OUTCOMES_AT).sum()));
  }

  /** Returns whether an entry is such a receipt. */
  public static boolean isOne(OutboxEntry entry) {
    Bytes payload = entry.payload();
    return entry.has(OutboxEntry.SYSTEM)
        && payload.size() > OUTCOMES_AT
        && payload.get(0) == OUTCOMES
        && payload
            .slice(OUTCOMES_AT)
            .equals(Bytes.repeat((byte) Outcome.EXECUTED.code(), payload.size() - OUTCOMES_AT));
  }
}
