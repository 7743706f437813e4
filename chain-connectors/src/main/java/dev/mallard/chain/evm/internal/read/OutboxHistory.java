package dev.mallard.chain.evm.internal.read;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.evm.internal.rpc.BlockReader;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcResponse;
import dev.mallard.chain.model.StreamPosition;
import java.util.List;
import java.util.Optional;

/**
 * Finds entries on an endpoint that has pruned old blocks or logs ([CATCH-2]). Skipping unavailable
 * blocks cannot lose an entry unnoticed, because entries are numbered, and the reader checks them
 * against the accumulator.
 */
record OutboxHistory(OutboxLogs logs) {
  /**
   * Returns up to {@code blocksMax} blocks in {@code from..to} that hold entries of the index
   * range. Unlike {@link OutboxLogs#locate}, it also works if the endpoint has pruned the logs of
   * blocks before the first of these entries.
   */
  List<OutboxLogs.EntryBlock> locate(long from, long to, OutboxLogs.IndexRange range, int blocksMax)
      throws EndpointFaultException {
    try {
      return logs.locate(from, to, range, blocksMax);
    } catch (EndpointFaultException fault) {
      if (!isRefusal(fault)) {
        throw fault;
      }
      return logs.locate(blockOf(range.first(), from, to), to, range, blocksMax);
    }
  }

  /**
   * Returns a cursor for reading the entries that follow {@code position}, an entry count and
   * accumulator. The next entry is searched for in block {@code from} and later. Fails if the
   * Outbox at the finalized block has fewer entries, or the same number with another accumulator.
   */
  OutboxCursor cursorAfter(StreamPosition position, long from, BlockRef finalized)
      throws EndpointFaultException {
    StreamPosition target = logs.parseState(logs.endpoint().send(logs.stateCall(finalized)));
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
    return cursorBefore(position, blockOf(position.count() + 1, from, finalized.number()));
  }

  /**
   * Searches the cursor's block and up to {@code blocksMax} earlier ones for the log of entry
   * {@code cursor.count() + 1}, in case the cursor has moved past it. Returns a cursor just before
   * the block that holds it, or empty if it is not found.
   */
  Optional<OutboxCursor> rewindToNextEntry(OutboxCursor cursor, int blocksMax)
      throws EndpointFaultException {
    long to = cursor.block().number();
    long number;
    try {
      number = blockOf(cursor.count() + 1, Math.max(1, to - blocksMax), to);
    } catch (EndpointFaultException notFound) {
      return Optional.empty();
    }
    return Optional.of(cursorBefore(new StreamPosition(cursor.count(), cursor.acc()), number));
  }

  /**
   * Returns a cursor that points to the parent of block {@code number}, with the entry count and
   * accumulator of {@code position}.
   */
  private OutboxCursor cursorBefore(StreamPosition position, long number)
      throws EndpointFaultException {
    BlockHead head = BlockReader.head(logs.endpoint().send(RpcCall.block(number)), number);
    return new OutboxCursor(
        new BlockRef(number - 1, head.parentHash()), position.count(), position.acc());
  }

  /**
   * Returns the number of the block that holds an entry's log. The search runs backwards from block
   * {@code to}, so it need not know how far back the endpoint keeps logs. The block range of each
   * query doubles until the endpoint first refuses one, and is halved after each refusal.
   */
  private long blockOf(long index, long from, long to) throws EndpointFaultException {
    OutboxLogs.IndexRange range = new OutboxLogs.IndexRange(index, index);
    String refusal = "";
    long span = OutboxScan.LINKED_BLOCKS_MAX;
    long end = to;
    while (end >= from && span > 0) {
      long start = Math.max(from, end - span + 1);
      try {
        List<OutboxLogs.EntryBlock> found = logs.locate(start, end, range, 1);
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
        "the log of entry " + index + " was not found in any block after " + end + refusal);
  }

  /**
   * Returns whether a fault may mean that the requested logs are pruned. Chain nodes have no
   * standard error for that, so several fault types count. They include {@link
   * EndpointFaultException.LimitExceeded}, which is thrown for any unrecognized error of a log
   * query.
   */
  static boolean isRefusal(EndpointFaultException fault) {
    return fault instanceof EndpointFaultException.Pruned
        || fault instanceof EndpointFaultException.BlockUnknown
        || fault instanceof EndpointFaultException.Refused
        || fault instanceof EndpointFaultException.LimitExceeded;
  }

  /**
   * Returns whether the endpoint served a header. For a pruned header, clients return null or an
   * error.
   */
  static boolean isRetained(RpcResponse header) {
    return header instanceof RpcResponse.Result result && !result.value().isNull();
  }
}
