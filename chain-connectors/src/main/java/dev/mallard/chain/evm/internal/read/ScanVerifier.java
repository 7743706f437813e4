package dev.mallard.chain.evm.internal.read;

import dev.mallard.chain.BlockEntries;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.model.StreamPosition;
import dev.mallard.stake.Hash32;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Confirms the entries of an {@link OutboxScan} with a second response: the Outbox's state, or
 * another log query ([OUT-5]).
 */
record ScanVerifier(
    OutboxLogs logs, BlockRef cursorBlock, BlockRef finalized, Map<BlockRef, BlockLogs> cached) {
  /**
   * Fails unless the entry count and accumulator after each block that was read match the Outbox's
   * state at that block. The finalized head and blocks whose state is pruned are skipped. If the
   * scan stopped short of {@code target}, the Outbox may have more entries in the last block than
   * were read.
   */
  void verify(List<BlockEntries> read, StreamPosition target) throws EndpointFaultException {
    List<BlockRef> refs =
        read.stream()
            .map(block -> block.block().ref())
            .filter(ref -> !ref.equals(finalized))
            .toList();
    List<Optional<StreamPosition>> states = statesAt(refs);
    Set<Long> covered = new HashSet<>();
    if (lastIndex(read.getLast()) == target.count()) {
      requireAcc(read.getLast().accs().getLast(), target.acc(), finalized);
      if (refs.size() < read.size()) {
        covered.add(target.count());
      }
    }
    for (int i = 0; i < refs.size(); i++) {
      long count = lastIndex(read.get(i));
      boolean isOpen = i == read.size() - 1 && count < target.count();
      if (states.get(i).isPresent()) {
        StreamPosition state = states.get(i).get();
        if (state.count() < count || (state.count() > count && !isOpen)) {
          throw countMismatch(count, state.count());
        }
        if (state.count() == count) {
          requireAcc(read.get(i).accs().getLast(), state.acc(), refs.get(i));
          covered.add(count);
        }
      }
    }
    logs.requireAgain(uncoveredEnds(read, covered));
  }

  /**
   * Returns those first and last entries of blocks that no second response has confirmed yet, so
   * that they can be requested again. A block's first and last entry decide the bundles'
   * boundaries, and their accumulators (running hashes) cover all entries in between.
   *
   * @param covered the indexes of the last entries that the Outbox's state at their own block
   *     confirms
   */
  private Set<OutboxLogs.Located> uncoveredEnds(List<BlockEntries> read, Set<Long> covered) {
    Set<OutboxLogs.Located> ends = new LinkedHashSet<>();
    long previous = cursorBlock.number();
    boolean isPreviousComplete = true;
    for (BlockEntries block : read) {
      BlockRef ref = block.block().ref();
      // A block's first entry needs no second request if the preceding block's end is confirmed, or
      // if the block is cached: LogPrefetcher has then compared that entry with the Outbox's state
      // at the parent block.
      if (!(isPreviousComplete && ref.number() == previous + 1) && !isFirstEntryCached(block)) {
        ends.add(
            new OutboxLogs.Located(ref, block.entries().getFirst().index(), block.accs().get(1)));
      }
      if (!covered.contains(lastIndex(block))) {
        ends.add(new OutboxLogs.Located(ref, lastIndex(block), block.accs().getLast()));
      }
      previous = ref.number();
      isPreviousComplete = covered.contains(lastIndex(block));
    }
    return ends;
  }

  private boolean isFirstEntryCached(BlockEntries block) {
    @Nullable BlockLogs known = cached.get(block.block().ref());
    long first = block.entries().getFirst().index();
    return known != null && !known.sentIn(new OutboxLogs.IndexRange(first, first)).isEmpty();
  }

  private List<Optional<StreamPosition>> statesAt(List<BlockRef> blocks)
      throws EndpointFaultException {
    List<Optional<StreamPosition>> states = new ArrayList<>();
    for (BlockRef block : blocks) {
      @Nullable BlockLogs known = cached.get(block);
      if (known == null) {
        return logs.retainedStates(blocks);
      }
      states.add(Optional.of(known.outbox()));
    }
    return states;
  }

  static long lastIndex(BlockEntries block) {
    return block.entries().getLast().index();
  }

  static void requireAcc(Hash32 computed, Hash32 reported, BlockRef at)
      throws EndpointFaultException {
    if (!computed.equals(reported)) {
      throw new EndpointFaultException.Suspect(
          "the entries up to block " + at + " do not match the Outbox's accumulator");
    }
  }

  static EndpointFaultException countMismatch(long read, long reported) {
    String problem = read > reported ? "there are surplus logs" : "logs are missing";
    return new EndpointFaultException.Suspect(
        problem + ": entries end at " + read + ", but the Outbox reports " + reported);
  }
}
