package dev.mallard.node.index;

import dev.mallard.chain.Accumulator;
import dev.mallard.chain.BlockEntries;
import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.ChainHistory;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.algorand.internal.contracts.model.Page;
import dev.mallard.node.store.index.coverage.Ranges;
import dev.mallard.picsou.internal.bundle.Blocks;
import dev.mallard.picsou.internal.bundle.BuiltBundle;
import dev.mallard.picsou.internal.bundle.BundleBuilder;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** A chain's past blocks, whose timestamp in seconds is their number. */
final class FakeHistory implements ChainHistory, OutgoingStream {
  static final StreamId OUT = Blocks.STREAM;

  final List<InboxEvent> events = new ArrayList<>();
  final List<Sent> sent = new ArrayList<>();
  final List<BuiltBundle> bundles = new ArrayList<>();
  long oldestBlock;
  long lowestRead = Long.MAX_VALUE;
  int pageBlocks = 2_000;
  int reads;

  static BlockHead head(long number) {
    return new BlockHead(
        new BlockRef(number, Blocks.hash(number)), Blocks.hash(number - 1), number);
  }

  void send(long block, int count) {
    send(
        block,
        LongStream.rangeClosed(1, count)
            .mapToObj(i -> Blocks.entry(sent.size() + i, 8, 50_000))
            .toList());
  }

  /** Adds a block, and builds its bundles as a running node does. */
  void send(long block, List<OutboxEntry> entries) {
    Accumulator accumulator = new KeccakAccumulator();
    List<Hash32> transactions = entries.stream().map(entry -> Blocks.hash(entry.index())).toList();
    bundles.addAll(
        new BundleBuilder(OUT, epoch(), limits(), accumulator)
            .build(
                bundles.size(),
                acc(),
                List.of(new BlockEntries(head(block), entries, transactions))));
    for (OutboxEntry entry : entries) {
      sent.add(
          new Sent(
              head(block),
              Blocks.hash(entry.index()),
              entry,
              accumulator.extend(OUT, acc(), entry)));
    }
  }

  Hash32 acc() {
    return sent.isEmpty() ? Hash32.ZERO : sent.getLast().acc();
  }

  private Epoch epoch() {
    return bundles.isEmpty() ? Epoch.FIRST : bundles.getLast().epochAfter();
  }

  @Override
  public long firstBlock() {
    return 1;
  }

  @Override
  public Page<InboxEvent> events(StreamId incoming, long from, long to)
      throws ChainUnavailableException {
    return page(events.stream(), InboxEvent::block, from, to);
  }

  @Override
  public Page<Sent> sent(StreamId outgoing, long firstIndex, long lastIndex, long to)
      throws ChainUnavailableException {
    return page(sent.stream().limit(lastIndex).skip(firstIndex - 1), Sent::block, 1, to);
  }

  private <T> Page<T> page(Stream<T> all, Function<T, BlockHead> block, long from, long to)
      throws ChainUnavailableException {
    reads++;
    if (to < oldestBlock) {
      throw new ChainUnavailableException("no block " + to);
    }
    long first = Math.max(Math.max(from, oldestBlock), to - pageBlocks + 1);
    lowestRead = Math.min(lowestRead, first);
    Ranges range = Ranges.of(first, to);
    return new Page<>(
        head(first), all.filter(it -> range.contains(block.apply(it).ref().number())).toList());
  }

  @Override
  public Optional<OutboxPosition> end() {
    return Optional.of(
        new OutboxPosition(sent.size(), acc(), bundles.size(), epoch().number(), Long.MAX_VALUE));
  }

  @Override
  public BundleLimits limits() {
    return BundleLimits.V1;
  }

  @Override
  public long firstEpoch() {
    return 1;
  }

  @Override
  public long quacked() {
    return bundles.size();
  }
}
