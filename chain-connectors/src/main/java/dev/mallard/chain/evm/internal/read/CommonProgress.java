package dev.mallard.chain.evm.internal.read;

import dev.mallard.chain.BlockEntries;
import dev.mallard.chain.OutboxRead;
import java.util.Optional;

/**
 * Finds the part on which two endpoints agree, after both have read an Outbox from the same cursor
 * ([OUT-5]).
 */
final class CommonProgress {

  private CommonProgress() {}

  /**
   * Returns the result with fewer entries if the other one confirms it, and otherwise empty. If the
   * shorter result's last block may be incomplete ({@code isLastOpen}), that result must be a
   * prefix of the longer one: the same entries in the same blocks, and therefore the same
   * accumulators. Otherwise the two results must be equal.
   */
  static Optional<OutboxRead.Progress> of(OutboxRead.Progress one, OutboxRead.Progress other) {
    long difference = one.next().count() - other.next().count();
    boolean isOneShorter = difference < 0 || (difference == 0 && one.isLastOpen());
    OutboxRead.Progress shorter = isOneShorter ? one : other;
    OutboxRead.Progress longer = isOneShorter ? other : one;
    boolean agree = shorter.isLastOpen() ? isPrefix(shorter, longer) : shorter.equals(longer);
    return agree ? Optional.of(shorter) : Optional.empty();
  }

  private static boolean isPrefix(OutboxRead.Progress shorter, OutboxRead.Progress longer) {
    int last = shorter.blocks().size() - 1;
    if (longer.blocks().size() <= last
        || !shorter.blocks().subList(0, last).equals(longer.blocks().subList(0, last))) {
      return false;
    }
    BlockEntries part = shorter.blocks().get(last);
    BlockEntries whole = longer.blocks().get(last);
    int size = part.entries().size();
    return part.block().equals(whole.block())
        && size <= whole.entries().size()
        && part.entries().equals(whole.entries().subList(0, size))
        && part.transactions().equals(whole.transactions().subList(0, size));
  }
}
