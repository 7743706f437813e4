package dev.mallard.chain.evm;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.OutboxCursor;
import java.util.List;
import java.util.Optional;

/**
 * Finds entries on an endpoint that has pruned old blocks or logs ([CATCH-2]). Skipping a block
 * range hides nothing: entries are numbered, and the reader checks them against the accumulator.
 */
record OutboxHistory(OutboxLogs logs) {
  /** Like {@link OutboxLogs#locate}, but {@code from} may be older than the retained logs. */
  List<OutboxLogs.Located> locate(long from, long to, OutboxLogs.Wanted wanted, int blocksMax)
      throws EndpointFaultException {
    try {
      return logs.locate(from, to, wanted, blocksMax);
    } catch (EndpointFaultException fault) {
      if (!isRefusal(fault)) {
        throw fault;
      }
      return logs.locate(blockOf(wanted.first(), from, to), to, wanted, blocksMax);
    }
  }

  /**
   * Returns a cursor from which reading resumes after a checkpoint's position, which is in block
   * {@code from} or later. Fails if the finalized Outbox contradicts the position.
   */
  OutboxCursor cursorAfter(OutboxLogs.Tally position, long from, BlockRef finalized)
      throws EndpointFaultException {
    OutboxLogs.Tally target = logs.tally(logs.endpoint().ask(logs.tallyCall(finalized)));
    if (target.equals(position)) {
      return new OutboxCursor(finalized, position.count(), position.acc());
    }
    if (target.count() <= position.count()) {
      throw new EndpointFaultException.Suspect(
          "the Outbox has "
              + target.count()
              + " entries and accumulator "
              + target.acc()
              + " at block "
              + finalized
              + ", not "
              + position.count()
              + " and "
              + position.acc());
    }
    return cursorAt(position, blockOf(position.count() + 1, from, finalized.number()));
  }

  /**
   * Searches the cursor's block and up to {@code blocksMax} earlier ones for the next entry's log.
   * Returns a cursor just before the block that holds it, or empty if it is not found.
   */
  Optional<OutboxCursor> cursorBehind(OutboxCursor cursor, int blocksMax)
      throws EndpointFaultException {
    long to = cursor.block().number();
    long number;
    try {
      number = blockOf(cursor.count() + 1, Math.max(1, to - blocksMax), to);
    } catch (EndpointFaultException notFound) {
      return Optional.empty();
    }
    return Optional.of(cursorAt(new OutboxLogs.Tally(cursor.count(), cursor.acc()), number));
  }

  /** Returns a cursor with the given position at the parent of block {@code number}. */
  private OutboxCursor cursorAt(OutboxLogs.Tally position, long number)
      throws EndpointFaultException {
    BlockHead head = BlockReader.head(logs.endpoint().ask(RpcCall.block(number)), number);
    return new OutboxCursor(
        new BlockRef(number - 1, head.parentHash()), position.count(), position.acc());
  }

  /**
   * Returns the number of the block that holds an entry's log. The search runs backwards from the
   * newest block, so the pruning horizon need not be known and may move. The window doubles until
   * the first refusal, and halves with each refusal.
   */
  private long blockOf(long index, long from, long to) throws EndpointFaultException {
    OutboxLogs.Wanted wanted = new OutboxLogs.Wanted(index, index);
    String refusal = "";
    long span = OutboxScan.LINKED_BLOCKS_MAX;
    long end = to;
    while (end >= from && span > 0) {
      long start = Math.max(from, end - span + 1);
      try {
        List<OutboxLogs.Located> found = logs.locate(start, end, wanted, 1);
        if (!found.isEmpty()) {
          return found.getFirst().block();
        }
        end = start - 1;
        span = refusal.isEmpty() ? 2 * span : span;
      } catch (EndpointFaultException fault) {
        if (!isRefusal(fault)) {
          throw fault;
        }
        refusal = "; logs of block " + start + " are refused: " + fault.getMessage();
        span = (end - start + 1) / 2;
      }
    }
    throw new EndpointFaultException(
        "the log of entry " + index + " is in no block after " + end + refusal);
  }

  /**
   * Returns whether a fault may mean that the requested logs are pruned. Clients word that error
   * freely, and an unrecognized refusal of logs arrives as {@link EndpointFaultException.TooMuch}.
   */
  static boolean isRefusal(EndpointFaultException fault) {
    return fault instanceof EndpointFaultException.Pruned
        || fault instanceof EndpointFaultException.BlockUnknown
        || fault instanceof EndpointFaultException.Refused
        || fault instanceof EndpointFaultException.TooMuch;
  }

  /**
   * Returns whether the endpoint served a header. For a pruned header, clients return null or an
   * error.
   */
  static boolean isRetained(RpcAnswer header) {
    return header instanceof RpcAnswer.Result result && !result.value().isNull();
  }
}
