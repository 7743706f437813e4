package dev.mallard.chain.evm;

import dev.mallard.chain.Accumulator;
import dev.mallard.chain.BlockEntries;
import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.OutboxRead;
import dev.mallard.stake.Hash32;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One reading of one stream from one endpoint ([OUT-2]), in four steps: the cursor's block and the
 * finalized head must be on the endpoint's chain; the contract's count at the head tells whether
 * there is anything to read; the blocks that hold it are found (all of them when they are few, by
 * an index of logs after a long absence) and checked to link; their logs are read by block hash and
 * must extend the accumulator without a gap to what the contract says.
 *
 * <p>A reading has {@link #ENTRIES_MAX} entries at the most, and may end within a block: no block
 * that a chain can make is too large.
 */
final class OutboxScan {
  /** Up to this many blocks are all looked at, header by header. */
  static final int LINKED_BLOCKS_MAX = 32;

  /**
   * Entries of a reading ([G-4]): with the longest payloads 4.5 MB of JSON. An endpoint that finds
   * this too much is asked for fewer.
   */
  static final int ENTRIES_MAX = 128;

  private static final int FEWER = 4;

  private final OutboxLogs logs;
  private final Accumulator accumulator;
  private final OutboxCursor cursor;
  private final BlockHead finalized;
  private final int blocksMax;
  private final Optional<OutboxLogs.Tally> told;

  /** Without the header of its block, only the accumulator ties the cursor to this chain. */
  private boolean isCursorPruned;

  /**
   * A reading that has not begun.
   *
   * @param told what the contract is known to say at the finalized head, if the block before that
   *     is where the cursor stands: then both ends are known, and nothing has to be asked of them
   */
  OutboxScan(
      OutboxLogs logs,
      Accumulator accumulator,
      OutboxCursor cursor,
      BlockHead finalized,
      int blocksMax,
      Optional<OutboxLogs.Tally> told) {
    this.logs = logs;
    this.accumulator = accumulator;
    this.cursor = cursor;
    this.finalized = finalized;
    this.told = told;
    this.blocksMax = Math.clamp(blocksMax, 1, LINKED_BLOCKS_MAX);
  }

  /**
   * Blocks that hold what is read next.
   *
   * @param last index of the entry at which they, or what is wanted of them, must end
   */
  private record Candidates(List<BlockHead> heads, long last) {}

  OutboxRead.Progress run() throws EndpointFaultException {
    OutboxLogs.Tally target = told.isPresent() ? told.get() : anchor();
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
      } catch (EndpointFaultException.TooMuch e) {
        if (entriesMax == 1) {
          throw e;
        }
        entriesMax = Math.max(1, entriesMax / FEWER);
      }
    }
  }

  private OutboxRead.Progress read(OutboxLogs.Tally target, int entriesMax)
      throws EndpointFaultException {
    long last = Math.min(target.count(), cursor.count() + entriesMax);
    OutboxLogs.Wanted wanted = new OutboxLogs.Wanted(cursor.count() + 1, last);
    List<BlockEntries> read;
    try {
      read = verified(candidates(wanted), wanted);
    } catch (EndpointFaultException.Pruned e) {
      read =
          verified(located(cursor.block().number() + 1, finalized.ref().number(), wanted), wanted);
    }
    requireContractAgrees(read, target);
    return progress(read, target);
  }

  /** Both ends on this endpoint's chain, and the contract's tally at the far one. */
  private OutboxLogs.Tally anchor() throws EndpointFaultException {
    List<RpcAnswer> answers =
        logs.endpoint()
            .ask(
                List.of(
                    RpcCall.block(cursor.block().number()),
                    RpcCall.block(finalized.ref().number()),
                    logs.tallyCall(finalized.ref())));
    isCursorPruned = !OutboxHistory.isRetained(answers.getFirst()) && isPruned(cursor.block());
    if (!isCursorPruned) {
      requireOnChain(cursor.block(), answers.getFirst());
    }
    BlockRef head = BlockReader.head(answers.get(1), finalized.ref().number()).ref();
    if (!head.equals(finalized.ref())) { // whether that is a fork is for the next poll to find out
      throw new EndpointFaultException.Suspect("it has block " + head + ", not " + finalized.ref());
    }
    return logs.tally(answers.get(2));
  }

  /** A single refusal may be transient and must not waive the check for a reorg. */
  private boolean isPruned(BlockRef block) throws EndpointFaultException {
    return !OutboxHistory.isRetained(logs.endpoint().ask(RpcCall.block(block.number())));
  }

  private void requireOnChain(BlockRef expected, RpcAnswer answer) throws EndpointFaultException {
    BlockRef found = BlockReader.head(answer, expected.number()).ref();
    if (!found.equals(expected)) {
      throw FinalityCheck.contradiction(logs.endpoint(), expected, found);
    }
  }

  private Candidates candidates(OutboxLogs.Wanted wanted) throws EndpointFaultException {
    long from = cursor.block().number() + 1;
    long to = finalized.ref().number();
    if (from > to) {
      throw missing(cursor.count(), wanted.last());
    }
    if (isCursorPruned || to - from >= LINKED_BLOCKS_MAX) {
      return located(from, to, wanted);
    }
    List<BlockHead> heads =
        from == to ? List.of(finalized) : BlockReader.linked(logs.endpoint(), from, to);
    BlockReader.checkLink(cursor.block(), heads.getFirst());
    if (!heads.getLast().ref().equals(finalized.ref())) {
      throw new EndpointFaultException.Suspect(
          "block " + to + " is " + heads.getLast().ref() + ", then " + finalized.ref());
    }
    return new Candidates(heads, wanted.last());
  }

  /** After a long absence: only blocks that an index names, each linked to its parent. */
  private Candidates located(long from, long to, OutboxLogs.Wanted wanted)
      throws EndpointFaultException {
    List<OutboxLogs.Located> index = new OutboxHistory(logs).locate(from, to, wanted, blocksMax);
    if (index.isEmpty()) {
      throw missing(cursor.count(), wanted.last());
    }
    List<RpcAnswer> headers =
        logs.endpoint()
            .ask(
                index.stream()
                    .flatMap(
                        it -> Stream.of(RpcCall.block(it.block() - 1), RpcCall.block(it.block())))
                    .toList());
    List<BlockHead> heads = new ArrayList<>();
    for (int i = 0; i < index.size(); i++) {
      heads.add(linkedHead(index.get(i).block(), headers.subList(2 * i, 2 * i + 2)));
    }

    return new Candidates(heads, index.getLast().lastIndex());
  }

  /** The oldest retained block has no parent to compare with, unless that is the cursor's. */
  private BlockHead linkedHead(long number, List<RpcAnswer> answers) throws EndpointFaultException {

    BlockHead head = BlockReader.head(answers.getLast(), number);
    if (number - 1 == cursor.block().number()) {
      BlockReader.checkLink(cursor.block(), head);
    } else if (!isCursorPruned || OutboxHistory.isRetained(answers.getFirst())) {
      BlockReader.checkLink(BlockReader.head(answers.getFirst(), number - 1).ref(), head);
    }
    return head;
  }

  /**
   * The entries of the candidates, as far as they extend the cursor without a gap. Entries before a
   * gap are kept, so that one dropped log does not undo a whole reading.
   */
  private List<BlockEntries> verified(Candidates candidates, OutboxLogs.Wanted wanted)
      throws EndpointFaultException {
    List<List<SentLog>> sent = sentIn(candidates, wanted);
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
        List<Hash32> accs = extended(acc, head, inBlock, count);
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
    if (blocks.isEmpty() || count > candidates.last()) {
      throw missing(count, candidates.last());
    }
    return blocks;
  }

  /** While entries are missing, the blocks that came back without logs are requested again. */
  private List<List<SentLog>> sentIn(Candidates candidates, OutboxLogs.Wanted wanted)
      throws EndpointFaultException {
    List<BlockRef> blocks = candidates.heads().stream().map(BlockHead::ref).toList();
    List<List<SentLog>> sent = new ArrayList<>(Collections.nCopies(blocks.size(), List.of()));
    long missing = candidates.last() - cursor.count();
    for (int attempt = 0; attempt < LogReader.EMPTY_ATTEMPTS && missing > 0; attempt++) {
      List<Integer> empty =
          IntStream.range(0, blocks.size()).filter(i -> sent.get(i).isEmpty()).boxed().toList();
      List<List<SentLog>> served = logs.sentIn(empty.stream().map(blocks::get).toList(), wanted);
      for (int i = 0; i < empty.size(); i++) {
        sent.set(empty.get(i), served.get(i));
        missing -= served.get(i).size();
      }
    }
    return sent;
  }

  /**
   * {@link BlockEntries#accs} of a block's entries, each of which must give what its event says.
   */
  private List<Hash32> extended(Hash32 before, BlockHead head, List<SentLog> sent, long countBefore)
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
                + " must be");
      }
      accs.add(accumulator.extend(logs.stream(), accs.getLast(), log.entry()));
      requireAcc(accs.getLast(), log.acc(), head.ref());
    }
    return accs;
  }

  /**
   * The contract's own word on each block before the head, where its state is still kept. The last
   * block of a reading that ends early may have more entries than were read.
   */
  private void requireContractAgrees(List<BlockEntries> read, OutboxLogs.Tally target)
      throws EndpointFaultException {
    List<BlockRef> refs =
        read.stream()
            .map(block -> block.block().ref())
            .filter(ref -> !ref.equals(finalized.ref()))
            .toList();
    List<Optional<OutboxLogs.Tally>> tallies = logs.talliesWhereKept(refs);
    for (int i = 0; i < refs.size(); i++) {
      long count = lastIndex(read.get(i));
      boolean isOpen = i == read.size() - 1 && count < target.count();
      if (tallies.get(i).isPresent()) {
        OutboxLogs.Tally tally = tallies.get(i).get();
        if (tally.count() < count || (tally.count() > count && !isOpen)) {
          throw missing(count, tally.count());
        }
        if (tally.count() == count) {
          requireAcc(read.get(i).accs().getLast(), tally.acc(), refs.get(i));
        }
      }
    }
  }

  /**
   * A reading that ends early leaves the last block open: the next reading begins in it, so that
   * nothing of it can be passed over.
   */
  private OutboxRead.Progress progress(List<BlockEntries> read, OutboxLogs.Tally target)
      throws EndpointFaultException {
    List<BlockEntries> blocks = read.subList(0, Math.min(blocksMax, read.size()));
    long count = lastIndex(blocks.getLast());
    Hash32 acc = blocks.getLast().accs().getLast();
    if (count < target.count()) {
      BlockHead open = blocks.getLast().block();
      BlockRef before = new BlockRef(open.ref().number() - 1, open.parentHash());
      return new OutboxRead.Progress(blocks, new OutboxCursor(before, count, acc));
    }
    requireAcc(acc, target.acc(), finalized.ref());
    return new OutboxRead.Progress(blocks, atHead(target));
  }

  private static long lastIndex(BlockEntries block) {
    return block.entries().getLast().index();
  }

  private OutboxCursor atHead(OutboxLogs.Tally tally) {
    return new OutboxCursor(finalized.ref(), tally.count(), tally.acc());
  }

  private static void requireAcc(Hash32 computed, Hash32 told, BlockRef at)
      throws EndpointFaultException {
    if (!computed.equals(told)) {
      throw new EndpointFaultException.Suspect(
          "the entries up to block " + at + " do not give the Outbox' accumulator");
    }
  }

  private static EndpointFaultException missing(long read, long told) {
    return new EndpointFaultException.Suspect(
        "logs are missing: entries end at " + read + ", the Outbox tells of " + told);
  }
}
