package dev.mallard.node.index;

import dev.mallard.chain.Accumulator;
import dev.mallard.chain.ChainHistory;
import dev.mallard.chain.ChainHistory.Sent;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.StreamAccumulator;
import dev.mallard.chain.TableUpdate;
import dev.mallard.node.store.index.IndexWriter;
import dev.mallard.node.store.index.MessageIndex;
import dev.mallard.node.store.index.MessageStage;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.tuweni.bytes.Bytes;

/**
 * Adds missing outgoing entries from the local chain. It reads backwards from the end of the
 * stream, and accepts a block's entries only if they lead to the accumulator that is already
 * verified ([OUT-2]). It cuts them into bundles as the stream did, which gives their numbers and
 * epochs.
 */
final class SentEntries implements EntrySource {
  private static final String RECORD = "sent";
  private static final int PAGE_ENTRIES = 128;
  private static final int PAGE_DIVISOR = 12;

  /**
   * The most entries of one block that are kept in memory ([G-4]); no block's gas pays for more.
   */
  private static final int BLOCK_ENTRIES_MAX = 65_536;

  private static final Accumulator ACCUMULATOR = new StreamAccumulator();

  private final MessageIndex index;
  private final StreamId stream;
  private final ChainHistory history;
  private final OutgoingStream source;
  private final ChainCounts counts;
  private final PruningCheck pruning;

  /**
   * The fetched entries that are not verified yet, ending at {@link #position}. They wait until it
   * is known that their block holds no earlier entry.
   */
  private final List<Sent> unverified = new ArrayList<>();

  private Optional<OutboxPosition> position = Optional.empty();
  private long nextBlock;

  /** The lowest {@link #nextBlock} of this search, including attempts that were discarded. */
  private long lowestBlock;

  private int pageEntries = PAGE_ENTRIES;

  SentEntries(LinkIndex.Setup link, LinkIndex.PastChain chain, ChainCounts counts) {
    this.index = link.index();
    this.stream = link.incoming().reverse();
    this.history = chain.history();
    this.source = chain.outgoing();
    this.counts = counts;
    this.pruning = new PruningCheck(link.incoming(), counts);
  }

  @Override
  public Result fill(Missing missing, long nowMillis) throws IOException {
    if (position.filter(at -> at.count() >= missing.last()).isEmpty()) {
      restart(startFor(missing.last()));
      lowestBlock = nextBlock;
    }
    try {
      readPage();
      return Result.WORKING;
    } catch (ChainUnavailableException failure) {
      pageEntries =
          Math.max(1, pageEntries / PAGE_DIVISOR); // The response may have been too large.
      pruning.requirePruned(history, failure);
      pageEntries = PAGE_ENTRIES;
      return Result.PRUNED;
    }
  }

  private OutboxPosition startFor(long entry) throws IOException {
    Optional<OutboxPosition> stored =
        index
            .progress(stream, RECORD)
            .map(OutboxPosition::decode)
            .filter(at -> at.count() >= entry);
    return (stored.isPresent() ? stored : source.end())
        .filter(at -> at.count() >= entry)
        .orElseThrow(() -> new IOException("entry " + entry + " is not in a stored bundle yet"));
  }

  private void restart(OutboxPosition from) {
    position = Optional.of(from);
    unverified.clear();
    nextBlock = Math.min(from.block(), counts.inbox().orElseThrow().block());
  }

  private void readPage() throws IOException {
    long last = position.orElseThrow().count() - unverified.size();
    long first = Math.max(1, last - pageEntries + 1);
    if (nextBlock < history.firstBlock() || unverified.size() > BLOCK_ENTRIES_MAX) {
      throw inconsistent(last);
    }
    ChainHistory.Page<Sent> page = history.sent(stream, first, last, nextBlock);
    long lowest = last - page.items().size() + 1;
    for (int i = 0; i < page.items().size(); i++) {
      if (lowest < first || page.items().get(i).entry().index() != lowest + i) {
        throw inconsistent(lowest + i);
      }
    }
    unverified.addAll(0, page.items());
    // If the response has all requested entries, the oldest one's block may hold earlier entries
    // too, so the next request starts at that block again.
    nextBlock = lowest == first ? block(unverified.getFirst()) : page.first().ref().number() - 1;
    storeWholeBlocks();
    if (nextBlock < lowestBlock) {
      lowestBlock = nextBlock;
      pruning.onSuccess();
    }
  }

  /**
   * Verifies and stores the fetched entries, block by block. A block is ready once the entry before
   * it is fetched too, which supplies the accumulator from which its entries are hashed.
   */
  private void storeWholeBlocks() throws IOException {
    OutboxPosition at = position.orElseThrow();
    List<Consumer<IndexWriter>> bundles = new ArrayList<>();
    for (int i = unverified.size() - 1; i >= 0; i--) {
      Sent sent = unverified.get(i);
      if (i == 0 ? sent.entry().index() == 1 : block(unverified.get(i - 1)) != block(sent)) {
        List<Sent> inBlock = unverified.subList(i, unverified.size());
        Hash32 before = i == 0 ? Hash32.ZERO : unverified.get(i - 1).acc();
        at = cut(List.copyOf(inBlock), before, at, bundles);
        inBlock.clear();
      }
    }
    if (bundles.isEmpty()) {
      return;
    }
    Bytes record = at.encode();
    boolean isStored =
        index.write(facts -> {
          bundles.forEach(bundle -> bundle.accept(facts));
          facts.onProgress(stream, RECORD, record);
        });
    position = isStored ? Optional.of(at) : Optional.empty();
    Backfill.requireStored(isStored);
    pruning.onSuccess();
    pageEntries = Math.min(PAGE_ENTRIES, 2 * pageEntries);
  }

  /** Verifies one block's entries, adds their bundles, and returns the position before them. */
  private OutboxPosition cut(
      List<Sent> block, Hash32 before, OutboxPosition after, List<Consumer<IndexWriter>> bundles)
      throws ChainUnavailableException {
    List<OutboxEntry> entries = block.stream().map(Sent::entry).toList();
    if (!ACCUMULATOR.chain(stream, before, entries).getLast().equals(after.acc())) {
      throw inconsistent(after.count());
    }
    List<List<Sent>> parts = new ArrayList<>();
    for (int from = 0; from < entries.size(); from += parts.getLast().size()) {
      parts.add(block.subList(from, source.limits().cut(entries, from)));
    }
    long sequence = after.sequence();
    long epoch = after.epoch();
    for (List<Sent> part : parts.reversed()) {
      // A bundle that ends by announcing a new validator set is certified by the previous set, and
      // so belongs to the previous epoch ([EPOCH-1]).
      epoch =
          TableUpdate.read(stream.source(), part.getLast().entry())
              .map(next -> Math.max(source.firstEpoch(), next.epoch().number() - 1))
              .orElse(epoch);
      bundles.add(facts(part, sequence--, epoch));
    }
    return new OutboxPosition(
        after.count() - block.size(), before, sequence, epoch, block(block.getFirst()) - 1);
  }

  private Consumer<IndexWriter> facts(List<Sent> bundle, long sequence, long epoch) {
    long first = bundle.getFirst().entry().index();
    long last = bundle.getLast().entry().index();
    long millis = EventProjection.millis(bundle.getFirst().block());
    if (index.coverage(stream).entries().missing(first, last).isEmpty()) {
      return _ -> {};
    }
    return facts -> {
      facts.onOlderEntries(
          stream,
          sequence,
          epoch,
          bundle.stream().map(Sent::entry).toList(),
          bundle.stream().map(Sent::transaction).toList(),
          millis);
      facts.onStage(stream, first, last, MessageStage.SENT, millis);
      // This node did not see when the entries were finalized or quacked, so those stages get the
      // earliest possible time, that of the sending block.
      facts.onStage(stream, first, last, MessageStage.FINALIZED, millis);
      if (sequence <= source.quacked()) {
        facts.onStage(stream, first, last, MessageStage.QUACKED, millis);
      }
    };
  }

  /** Discards the unverified entries, and returns the failure to throw. */
  private ChainUnavailableException inconsistent(long entry) {
    restart(position.orElseThrow());
    return new ChainUnavailableException(
        "the logs of stream " + stream + " do not match its accumulator near entry " + entry);
  }

  private static long block(Sent sent) {
    return sent.block().ref().number();
  }
}
