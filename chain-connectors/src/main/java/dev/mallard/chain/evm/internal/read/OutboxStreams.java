package dev.mallard.chain.evm.internal.read;

import dev.mallard.chain.Accumulator;
import dev.mallard.chain.BlockEntries;
import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.OutboxRead;
import dev.mallard.chain.evm.internal.abi.BridgeAbi;
import dev.mallard.chain.evm.internal.contracts.OutboxReader;
import dev.mallard.chain.evm.internal.contracts.View;
import dev.mallard.chain.evm.internal.rpc.BlockReader;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcPool;
import dev.mallard.chain.evm.internal.rpc.RpcResponse;
import dev.mallard.chain.model.StreamPosition;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Reads the Outbox's streams ([OUT-2]). An inconsistent read is repeated at another endpoint, and
 * is reported to the caller only if too few endpoints give a consistent result. While {@link
 * HeadStateCache} has the contract's state, an idle stream costs only an occasional request, to
 * advance its cursor. Thread-safe.
 */
public final class OutboxStreams {

  /**
   * How many blocks an idle stream's cursor may lag behind the finalized head. Beyond that it
   * advances even if nothing was sent, so that few blocks have to be searched when the next entry
   * is sent.
   */
  private static final int IDLE_LAG_BLOCKS_MAX = 8;

  /**
   * How many blocks before the cursor are searched for a skipped entry. The cursor can move past an
   * entry's block if an endpoint reports an outdated entry count.
   */
  private static final int REWIND_BLOCKS_MAX = 16_384;

  private final RpcPool pool;
  private final BridgeAddress outbox;
  private final Accumulator accumulator;
  private final HeadStateCache stateCache;
  private final RecentBlocks recent;
  private final OutboxStateVerifier verifier;

  /**
   * Each stream's cursor, if the stream's last read succeeded and reached the finalized head. The
   * block of such a cursor is known to be on the chain, so a read that finds no new entry need not
   * check it again.
   */
  private final Map<StreamId, OutboxCursor> verifiedCursors = new ConcurrentHashMap<>();

  /**
   * For each stream, the cursor of the last read that stopped before it had all entries that the
   * Outbox reported, so that the last block it read may hold more.
   */
  private final Map<StreamId, OutboxCursor> openCursors = new ConcurrentHashMap<>();

  public OutboxStreams(
      RpcPool pool,
      BridgeAddress outbox,
      Accumulator accumulator,
      HeadStateCache stateCache,
      RecentBlocks recent,
      OutboxStateVerifier verifier) {
    this.pool = pool;
    this.outbox = outbox;
    this.accumulator = accumulator;
    this.stateCache = stateCache;
    this.recent = recent;
    this.verifier = verifier;
  }

  /**
   * Reads a stream from the cursor towards the finalized head, and returns the verified entries of
   * at most {@code blocksMax} blocks.
   */
  public OutboxRead read(StreamId stream, OutboxCursor cursor, BlockHead finalized, int blocksMax)
      throws ChainUnavailableException {
    if (finalized.ref().number() < cursor.block().number()) {
      return new OutboxRead.Suspect(
          "the finalized head " + finalized.ref() + " is behind the cursor " + cursor.block());
    }
    verifier.onRead(stream, cursor, List.of());
    if (cursor.equals(verifiedCursors.remove(stream)) && isIdle(stream, cursor, finalized.ref())) {
      verifiedCursors.put(stream, cursor);
      return new OutboxRead.Progress(List.of(), cursor);
    }
    try {
      OutboxRead.Progress progress =
          pool.confirmedByHash(
              "the Outbox of stream " + stream,
              endpoint -> {
                OutboxLogs logs = new OutboxLogs(endpoint, outbox, stream);
                OutboxRead.Progress first = scan(logs, cursor, finalized, blocksMax);
                // The previous read was told of more entries, but this read finds none. Accepting
                // that would end the last bundle of a block that may be incomplete, so scan once
                // more and let the third response decide.
                boolean isDisputed =
                    first.blocks().isEmpty() && cursor.equals(openCursors.get(stream));
                return isDisputed ? scan(logs, cursor, finalized, blocksMax) : first;
              },
              CommonProgress::of);
      if (progress.next().block().equals(finalized.ref())) {
        verifiedCursors.put(stream, progress.next());
      }
      if (progress.isLastOpen()) {
        openCursors.put(stream, progress.next());
      }
      verifier.onRead(stream, progress.next(), progress.blocks());
      recent.onRead(stream.destination(), progress.next().block());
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

  private OutboxRead.Progress scan(
      OutboxLogs logs, OutboxCursor cursor, BlockHead finalized, int blocksMax)
      throws EndpointFaultException {
    Map<BlockRef, BlockLogs> blocks =
        recent.logsByBlock(logs.endpoint(), logs.stream().destination());
    // A cached Outbox state may be stale, and could make the cursor skip entries. So it is used
    // only if it would move the cursor by a single block.
    Optional<StreamPosition> state =
        pool.quorum() == 1 && isNext(cursor, finalized)
            ? cached(logs.stream(), finalized.ref())
            : Optional.empty();
    if (state.isPresent() || !blocks.isEmpty()) {
      try {
        return new OutboxScan(
                logs,
                accumulator,
                cursor,
                finalized,
                blocksMax,
                new OutboxScan.Cached(state, blocks))
            .run();
      } catch (EndpointFaultException.Suspect suspect) {
        recent.clear();
      }
    }
    try {
      return new OutboxScan(logs, accumulator, cursor, finalized, blocksMax, OutboxScan.Cached.NONE)
          .run();
    } catch (EndpointFaultException.Suspect suspect) {
      // If an endpoint once reported an outdated entry count, possibly before a restart, the
      // cursor may have moved past the block of the next entry. Search for it before the cursor.
      OutboxCursor earlier =
          new OutboxHistory(logs)
              .rewindToNextEntry(cursor, REWIND_BLOCKS_MAX)
              .orElseThrow(() -> suspect);
      return new OutboxScan(
              logs, accumulator, earlier, finalized, blocksMax, OutboxScan.Cached.NONE)
          .run();
    }
  }

  /**
   * Returns a cursor for reading the entries after a checkpoint. The checkpoint's last entry has
   * the index {@code count} and the accumulator {@code acc}, and is in {@code block}, which the
   * endpoints may have pruned.
   */
  public OutboxCursor resume(
      StreamId stream, BlockRef block, long count, Hash32 acc, BlockHead finalized)
      throws ChainUnavailableException {
    return pool.confirmed(
        "stream " + stream + " after entry " + count,
        endpoint -> {
          RpcResponse header = endpoint.send(RpcCall.block(block.number()));
          if (OutboxHistory.isRetained(header)
              && !BlockReader.head(header, block.number()).ref().equals(block)) {
            throw new EndpointFaultException.Suspect("block " + block + " is not on its chain");
          }
          return new OutboxHistory(new OutboxLogs(endpoint, outbox, stream))
              .cursorAfter(new StreamPosition(count, acc), block.number(), finalized.ref());
        });
  }

  /**
   * Returns whether receipts have arrived for all messages of a stream, which is the case when the
   * Outbox holds no fees for it. An endpoint whose Outbox lacks an entry that this node has read is
   * rejected as stale, because it would not show that entry's fee.
   */
  public boolean isAllReported(StreamId stream) throws ChainUnavailableException {
    long count = verifier.count(stream);
    OutboxReader reader = new OutboxReader(outbox);
    BigInteger destination = BridgeAbi.id(stream.destination());
    View<BigInteger> fees = reader.feesHeld(destination);
    List<RpcCall> calls = List.of(reader.stream(destination).at("latest"), fees.at("latest"));
    return pool.read(
        "the fees held for pending messages",
        endpoint -> {
          List<RpcResponse> responses = endpoint.send(calls);
          if (OutboxLogs.parseState(responses.getFirst(), outbox).count() < count) {
            throw new EndpointFaultException.Behind("stale: its Outbox lacks entry " + count);
          }
          return fees.in(responses.getLast()).signum() == 0;
        });
  }

  /** Makes the next read of each stream check its cursor against the chain. */
  public void forgetCursors() {
    verifiedCursors.clear();
  }

  private static boolean isNext(OutboxCursor cursor, BlockHead finalized) {
    return finalized.ref().number() == cursor.block().number() + 1
        && finalized.parentHash().equals(cursor.block().hash());
  }

  /**
   * Returns whether the read can be skipped: the cached Outbox state at {@code finalized}, or else
   * at a later block, shows no new entry, and the cursor is at most {@link #IDLE_LAG_BLOCKS_MAX}
   * blocks behind. The caller then leaves the cursor in place, so a stale cached state cannot make
   * it skip an entry. The cursor's block needs no reorg check, because it was a finalized head and
   * each later head was checked to descend from it.
   */
  private boolean isIdle(StreamId stream, OutboxCursor cursor, BlockRef finalized) {
    Optional<StreamPosition> state =
        cached(stream, finalized)
            .or(() ->
                stateCache
                    .newestSince(stream.destination(), finalized)
                    .flatMap(block -> cached(stream, block)));
    return finalized.number() - cursor.block().number() <= IDLE_LAG_BLOCKS_MAX
        && state.equals(Optional.of(new StreamPosition(cursor.count(), cursor.acc())));
  }

  /** Returns a stream's cached state at a block, or empty if the cache has no usable response. */
  public Optional<StreamPosition> cached(StreamId stream, BlockRef at) {
    try {
      Optional<RpcResponse> response = stateCache.outbox(stream.destination(), at);
      return response.isEmpty()
          ? Optional.empty()
          : Optional.of(OutboxLogs.parseState(response.get(), outbox));
    } catch (EndpointFaultException unusable) {
      return Optional.empty();
    }
  }

  /**
   * Finds the part on which two endpoints agree, after both have read an Outbox from the same
   * cursor ([OUT-5]).
   */
  static final class CommonProgress {

    private CommonProgress() {}

    /**
     * Returns the result with fewer entries if the other one confirms it, and otherwise empty. If
     * the shorter result's last block may be incomplete ({@code isLastOpen}), that result must be a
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
}
