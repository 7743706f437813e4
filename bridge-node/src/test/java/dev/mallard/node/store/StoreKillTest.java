package dev.mallard.node.store;

import static dev.mallard.picsou.internal.journal.StoreFixtures.IN;
import static dev.mallard.picsou.internal.journal.StoreFixtures.OUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.picsou.internal.journal.RecoveredDestination;
import dev.mallard.picsou.internal.journal.RecoveredSource;
import dev.mallard.picsou.internal.journal.StoreFixtures;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.kv.StoreLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that every commit reported as durable survives {@code kill -9}, and that no commit is
 * applied partially.
 */
@Tag("system")
class StoreKillTest {
  private static final int KILLS = 12;
  private static final int TRUNCATIONS = 12;
  private static final int COMMITS_BEFORE_TRUNCATION = 60;
  private static final int STEPS_BEFORE_KILL_MAX = 1_500;

  @TempDir Path folder;
  @TempDir Path library;

  @Test
  @Tag("G-3")
  @Tag("CERT-1")
  void nothingAcknowledgedIsLostByKills() throws Exception {
    long seed = System.nanoTime();
    Random random = new Random(seed);
    BridgeStore.open(folder, StoreFixtures.identity(), StoreLimits.defaults()).close();
    StoreChild.unpackLibrary(library);
    long durable = 0;
    for (int kill = 1; kill <= KILLS; kill++) {
      String context = "kill " + kill + " of seed " + seed;
      long acknowledged = runAndKillAfter(random.nextInt(STEPS_BEFORE_KILL_MAX), context);
      assertTrue(acknowledged == 0 || acknowledged > durable, context);
      long least = Math.max(durable, acknowledged);
      durable = checkReopened(folder, least, least + StoreChild.IN_FLIGHT_MAX, context);
    }
    assertTrue(durable > 0, "no step was ever durable; seed " + seed);
  }

  /** Simulates a power failure, which can truncate the write-ahead log at any byte. */
  @Test
  @Tag("G-3")
  void aLogTruncatedAtAnyByteRecoversAPrefixOfTheCommits() throws Exception {
    long seed = System.nanoTime();
    Random random = new Random(seed);
    try (BridgeStore store =
        BridgeStore.open(folder, StoreFixtures.identity(), StoreLimits.defaults())) {
      for (long number = 1; number <= COMMITS_BEFORE_TRUNCATION; number++) {
        StoreFixtures.await(store.commit(StoreChild.step(number)));
      }
    }
    byte[] log = Files.readAllBytes(writeAheadLog(folder));
    long lastBefore = 0;
    for (int length : random.ints(TRUNCATIONS, 0, log.length).sorted().toArray()) {
      String context = "cut at " + length + " of seed " + seed;
      Path cut = copy(library.resolve("cut-" + length));
      Files.write(writeAheadLog(cut), Arrays.copyOf(log, length));
      lastBefore = checkReopened(cut, lastBefore, COMMITS_BEFORE_TRUNCATION, context);
    }
    assertTrue(lastBefore > 0, "no cut left a commit; seed " + seed);
  }

  /**
   * Runs a child process that writes numbered commits, and kills it once it has reported {@code
   * steps} of them as durable. Returns the number of the last commit that it reported, or 0 if
   * there was none.
   */
  private long runAndKillAfter(int steps, String context) throws Exception {
    long last = 0;
    try (StoreChild child = StoreChild.start(List.of(), library, folder)) {
      assertEquals("open", child.readLine(), context);
      for (int step = 0; step < steps; step++) {
        last = StoreChild.acknowledged(child.readLine()).orElseThrow();
      }
      child.kill();
      for (String line = child.readLine(); line != null; line = child.readLine()) {
        last = StoreChild.acknowledged(line).orElse(last);
      }
    }
    return last;
  }

  /**
   * Reopens a store that received numbered commits, and returns the number of the last commit that
   * survived. Asserts that this number is from {@code least} to {@code most}, and that the stored
   * records match it.
   */
  private static long checkReopened(Path folder, long least, long most, String context)
      throws Exception {
    try (BridgeStore store =
        BridgeStore.open(folder, StoreFixtures.identity(), StoreLimits.defaults())) {
      long last = store.loadSource(OUT).lastSequence();
      assertTrue(
          least <= last && last <= most,
          () -> context + ": durable " + last + ", expected " + least + " to " + most);
      if (last > 0) {
        StoreScript.check(store, last, context);
      }
      return last;
    }
  }

  private static Path writeAheadLog(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder.resolve("db"))) {
      return files
          .filter(file -> file.getFileName().toString().endsWith(".log"))
          .max(Comparator.naturalOrder())
          .orElseThrow();
    }
  }

  private Path copy(Path to) throws IOException {
    Files.createDirectories(to.resolve("db"));
    try (Stream<Path> files = Files.list(folder.resolve("db"))) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve("db").resolve(file.getFileName()));
      }
    }
    return to;
  }

  /**
   * Asserts that a store holds exactly the expected records after the commits that {@code
   * StoreChild} generates, from number 1 up to a given number.
   */
  static final class StoreScript {
    private StoreScript() {}

    static void check(BridgeStore store, long last, String context) throws StoreException {
      RecoveredSource source = store.loadSource(OUT);
      long quacked = Math.max(0, last - StoreChild.QUACK_LAG);
      assertEquals(Optional.of(StoreFixtures.cursor(last)), source.cursor(), context);
      assertEquals(Optional.of(StoreFixtures.attestation(OUT, last)), source.highWater(), context);
      assertEquals(quacked, source.quacked(), context);
      assertEquals(
          LongStream.rangeClosed(quacked + 1, last).mapToObj(StoreScript::outbound).toList(),
          source.outbound(),
          context);
      long executed = Math.max(0, last - StoreChild.EXECUTED_LAG);
      assertEquals(
          new RecoveredDestination(
              executed,
              executed * StoreFixtures.ENTRIES,
              LongStream.rangeClosed(executed + 1, last)
                  .mapToObj(sequence -> StoreFixtures.header(IN, sequence))
                  .toList()),
          store.loadDestination(IN),
          context);
      long dropped = Math.max(0, last - StoreChild.DROPPED_LAG);
      assertEquals(Optional.empty(), store.readInbound(IN, dropped), context);
      for (long sequence = dropped + 1; sequence <= last; sequence++) {
        assertEquals(
            Optional.of(StoreFixtures.inbound(sequence)), store.readInbound(IN, sequence), context);
      }
    }

    private static RecoveredSource.Outbound outbound(long sequence) {
      StoreWrite.Outbound written =
          StoreChild.step(sequence).stream()
              .filter(StoreWrite.Outbound.class::isInstance)
              .map(StoreWrite.Outbound.class::cast)
              .findFirst()
              .orElseThrow();
      return new RecoveredSource.Outbound(
          written.header(), written.body(), Optional.of(StoreFixtures.certificate(OUT, sequence)));
    }
  }
}
