package dev.mallard.picsou.internal.bundle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.Accumulator;
import dev.mallard.chain.BlockEntries;
import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.DeliveryCost;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.picsou.internal.c3b.fixture.Tables;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.EpochStart;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StakeTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class BundleBuilderTest {
  private static final BundleLimits SMALL = new BundleLimits(5, 300, 2_000_000);

  record Shape(int payloadBytes, long gasLimit) {}

  @Provide
  Arbitrary<List<List<Shape>>> chains() {
    Arbitrary<Shape> entry =
        Combinators.combine(
                Arbitraries.integers().between(0, 400), Arbitraries.longs().between(0, 3_000_000))
            .as(Shape::new);
    return entry.list().ofMinSize(1).ofMaxSize(12).list().ofMinSize(1).ofMaxSize(8);
  }

  private static List<BlockEntries> blocks(List<List<Shape>> chain) {
    List<BlockEntries> blocks = new ArrayList<>();
    long index = 0;
    for (List<Shape> shapes : chain) {
      List<OutboxEntry> entries = new ArrayList<>();
      for (Shape shape : shapes) {
        entries.add(Blocks.entry(++index, shape.payloadBytes, shape.gasLimit));
      }
      blocks.add(Blocks.block(100 + 3L * blocks.size(), entries));
    }
    return blocks;
  }

  @Property(tries = 200)
  @net.jqwik.api.Tag("OUT-3")
  void bundlesDoNotDependOnHowBlocksAreBatched(
      @ForAll("chains") List<List<Shape>> chain, @ForAll @Size(8) List<Boolean> splitAfter) {
    List<BlockEntries> blocks = blocks(chain);
    List<BuiltBundle> atOnce = Blocks.builder(SMALL).build(0, Hash32.ZERO, blocks);

    List<BuiltBundle> inParts = new ArrayList<>();
    int from = 0;
    for (int to = 1; to <= blocks.size(); to++) {
      if (to == blocks.size() || splitAfter.get(to - 1)) {
        Hash32 acc = inParts.isEmpty() ? Hash32.ZERO : inParts.getLast().header().accAfter();
        inParts.addAll(Blocks.builder(SMALL).build(inParts.size(), acc, blocks.subList(from, to)));
        from = to;
      }
    }
    assertEquals(atOnce, inParts);
  }

  @Property(tries = 200)
  @net.jqwik.api.Tag("OUT-3")
  void bundlesFollowEachOtherWithinBlocksAndLimits(@ForAll("chains") List<List<Shape>> chain) {
    List<BlockEntries> blocks = blocks(chain);
    List<BuiltBundle> bundles = Blocks.builder(SMALL).build(0, Hash32.ZERO, blocks);
    BundleHeader before = null;
    for (BuiltBundle bundle : bundles) {
      BundleHeader header = bundle.header();
      assertEquals(before == null ? 1 : before.sequence() + 1, header.sequence());
      assertEquals(before == null ? 1 : before.lastIndex() + 1, header.firstIndex());
      assertEquals(before == null ? Hash32.ZERO : before.accAfter(), header.accBefore());
      assertEquals(bundle.entries().size(), header.entryCount());
      assertTrue(bundle.entries().size() == 1 || isWithin(SMALL, bundle.entries()));
      assertEquals(
          bundle.entries(),
          EntriesCodec.decode(bundle.body().encoded(), header.firstIndex(), header.entryCount())
              .orElseThrow());
      before = header;
    }
    assertEquals(chain.stream().mapToInt(List::size).sum(), bundles.getLast().header().lastIndex());
  }

  @Property(tries = 50)
  @net.jqwik.api.Tag("OUT-3")
  void entriesThatTheConnectorHashedAreNotHashedAgain(@ForAll("chains") List<List<Shape>> chain) {
    List<BlockEntries> blocks = blocks(chain);
    Accumulator refusing =
        (stream, acc, entry) -> {
          throw new AssertionError("hashed again");
        };
    List<BuiltBundle> expected = Blocks.builder(SMALL).build(0, Hash32.ZERO, blocks);

    assertEquals(
        expected,
        new BundleBuilder(Blocks.STREAM, Epoch.FIRST, SMALL, refusing)
            .build(0, Hash32.ZERO, hashed(Hash32.ZERO, blocks)));
    Hash32 elsewhere = KeccakAccumulator.keccak(new byte[0]);
    assertEquals(expected, Blocks.builder(SMALL).build(0, Hash32.ZERO, hashed(elsewhere, blocks)));
  }

  /**
   * Returns copies of the blocks with precomputed accumulators, one after each entry, continuing
   * from {@code start}. Each copy is concatenated from single-entry parts, as when a chain
   * connector reads a block in several requests.
   */
  private static List<BlockEntries> hashed(Hash32 start, List<BlockEntries> blocks) {
    List<BlockEntries> hashed = new ArrayList<>();
    Hash32 acc = start;
    for (BlockEntries block : blocks) {
      for (int i = 0; i < block.entries().size(); i++) {
        List<OutboxEntry> one = block.entries().subList(i, i + 1);
        List<Hash32> accs = new KeccakAccumulator().chain(Blocks.STREAM, acc, one);
        BlockEntries part =
            new BlockEntries(block.block(), one, block.transactions().subList(i, i + 1), accs);
        hashed.add(i == 0 ? part : hashed.removeLast().and(part));
        acc = accs.getLast();
      }
    }
    return hashed;
  }

  private static boolean isWithin(BundleLimits limits, List<OutboxEntry> entries) {
    return entries.size() <= limits.entriesMax()
        && entries.stream().mapToInt(e -> e.payload().size()).sum() <= limits.payloadBytesMax()
        && entries.stream().mapToLong(DeliveryCost::gas).sum() <= limits.gasMax();
  }

  @Test
  @Tag("OUT-3")
  @Tag("DLV-1")
  void highGasEntriesAreSplitSoThatEachBundleFitsOneTransaction() {
    List<OutboxEntry> highGas =
        IntStream.rangeClosed(1, 64).mapToObj(i -> Blocks.entry(i, 8, 3_000_000)).toList();
    List<BuiltBundle> bundles =
        Blocks.builder(BundleLimits.V1).build(0, Hash32.ZERO, List.of(Blocks.block(7, highGas)));
    assertEquals(32, bundles.size());
    bundles.forEach(b -> assertTrue(isWithin(BundleLimits.V1, b.entries())));
  }

  @Test
  @Tag("EPOCH-1")
  void aValidatorSetUpdateEndsTheBundleAndStartsTheNextEpoch() {
    StakeTable next = Tables.next(Tables.bft(Blocks.STREAM.source().value(), 1, 1), 1, 2, 3);
    List<OutboxEntry> entries =
        List.of(
            Blocks.entry(1, 8, 50_000),
            Blocks.update(2, next),
            Blocks.entry(3, 8, 50_000),
            Blocks.update(4, next)); // Repeating the same update changes nothing.
    List<BuiltBundle> bundles =
        Blocks.builder(BundleLimits.V1)
            .build(
                5,
                Hash32.ZERO,
                List.of(
                    Blocks.block(7, entries),
                    Blocks.block(8, List.of(Blocks.entry(5, 8, 50_000)))));
    assertEquals(List.of(2L, 4L, 5L), bundles.stream().map(b -> b.header().lastIndex()).toList());
    assertEquals(
        List.of(Epoch.FIRST, next.epoch(), next.epoch()),
        bundles.stream().map(b -> b.header().epoch()).toList());
    assertEquals(Optional.of(new EpochStart(next, 7)), bundles.getFirst().nextEpoch());
    assertEquals(Optional.empty(), bundles.get(1).nextEpoch());
  }

  @Test
  @Tag("CERT-1")
  void anyChangedFieldOfAHeaderChangesItsHash() {
    BundleHeader h = Blocks.bundleOf(3).header();
    Hash32 hash = BundleHeaderHash.of(h);
    List<BundleHeader> others =
        List.of(
            new BundleHeader(
                h.stream().reverse(),
                1,
                h.epoch(),
                100,
                h.blockHash(),
                1,
                3,
                h.accBefore(),
                h.accAfter()),
            new BundleHeader(
                h.stream(), 2, h.epoch(), 100, h.blockHash(), 1, 3, h.accBefore(), h.accAfter()),
            new BundleHeader(
                h.stream(),
                1,
                h.epoch().next(),
                100,
                h.blockHash(),
                1,
                3,
                h.accBefore(),
                h.accAfter()),
            new BundleHeader(
                h.stream(), 1, h.epoch(), 101, h.blockHash(), 1, 3, h.accBefore(), h.accAfter()),
            new BundleHeader(
                h.stream(), 1, h.epoch(), 100, Hash32.ZERO, 1, 3, h.accBefore(), h.accAfter()),
            new BundleHeader(
                h.stream(), 1, h.epoch(), 100, h.blockHash(), 2, 3, h.accBefore(), h.accAfter()),
            new BundleHeader(
                h.stream(), 1, h.epoch(), 100, h.blockHash(), 1, 4, h.accBefore(), h.accAfter()),
            new BundleHeader(
                h.stream(), 1, h.epoch(), 100, h.blockHash(), 1, 3, h.accAfter(), h.accAfter()),
            new BundleHeader(
                h.stream(), 1, h.epoch(), 100, h.blockHash(), 1, 3, h.accBefore(), h.accBefore()));
    assertEquals(
        others.size(),
        others.stream().map(BundleHeaderHash::of).filter(o -> !o.equals(hash)).distinct().count());
  }
}
