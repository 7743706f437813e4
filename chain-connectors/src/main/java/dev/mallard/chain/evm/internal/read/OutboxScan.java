package dev.mallard.chain.evm.internal.read;

import static dev.mallard.chain.evm.internal.read.ScanVerifier.countMismatch;
import static dev.mallard.chain.evm.internal.read.ScanVerifier.lastIndex;
import static dev.mallard.chain.evm.internal.read.ScanVerifier.requireAcc;

import dev.mallard.chain.Accumulator;
import dev.mallard.chain.BlockEntries;
import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.OutboxRead;
import dev.mallard.chain.evm.internal.contracts.SentLog;
import dev.mallard.chain.evm.internal.rpc.BlockReader;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.LogReader;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcResponse;
import dev.mallard.chain.model.StreamPosition;
import dev.mallard.stake.Hash32;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A single read of one Outbox stream from one endpoint ([OUT-2]). The endpoint is untrusted, so the
 * scan has four steps.
 *
 * <ol>
 *   <li>It checks that the cursor's block and the finalized head are on the endpoint's chain.
 *   <li>It reads the contract's count at the head, which shows whether there are new entries.
 *   <li>It selects the blocks to read and checks their parent links. These are all new blocks if
 *       there are few, and otherwise the blocks that a log query locates.
 *   <li>It reads their logs by block hash. The entries must extend the accumulator, without a gap,
 *       to the value that the contract reports.
 * </ol>
 *
 * <p>A scan requests at most {@link #ENTRIES_MAX} entries, and one more index to check that they
 * are the last. It may end within a block, so no block is too large to read. Cached blocks that
 * directly follow the cursor are returned whole.
 */
public final class OutboxScan {
  /**
   * With up to this many new blocks, the scan reads every header instead of locating blocks with a
   * log query.
   */
  static final int LINKED_BLOCKS_MAX = 32;

  /**
   * The maximum number of entries that one scan requests ([G-4]), which is 4.5 MB of JSON with the
   * longest payloads. If an endpoint refuses that much, the scan requests fewer.
   */
  public static final int ENTRIES_MAX = 128;

  private static final int ENTRIES_DIVISOR = 4;

  /**
   * A scan stops taking blocks from the cache once the logs that it has taken reach this many bytes
   * ([G-4]).
   */
  private static final int CACHED_BYTES_ENOUGH = 1 << 20;

  private final OutboxLogs logs;
  private final Accumulator accumulator;
  private final OutboxCursor cursor;
  private final BlockHead finalized;
  private final int blocksMax;
  private final Cached cached;

  /**
   * Whether the endpoint has pruned the header of the cursor's block. The block's hash then cannot
   * be checked, and only the accumulator shows that the cursor belongs to the endpoint's chain.
   */
  private boolean isCursorPruned;

  /**
   * Earlier responses, which the scan does not request again. It checks them as it checks new
   * responses.
   *
   * @param state the stream's state at the finalized head, given only if the cursor is at that
   *     head's parent. The scan still requests that head by number before it moves the cursor
   */
  record Cached(Optional<StreamPosition> state, Map<BlockRef, BlockLogs> blocks) {
    static final Cached NONE = new Cached(Optional.empty(), Map.of());
  }

  OutboxScan(
      OutboxLogs logs,
      Accumulator accumulator,
      OutboxCursor cursor,
      BlockHead finalized,
      int blocksMax,
      Cached cached) {
    this.logs = logs;
    this.accumulator = accumulator;
    this.cursor = cursor;
    this.finalized = finalized;
    this.cached = cached;
    this.blocksMax = Math.clamp(blocksMax, 1, LINKED_BLOCKS_MAX);
  }

  /**
   * The blocks whose logs are read next.
   *
   * @param last the index of the last entry that these blocks are expected to yield
   */
  private record Candidates(List<BlockHead> heads, long last) {}

  OutboxRead.Progress run() throws EndpointFaultException {
    boolean hasCachedEntries = cached.state().filter(it -> it.count() > cursor.count()).isPresent();
    StreamPosition target =
        hasCachedEntries ? cached.state().orElseThrow() : checkEndsAndReadState();
    if (target.count() < cursor.count()) {
      throw new EndpointFaultException.Suspect(
          "the Outbox counts " + target.count() + " entries, " + cursor.count() + " were read");
    }
    if (target.count() == cursor.count()) {
      requireAcc(cursor.acc(), target.acc(), finalized.ref());
      return new OutboxRead.Progress(List.of(), atHead(target));
    }
    int entriesMax = ENTRIES_MAX;
    while (true) {
      try {
        return read(target, entriesMax);
      } catch (EndpointFaultException.LimitExceeded e) {
        if (entriesMax == 1) {
          throw e;
        }
        entriesMax = Math.max(1, entriesMax / ENTRIES_DIVISOR);
      }
    }
  }

  private OutboxRead.Progress read(StreamPosition target, int entriesMax)
      throws EndpointFaultException {
    long last = Math.min(target.count(), cursor.count() + entriesMax);
    OutboxLogs.IndexRange range = new OutboxLogs.IndexRange(cursor.count() + 1, last);
    // If the range ends at the entry count that the Outbox reports, request one more index. A log
    // for that index would show that the reported count omits entries of the last block.
    boolean isToEnd = last == target.count();
    OutboxLogs.IndexRange queried =
        isToEnd && entriesMax > 1 ? new OutboxLogs.IndexRange(range.first(), last + 1) : range;
    List<BlockEntries> read;
    try {
      read = readVerified(candidates(range), queried);
    } catch (EndpointFaultException.Pruned e) {
      if (cached.state().isPresent()) {
        var _ = checkEndsAndReadState();
      }
      read =
          readVerified(
              locateCandidates(cursor.block().number() + 1, finalized.ref().number(), range),
              queried);
    }
    if (lastIndex(read.getLast()) > target.count()) {
      throw countMismatch(lastIndex(read.getLast()), target.count());
    }
    if (isToEnd && entriesMax == 1 && hasEntry(read.getLast().block().ref(), last + 1)) {
      throw countMismatch(last + 1, last);
    }
    new ScanVerifier(logs, cursor.block(), finalized.ref(), cached.blocks()).verify(read, target);
    return progress(read, target);
  }

  /**
   * Checks that the cursor's block and the finalized head are on the endpoint's chain, and returns
   * the stream's state at the head.
   */
  private StreamPosition checkEndsAndReadState() throws EndpointFaultException {
    List<RpcResponse> responses =
        logs.endpoint()
            .send(
                List.of(
                    RpcCall.block(cursor.block().number()),
                    RpcCall.block(finalized.ref().number()),
                    logs.stateCall(finalized.ref())));
    isCursorPruned = !OutboxHistory.isRetained(responses.getFirst()) && isPruned(cursor.block());
    if (!isCursorPruned) {
      requireOnChain(cursor.block(), responses.getFirst());
    }
    BlockRef head = BlockReader.head(responses.get(1), finalized.ref().number()).ref();
    if (!head.equals(finalized.ref())) {
      // Report only an inconsistency: HeadReader's next poll determines whether it is a fork.
      throw new EndpointFaultException.Suspect("it has block " + head + ", not " + finalized.ref());
    }
    return logs.parseState(responses.get(2));
  }

  /**
   * Requests a header a second time, and returns whether it is still unavailable. A single refusal
   * may be transient, and treating it as pruning would skip the check that no reorg has replaced
   * the block.
   */
  private boolean isPruned(BlockRef block) throws EndpointFaultException {
    return !OutboxHistory.isRetained(logs.endpoint().send(RpcCall.block(block.number())));
  }

  private void requireOnChain(BlockRef expected, RpcResponse response)
      throws EndpointFaultException {
    BlockRef found = BlockReader.head(response, expected.number()).ref();
    if (!found.equals(expected)) {
      throw FinalityCheck.classifyMismatch(logs.endpoint(), expected, found);
    }
  }

  private Candidates candidates(OutboxLogs.IndexRange range) throws EndpointFaultException {
    long from = cursor.block().number() + 1;
    long to = finalized.ref().number();
    if (from > to) {
      throw countMismatch(cursor.count(), range.last());
    }
    if (isCursorPruned || to - from >= LINKED_BLOCKS_MAX) {
      return locateCandidates(from, to, range);
    }
    boolean areEndsChecked = cached.state().isEmpty();
    List<BlockHead> heads =
        from == to && areEndsChecked
            ? List.of(finalized)
            : BlockReader.linked(logs.endpoint(), from, to);
    BlockReader.checkLink(cursor.block(), heads.getFirst());
    if (!heads.getLast().ref().equals(finalized.ref())) {
      throw new EndpointFaultException.Suspect(
          "block " + to + " is " + heads.getLast().ref() + ", then " + finalized.ref());
    }
    return new Candidates(heads, range.last());
  }

  /**
   * Uses a log query to find the blocks in {@code from..to} that hold entries of the index range,
   * and returns their headers after checking their parent hashes. This replaces reading every
   * header when the cursor is far behind or old blocks are pruned.
   */
  private Candidates locateCandidates(long from, long to, OutboxLogs.IndexRange range)
      throws EndpointFaultException {
    List<OutboxLogs.EntryBlock> index = new OutboxHistory(logs).locate(from, to, range, blocksMax);
    if (index.isEmpty()) {
      throw countMismatch(cursor.count(), range.last());
    }
    List<RpcResponse> headers =
        logs.endpoint()
            .send(
                index.stream()
                    .flatMap(
                        it -> Stream.of(RpcCall.block(it.block() - 1), RpcCall.block(it.block())))
                    .toList());
    List<BlockHead> heads = new ArrayList<>();
    for (int i = 0; i < index.size(); i++) {
      heads.add(linkedHead(index.get(i).block(), headers.subList(2 * i, 2 * i + 2)));
      // This header was fetched by number, and no chain of parent hashes ties it to the finalized
      // head. So the block hash in the log must confirm it.
      if (!heads.getLast().ref().hash().equals(index.get(i).hash())) {
        throw new EndpointFaultException.Suspect(
            "its logs are not from its block " + heads.getLast().ref());
      }
    }

    return new Candidates(heads, index.getLast().lastIndex());
  }

  /**
   * Parses a block's header and checks its parent hash, against the cursor if the cursor's block is
   * the parent, and otherwise against the parent's header. The latter check is skipped if the
   * endpoint has pruned both the parent and the cursor's block. {@code responses} holds the
   * parent's header, then the block's.
   */
  private BlockHead linkedHead(long number, List<RpcResponse> responses)
      throws EndpointFaultException {

    BlockHead head = BlockReader.head(responses.getLast(), number);
    if (number - 1 == cursor.block().number()) {
      BlockReader.checkLink(cursor.block(), head);
    } else if (!isCursorPruned || OutboxHistory.isRetained(responses.getFirst())) {
      BlockReader.checkLink(BlockReader.head(responses.getFirst(), number - 1).ref(), head);
    }
    return head;
  }

  /**
   * Reads the entries of the given blocks that follow the cursor, and verifies them against the
   * accumulator. If entries are missing between two blocks, it returns the blocks before the gap,
   * so that the scan still makes progress.
   */
  private List<BlockEntries> readVerified(Candidates candidates, OutboxLogs.IndexRange range)
      throws EndpointFaultException {
    List<List<SentLog>> sent = cachedPrefix(candidates.heads());
    boolean isCached = sent.stream().anyMatch(inBlock -> !inBlock.isEmpty());
    if (!isCached) {
      sent = sentIn(candidates, range);
    }
    List<BlockEntries> blocks = new ArrayList<>();
    long count = cursor.count();
    Hash32 acc = cursor.acc();
    for (int i = 0; i < sent.size(); i++) {
      List<SentLog> inBlock = sent.get(i);
      if (!inBlock.isEmpty()) {
        if (!blocks.isEmpty() && inBlock.getFirst().entry().index() > count + 1) {
          break;
        }
        BlockHead head = candidates.heads().get(i);
        List<Hash32> accs = extendAccumulator(acc, head, inBlock, count);
        acc = accs.getLast();
        count += inBlock.size();
        blocks.add(
            new BlockEntries(
                head,
                inBlock.stream().map(SentLog::entry).toList(),
                inBlock.stream().map(log -> log.log().transaction()).toList(),
                accs));
      }
    }
    if (blocks.isEmpty() || (!isCached && count > candidates.last())) {
      throw countMismatch(count, candidates.last());
    }
    return blocks;
  }

  /** Returns the unread logs of each block, up to the first block that is not cached. */
  private List<List<SentLog>> cachedPrefix(List<BlockHead> heads) {
    List<List<SentLog>> sent = new ArrayList<>();
    long bytes = 0;
    for (BlockHead head : heads) {
      @Nullable BlockLogs known = cached.blocks().get(head.ref());
      if (known == null || bytes >= CACHED_BYTES_ENOUGH) {
        break;
      }
      sent.add(known.sentIn(new OutboxLogs.IndexRange(cursor.count() + 1, known.outbox().count())));
      bytes += sent.getLast().isEmpty() ? 0 : known.bytes();
    }
    return sent;
  }

  /**
   * Returns the {@code Sent} logs of the index range, as one list for each of the given blocks. If
   * fewer entries arrive than expected, the blocks that returned no logs are queried again, up to
   * {@link LogReader#EMPTY_ATTEMPTS} times in all.
   */
  private List<List<SentLog>> sentIn(Candidates candidates, OutboxLogs.IndexRange range)
      throws EndpointFaultException {
    List<BlockRef> blocks = candidates.heads().stream().map(BlockHead::ref).toList();
    List<List<SentLog>> sent = new ArrayList<>(Collections.nCopies(blocks.size(), List.of()));
    long missing = candidates.last() - cursor.count();
    for (int i = 0; i < blocks.size(); i++) {
      @Nullable BlockLogs known = cached.blocks().get(blocks.get(i));
      if (known != null) {
        sent.set(i, known.sentIn(range));
        missing -= sent.get(i).size();
      }
    }
    for (int attempt = 0; attempt < LogReader.EMPTY_ATTEMPTS && missing > 0; attempt++) {
      List<Integer> empty =
          IntStream.range(0, blocks.size()).filter(i -> sent.get(i).isEmpty()).boxed().toList();
      List<List<SentLog>> served = logs.sentIn(empty.stream().map(blocks::get).toList(), range);
      for (int i = 0; i < empty.size(); i++) {
        sent.set(empty.get(i), served.get(i));
        missing -= served.get(i).size();
      }
    }
    return sent;
  }

  /**
   * Returns {@code before}, followed by the accumulator after each of one block's entries. Fails
   * unless the entries are consecutive and each computed accumulator equals the one in the entry's
   * log.
   */
  private List<Hash32> extendAccumulator(
      Hash32 before, BlockHead head, List<SentLog> sent, long countBefore)
      throws EndpointFaultException {
    List<Hash32> accs = new ArrayList<>(List.of(before));
    long index = countBefore;
    for (SentLog log : sent) {
      index++;
      if (log.entry().index() != index) {
        throw new EndpointFaultException.Suspect(
            "block "
                + head.ref()
                + " has entry "
                + log.entry().index()
                + " where "
                + index
                + " was expected");
      }
      accs.add(accumulator.extend(logs.stream(), accs.getLast(), log.entry()));
      requireAcc(accs.getLast(), log.acc(), head.ref());
    }
    return accs;
  }

  /**
   * Builds the result of the scan. If entries remain to be read, the new cursor points to the
   * parent of the last block that was read, so that the next scan reads any remaining entries of
   * that last block.
   */
  private OutboxRead.Progress progress(List<BlockEntries> read, StreamPosition target)
      throws EndpointFaultException {
    List<BlockEntries> blocks = read.subList(0, Math.min(blocksMax, read.size()));
    long count = lastIndex(blocks.getLast());
    Hash32 acc = blocks.getLast().accs().getLast();
    if (count < target.count()) {
      BlockHead open = blocks.getLast().block();
      BlockRef before = new BlockRef(open.ref().number() - 1, open.parentHash());
      return new OutboxRead.Progress(blocks, new OutboxCursor(before, count, acc));
    }
    return new OutboxRead.Progress(blocks, atHead(target));
  }

  private boolean hasEntry(BlockRef block, long index) throws EndpointFaultException {
    return !logs.sentIn(List.of(block), new OutboxLogs.IndexRange(index, index))
        .getFirst()
        .isEmpty();
  }

  private OutboxCursor atHead(StreamPosition state) {
    return new OutboxCursor(finalized.ref(), state.count(), state.acc());
  }
}
