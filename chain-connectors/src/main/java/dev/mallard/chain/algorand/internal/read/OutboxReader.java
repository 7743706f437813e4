package dev.mallard.chain.algorand.internal.read;

import dev.mallard.chain.BlockEntries;
import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.OutboxRead;
import dev.mallard.chain.algorand.internal.contracts.BridgeReader.At;
import dev.mallard.chain.algorand.internal.contracts.model.StreamBox;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Reads outgoing entries from blocks, and checks them against the logged accumulators and the
 * Outbox's state ([OUT-2]). A block that algod has pruned is skipped only if it is shown to hold no
 * unread entry. Thread-safe.
 */
public final class OutboxReader {
  /**
   * The most blocks that one call scans, so that the calling thread also has time to read the
   * Inbox.
   */
  private static final int SCAN_BLOCKS_MAX = 128;

  /** The most blocks that are searched backwards for an entry. Algod keeps about 1,000. */
  private static final int SEARCH_BLOCKS_MAX = 2_048;

  /** After a search has failed, it is not repeated for this many rounds. */
  private static final int SEARCH_PAUSE_ROUNDS = 100;

  private final BridgeState state;
  private final BlockReader blocks;
  private final RoundStates rounds;
  private final SentHistory history;
  private final long deploymentRound;
  private final Map<StreamId, FailedSearch> failedSearches = new ConcurrentHashMap<>();

  private record FailedSearch(long index, long round) {}

  public OutboxReader(
      BridgeState state,
      BlockReader blocks,
      RoundStates rounds,
      SentHistory history,
      long deploymentRound) {
    this.state = state;
    this.blocks = blocks;
    this.rounds = rounds;
    this.history = history;
    this.deploymentRound = deploymentRound;
  }

  /** Returns the cursor at the deployment. Its block hash is zero if that block is pruned. */
  public OutboxCursor start() throws ChainUnavailableException {
    BlockRef block =
        deploymentBlock()
            .map(found -> found.head().ref())
            .orElse(new BlockRef(deploymentRound, Hash32.ZERO));
    return new OutboxCursor(block, 0, Hash32.ZERO);
  }

  /**
   * Returns the deployment's block if it is available. Its hash is optional, so the node starts
   * without it if a quorum cannot confirm the block, as when one archival algod is offline.
   */
  private Optional<BridgeBlock> deploymentBlock() throws ChainUnavailableException {
    try {
      return blocks.find(deploymentRound);
    } catch (ChainUnavailableException unconfirmed) {
      if (state.pool().quorum() == 1) {
        throw unconfirmed;
      }
      return Optional.empty();
    }
  }

  /** Implements {@link ChainConnector#readOutbox}. */
  public OutboxRead read(StreamId stream, OutboxCursor cursor, BlockHead finalized, int blocksMax)
      throws ChainUnavailableException {
    long last = finalized.ref().number();
    if (cursor.block().number() >= last) {
      return cursor.block().number() == last && differs(cursor.block(), finalized.ref())
          ? new OutboxRead.FinalityBroken(cursor.block(), finalized.ref())
          : new OutboxRead.Progress(List.of(), cursor);
    }
    Optional<BridgeBlock> next = blocks.find(cursor.block().number() + 1);
    if (next.isPresent() && differs(cursor.block(), next.get().parent())) {
      return new OutboxRead.FinalityBroken(cursor.block(), next.get().parent());
    }
    At<StreamBox> outbox = outboxAfter(stream, cursor, finalized.ref());
    if (outbox.round() < last || outbox.value().count() < cursor.count()) {
      return new OutboxRead.Suspect(
          "algod's Outbox has "
              + outbox.value().count()
              + " entries at round "
              + outbox.round()
              + ", and this node has read "
              + cursor.count()
              + " on its way to round "
              + last);
    }
    history.onAccumulator(stream, cursor.count(), cursor.acc());
    OutboxCursor from = cursor;
    if (next.isEmpty() && outbox.value().count() > cursor.count()) {
      BlockRef before =
          blockOfNextEntry(stream, cursor.count(), cursor.acc(), outbox.round()).parent();
      from =
          new OutboxCursor(
              before.number() < last ? before : finalized.ref(), cursor.count(), cursor.acc());
    }
    return scan(stream, from, finalized.ref(), outbox, blocksMax);
  }

  /** Implements {@link ChainConnector#resume}. The result is already verified. */
  public OutboxCursor resume(
      StreamId stream, BlockRef block, long count, Hash32 acc, BlockHead finalized)
      throws ChainUnavailableException {
    Optional<BridgeBlock> kept = blocks.find(block.number());
    if (kept.isPresent()) {
      boolean isTrue =
          kept.get().head().ref().equals(block)
              && kept.get().sent(stream.destination()).stream()
                  .anyMatch(sent -> sent.entry().index() == count && sent.acc().equals(acc));
      if (!isTrue) {
        throw contradicted(count);
      }
      return new OutboxCursor(kept.get().parent(), count, acc);
    }
    At<StreamBox> outbox = state.stream(stream.destination());
    if (outbox.value().count() > count) {
      BlockRef before = blockOfNextEntry(stream, count, acc, outbox.round()).parent();
      return new OutboxCursor(
          before.number() < finalized.ref().number() ? before : finalized.ref(), count, acc);
    }
    if (outbox.round() < finalized.ref().number()
        || outbox.value().count() != count
        || !outbox.value().acc().equals(acc)) {
      throw contradicted(count);
    }
    return new OutboxCursor(finalized.ref(), count, acc);
  }

  /**
   * Searches the blocks backwards from {@code fromRound}, and adds the entries from {@code index}
   * on to the {@link SentHistory}. It stops at a pruned block.
   */
  public void recall(StreamId stream, long index, long fromRound) throws ChainUnavailableException {
    var _ = searchBackwards(stream, index, fromRound);
  }

  /**
   * Returns the Outbox's state at the given block or later. It uses the cached state only if that
   * state and the blocks since the cursor both show that nothing new was sent.
   */
  private At<StreamBox> outboxAfter(StreamId stream, OutboxCursor cursor, BlockRef block)
      throws ChainUnavailableException {
    Optional<StreamBox> unchanged =
        rounds
            .cached(stream.destination(), block)
            .map(RoundStates.Connection::stream)
            .filter(box -> box.count() == cursor.count() && box.acc().equals(cursor.acc()));
    return unchanged.isPresent() && blocks.isQuiet(cursor.block().number(), block.number())
        ? new At<>(block.number(), unchanged.get())
        : state.stream(stream.destination());
  }

  private OutboxRead scan(
      StreamId stream, OutboxCursor from, BlockRef finalized, At<StreamBox> read, int blocksMax)
      throws ChainUnavailableException {
    StreamBox outbox = read.value();
    List<BlockEntries> found = new ArrayList<>();
    OutboxCursor at = from;
    long end = Math.min(finalized.number(), from.block().number() + SCAN_BLOCKS_MAX);
    while (at.count() < outbox.count() && at.block().number() < end && found.size() < blocksMax) {
      BridgeBlock block = blocks.get(at.block().number() + 1);
      if (differs(at.block(), block.parent())) {
        return new OutboxRead.Suspect("block " + block.round() + " does not follow " + at.block());
      }
      long count = at.count();
      List<BridgeBlock.Sent> sent =
          block.sent(stream.destination()).stream()
              .filter(each -> each.entry().index() > count)
              .toList();
      List<OutboxEntry> entries = sent.stream().map(BridgeBlock.Sent::entry).toList();
      List<Hash32> accs = new KeccakAccumulator().chain(stream, at.acc(), entries);
      for (int i = 0; i < sent.size(); i++) {
        if (entries.get(i).index() != count + i + 1 || !sent.get(i).acc().equals(accs.get(i + 1))) {
          return new OutboxRead.Suspect(
              "block "
                  + block.round()
                  + " does not continue the stream after entry "
                  + (count + i)
                  + (count == 0 ? ": check chain.deployment-block" : ""));
        }
      }
      if (!sent.isEmpty()) {
        history.onSent(stream, sent);
        found.add(
            new BlockEntries(
                block.head(),
                entries,
                sent.stream().map(BridgeBlock.Sent::transaction).toList(),
                accs));
      }
      at = new OutboxCursor(block.head().ref(), count + sent.size(), accs.getLast());
    }
    if (at.block().number() == finalized.number() && differs(at.block(), finalized)) {
      return new OutboxRead.Suspect("the blocks lead to " + at.block() + ", not to " + finalized);
    }
    if (at.count() < outbox.count() && at.block().number() >= read.round()) {
      return new OutboxRead.Suspect(
          "the blocks lack entry " + (at.count() + 1) + ": check chain.deployment-block");
    }
    if (at.count() < outbox.count()) {
      return new OutboxRead.Progress(found, at);
    }
    // The later blocks hold no entry, because the Outbox has no more.
    return at.count() == outbox.count() && at.acc().equals(outbox.acc())
        ? new OutboxRead.Progress(found, new OutboxCursor(finalized, at.count(), at.acc()))
        : new OutboxRead.Suspect(
            "the entries up to " + at.count() + " do not match the Outbox's accumulator");
  }

  /**
   * Finds the block that holds entry {@code count + 1}, and checks that this entry extends the
   * accumulator {@code acc}.
   */
  private BridgeBlock blockOfNextEntry(StreamId stream, long count, Hash32 acc, long fromRound)
      throws ChainUnavailableException {
    long index = count + 1;
    FailedSearch failed = failedSearches.get(stream);
    if (failed != null
        && failed.index() == index
        && fromRound < failed.round() + SEARCH_PAUSE_ROUNDS) {
      throw pruned(index);
    }
    Optional<BridgeBlock> block = searchBackwards(stream, index, fromRound);
    if (block.isEmpty()) {
      failedSearches.put(stream, new FailedSearch(index, fromRound));
      throw pruned(index);
    }
    boolean isContinued =
        block.get().sent(stream.destination()).stream()
            .anyMatch(sent ->
                sent.entry().index() == index
                    && sent.acc()
                        .equals(new KeccakAccumulator().extend(stream, acc, sent.entry())));
    if (!isContinued) {
      throw contradicted(count);
    }
    return block.get();
  }

  private Optional<BridgeBlock> searchBackwards(StreamId stream, long index, long fromRound)
      throws ChainUnavailableException {
    Optional<BridgeBlock> block = Optional.of(blocks.get(fromRound));
    for (int i = 0; i < SEARCH_BLOCKS_MAX && block.isPresent(); i++) {
      List<BridgeBlock.Sent> sent = block.get().sent(stream.destination());
      history.onSent(stream, sent);
      if (!sent.isEmpty() && sent.getFirst().entry().index() <= index) {
        return block;
      }
      if (block.get().round() <= deploymentRound) {
        break;
      }
      BlockRef parent = block.get().parent();
      block = blocks.find(parent.number());
      if (block.isPresent() && differs(parent, block.get().head().ref())) {
        throw state
            .pool()
            .unavailable("algod's block " + parent.number() + " is not the parent of the next one");
      }
    }
    return Optional.empty();
  }

  private static boolean differs(BlockRef known, BlockRef found) {
    return !known.hash().equals(Hash32.ZERO) && !known.equals(found);
  }

  private ChainUnavailableException pruned(long index) {
    int quorum = state.pool().quorum();
    return state
        .pool()
        .unavailable(
            "algod has pruned the block of entry "
                + index
                + (quorum == 1 ? "" : ": " + AlgodQuorum.tooFew(quorum) + " have it"));
  }

  private ChainUnavailableException contradicted(long count) {
    return state.pool().unavailable("the Outbox had another accumulator after entry " + count);
  }
}
