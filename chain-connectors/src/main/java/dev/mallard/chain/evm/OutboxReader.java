package dev.mallard.chain.evm;

import dev.mallard.chain.Accumulator;
import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.OutboxRead;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Reads streams of the Outbox ([OUT-2]). Whatever does not fit together is read again from another
 * endpoint; only when none gives a sound reading the caller hears of it. A stream that stands still
 * costs nothing while {@link HeadStates} has the contract's word for it. Thread-safe.
 */
final class OutboxReader {
  /**
   * A cursor that lies further behind moves on even if nothing was sent, so that what is sent next
   * is found in one request.
   */
  private static final int STILL_BLOCKS_MAX = 8;

  private final RpcPool pool;
  private final BridgeAddress outbox;
  private final Accumulator accumulator;
  private final HeadStates states;

  /** Where the last sound reading of each stream ended: at a finalized head of this chain. */
  private final Map<StreamId, OutboxCursor> readTo = new ConcurrentHashMap<>();

  /** Where each stream is read from again if what lies before its cursor is in doubt. */
  private final Map<StreamId, StillCursors> still = new ConcurrentHashMap<>();

  OutboxReader(RpcPool pool, BridgeAddress outbox, Accumulator accumulator, HeadStates states) {
    this.pool = pool;
    this.outbox = outbox;
    this.accumulator = accumulator;
    this.states = states;
  }

  /** As ChainConnector.readOutbox. */
  OutboxRead read(StreamId stream, OutboxCursor cursor, BlockHead finalized, int blocksMax)
      throws ChainUnavailableException {
    if (finalized.ref().number() < cursor.block().number()) {
      return new OutboxRead.Suspect(
          "the finalized head " + finalized.ref() + " is behind the cursor " + cursor.block());
    }
    if (cursor.equals(readTo.remove(stream)) && isStill(stream, cursor, finalized.ref())) {
      readTo.put(stream, cursor);
      return new OutboxRead.Progress(List.of(), cursor);
    }
    Optional<OutboxLogs.Tally> told =
        isNext(cursor, finalized) ? told(stream, finalized.ref()) : Optional.empty();
    OutboxRead read = scanned(stream, cursor, finalized, blocksMax, told);
    if (told.isPresent() && !(read instanceof OutboxRead.Progress)) {
      read = scanned(stream, cursor, finalized, blocksMax, Optional.empty());
    }
    OutboxCursor before = stoodStillFrom(stream, cursor);
    return read instanceof OutboxRead.Suspect
            && before.block().number() < cursor.block().number()
            && scanned(stream, before, finalized, blocksMax, Optional.empty())
                instanceof OutboxRead.Progress found
        ? found
        : read;
  }

  /** As ChainConnector.resume. */
  OutboxCursor resume(StreamId stream, BlockRef block, long count, Hash32 acc, BlockHead finalized)
      throws ChainUnavailableException {
    return pool.read(
        "stream " + stream + " after entry " + count,
        endpoint -> {
          RpcAnswer header = endpoint.ask(RpcCall.block(block.number()));
          if (OutboxHistory.isRetained(header)
              && !BlockReader.head(header, block.number()).ref().equals(block)) {
            throw new EndpointFaultException.Suspect("block " + block + " is not on its chain");
          }
          return new OutboxHistory(new OutboxLogs(endpoint, outbox, stream))
              .cursorAfter(new OutboxLogs.Tally(count, acc), block.number(), finalized.ref());
        });
  }

  private OutboxCursor stoodStillFrom(StreamId stream, OutboxCursor cursor) {
    return still
        .merge(stream, StillCursors.at(cursor), (known, now) -> known.onCursor(now.newer()))
        .older();
  }

  private static boolean isNext(OutboxCursor cursor, BlockHead finalized) {
    return finalized.ref().number() == cursor.block().number() + 1
        && finalized.parentHash().equals(cursor.block().hash());
  }

  private OutboxRead scanned(
      StreamId stream,
      OutboxCursor cursor,
      BlockHead finalized,
      int blocksMax,
      Optional<OutboxLogs.Tally> told)
      throws ChainUnavailableException {
    try {
      OutboxRead.Progress progress =
          pool.read(
              "the Outbox of stream " + stream,
              endpoint -> {
                OutboxLogs logs = new OutboxLogs(endpoint, outbox, stream);
                return new OutboxScan(logs, accumulator, cursor, finalized, blocksMax, told).run();
              });
      if (progress.next().block().equals(finalized.ref())) {
        readTo.put(stream, progress.next());
      }
      return progress;
    } catch (ChainUnavailableException e) {
      if (e.getCause() instanceof EndpointFaultException.Forked forked) {
        return forked.fork();
      }
      if (e.getCause() instanceof EndpointFaultException.Suspect) {
        return new OutboxRead.Suspect(String.valueOf(e.getMessage()));
      }
      throw e;
    }
  }

  /**
   * Whether the contract said, at this very block, that nothing was added. The cursor stays where
   * it is: had an endpoint given a stale answer, the next one would still show what it hid. That
   * the cursor's block is still on the chain needs no look, since it was a finalized head and each
   * newer one was checked to come after the one before.
   */
  private boolean isStill(StreamId stream, OutboxCursor cursor, BlockRef finalized) {
    if (finalized.number() - cursor.block().number() > STILL_BLOCKS_MAX) {
      return false;
    }
    return told(stream, finalized)
        .equals(Optional.of(new OutboxLogs.Tally(cursor.count(), cursor.acc())));
  }

  /** What the contract said at a block that was the newest one a little earlier. */
  private Optional<OutboxLogs.Tally> told(StreamId stream, BlockRef at) {
    try {
      Optional<RpcAnswer> answer = states.outbox(stream.destination(), at);
      return answer.isEmpty()
          ? Optional.empty()
          : Optional.of(OutboxLogs.tally(answer.get(), outbox));
    } catch (EndpointFaultException unusable) {
      return Optional.empty();
    }
  }
}
