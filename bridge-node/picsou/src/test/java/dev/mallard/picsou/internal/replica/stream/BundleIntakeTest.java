package dev.mallard.picsou.internal.replica.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.BlockEntries;
import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.OutboxRead;
import dev.mallard.picsou.internal.bundle.Blocks;
import dev.mallard.picsou.internal.bundle.BuiltBundle;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.picsou.internal.journal.RecoveredSource;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.stake.Hash32;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class BundleIntakeTest {
  private final BundleIntake intake =
      new BundleIntake(
          Blocks.STREAM,
          Blocks.builder(BundleLimits.V1),
          8,
          new RecoveredSource(Optional.empty(), 0, Optional.empty(), 0, Map.of(), List.of()));

  /**
   * Returns an Outbox read of blocks with one entry of {@code payloadBytes} each, starting at entry
   * 1.
   */
  private static OutboxRead.Progress reading(int blocks, int payloadBytes) {
    List<BlockEntries> read = new ArrayList<>();
    for (int i = 1; i <= blocks; i++) {
      read.add(Blocks.block(100 + i, List.of(Blocks.entry(i, payloadBytes, 50_000))));
    }
    BundleHeader last =
        Blocks.builder(BundleLimits.V1).build(0, Hash32.ZERO, read).getLast().header();
    BlockRef end = new BlockRef(100 + blocks, Blocks.hash(100 + blocks));
    return new OutboxRead.Progress(read, new OutboxCursor(end, last.lastIndex(), last.accAfter()));
  }

  @Test
  @Tag("CERT-1")
  void everyBundleIsCommittedWithItsHighWaterMarkAndTheCursorWithTheLastOnly() {
    int blocks = (int) (3 * BundleIntake.COMMIT_BYTES_MAX / 60_000);
    intake.onReadQueued();
    BundleIntake.Built built = intake.build(reading(blocks, 60_000));
    assertTrue(built.commits().size() > 1, "the read needs more than one commit");
    List<BuiltBundle> committed = new ArrayList<>();
    for (BundleIntake.Commit commit : built.commits()) {
      long bytes = commit.bundles().stream().mapToLong(b -> b.body().sizeBytes()).sum();
      assertTrue(bytes <= BundleIntake.COMMIT_BYTES_MAX, "bytes " + bytes);
      boolean isLast = commit.equals(built.commits().getLast());
      assertEquals(
          2 * commit.bundles().size() + (isLast ? 1 : 0), commit.writes().size(), "writes");
      assertEquals(isLast, commit.writes().stream().anyMatch(w -> w instanceof StoreWrite.Cursor));
      assertEquals(
          commit.bundles().size(),
          commit.writes().stream().filter(w -> w instanceof StoreWrite.HighWater).count());
      committed.addAll(commit.bundles());
    }
    assertEquals(built.bundles(), committed);
    assertEquals(blocks, intake.lastSequence());
  }

  @Test
  @Tag("OUT-3")
  void skippingExecutedEntriesYieldsTheSameLaterBundles() {
    OutboxRead.Progress all = reading(5, 10);
    intake.onReadQueued();
    assertEquals(
        List.of(),
        intake.build(new OutboxRead.Progress(List.of(), reading(3, 10).next(), 3)).bundles());
    intake.onReadQueued();
    assertEquals(
        Blocks.builder(BundleLimits.V1).build(0, Hash32.ZERO, all.blocks()).subList(3, 5),
        intake.build(new OutboxRead.Progress(all.blocks().subList(3, 5), all.next())).bundles());
  }

  /**
   * Returns a block of 200 entries between two small blocks, split into reads of at most {@code
   * entriesMax} entries.
   */
  private static List<OutboxRead.Progress> readings(int entriesMax) {
    List<BlockEntries> chain = new ArrayList<>();
    chain.add(Blocks.block(101, entries(1, 3)));
    chain.add(Blocks.block(102, entries(4, 203)));
    chain.add(Blocks.block(104, entries(204, 205)));
    List<OutboxRead.Progress> readings = new ArrayList<>();
    Hash32 acc = Hash32.ZERO;
    for (BlockEntries block : chain) {
      for (int from = 0; from < block.entries().size(); from += entriesMax) {
        int to = Math.min(block.entries().size(), from + entriesMax);
        long number = block.block().ref().number();
        BlockEntries part = Blocks.block(number, block.entries().subList(from, to));
        acc =
            Blocks.builder(BundleLimits.V1)
                .build(0, acc, List.of(part))
                .getLast()
                .header()
                .accAfter();
        long last = part.entries().getLast().index();
        BlockRef end = new BlockRef(number - 1, Blocks.hash(number - 1));
        readings.add(new OutboxRead.Progress(List.of(part), new OutboxCursor(end, last, acc)));
      }
    }
    BlockRef head = new BlockRef(110, Blocks.hash(110));
    readings.add(new OutboxRead.Progress(List.of(), new OutboxCursor(head, 205, acc)));
    return readings;
  }

  private static List<OutboxEntry> entries(long first, long last) {
    return LongStream.rangeClosed(first, last)
        .mapToObj(i -> Blocks.entry(i, (int) (i * 37 % 3000), 50_000))
        .toList();
  }

  private static BundleIntake fresh(Optional<OutboxCursor> cursor, long lastSequence) {
    return new BundleIntake(
        Blocks.STREAM,
        Blocks.builder(BundleLimits.V1),
        1000,
        new RecoveredSource(cursor, lastSequence, Optional.empty(), 0, Map.of(), List.of()));
  }

  @Test
  @Tag("OUT-3")
  void bundlesAreTheSameHoweverABlockWasReadAndWhereverItsReaderCrashed() {
    List<BuiltBundle> whole = built(readings(1000), fresh(Optional.empty(), 0));
    assertTrue(whole.size() > 5, "the large block is cut");
    for (int entriesMax : new int[] {1, 7, 64, 65, 128}) {
      List<OutboxRead.Progress> readings = readings(entriesMax);
      assertEquals(whole, built(readings, fresh(Optional.empty(), 0)), "parts of " + entriesMax);
      for (int crash = 1; crash < readings.size(); crash += 5) {
        assertEquals(whole, builtWithCrash(readings, crash), entriesMax + ", crash " + crash);
      }
    }
  }

  @Test
  @Tag("OUT-3")
  void aWrongTimestampInOneReadDoesNotMoveABundleBoundary() {
    List<OutboxRead.Progress> readings = readings(7);
    List<BuiltBundle> expected = built(readings, fresh(Optional.empty(), 0));
    BlockEntries part = readings.get(2).blocks().getFirst();
    BlockHead wrong =
        new BlockHead(
            part.block().ref(), part.block().parentHash(), part.block().timestampSeconds() + 1);
    readings.set(
        2,
        new OutboxRead.Progress(
            List.of(new BlockEntries(wrong, part.entries(), part.transactions())),
            readings.get(2).next()));
    assertEquals(expected, built(readings, fresh(Optional.empty(), 0)));
  }

  private static List<BuiltBundle> built(List<OutboxRead.Progress> readings, BundleIntake intake) {
    List<BuiltBundle> bundles = new ArrayList<>();
    for (OutboxRead.Progress reading : readings) {
      intake.onReadQueued();
      bundles.addAll(intake.build(reading).bundles());
    }
    return bundles;
  }

  /**
   * Returns the bundles built when the intake crashes after {@code crash} reads and resumes from
   * its last stored cursor.
   */
  private static List<BuiltBundle> builtWithCrash(List<OutboxRead.Progress> readings, int crash) {
    BundleIntake first = fresh(Optional.empty(), 0);
    List<BuiltBundle> bundles = new ArrayList<>();
    Optional<StoreWrite.Cursor> durable = Optional.empty();
    for (OutboxRead.Progress reading : readings.subList(0, crash)) {
      first.onReadQueued();
      BundleIntake.Built built = first.build(reading);
      bundles.addAll(built.bundles());
      for (BundleIntake.Commit commit : built.commits()) {
        for (StoreWrite write : commit.writes()) {
          durable = write instanceof StoreWrite.Cursor cursor ? Optional.of(cursor) : durable;
        }
      }
    }
    Optional<OutboxCursor> cursor = durable.map(StoreWrite.Cursor::cursor);
    long count = cursor.map(OutboxCursor::count).orElse(0L);
    BundleIntake second = fresh(cursor, durable.map(StoreWrite.Cursor::lastSequence).orElse(0L));
    bundles.addAll(built(after(count, readings(1000)), second));
    return bundles;
  }

  /**
   * Returns the given Outbox reads without the stream's first {@code count} entries, as a follower
   * that resumes after those entries would see them.
   */
  private static List<OutboxRead.Progress> after(long count, List<OutboxRead.Progress> readings) {
    List<OutboxRead.Progress> rest = new ArrayList<>();
    for (OutboxRead.Progress reading : readings) {
      List<BlockEntries> blocks = new ArrayList<>();
      for (BlockEntries block : reading.blocks()) {
        List<OutboxEntry> left = block.entries().stream().filter(e -> e.index() > count).toList();
        if (!left.isEmpty()) {
          blocks.add(Blocks.block(block.block().ref().number(), left));
        }
      }
      if (reading.next().count() > count || reading.blocks().isEmpty()) {
        rest.add(new OutboxRead.Progress(blocks, reading.next()));
      }
    }
    return rest;
  }

  @Test
  @Tag("SEND-2")
  void readingPausesWhenUnquackedBundlesFillTheWindow() {
    assertTrue(intake.hasCapacity(0));
    intake.onReadQueued();
    intake.build(reading(8, 10));
    assertFalse(intake.hasCapacity(0));
    assertTrue(intake.hasCapacity(1));
    assertTrue(intake.hasCapacity(20), "bundles may be quacked before this replica has built them");
  }

  @Test
  void aFollowerThatIsFasterThanTheLoopPauses() {
    for (int i = 0; i < 4; i++) {
      assertTrue(intake.hasCapacity(0));
      intake.onReadQueued();
    }
    assertFalse(intake.hasCapacity(0));
  }
}
