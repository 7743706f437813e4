package dev.mallard.node.store;

import static dev.mallard.node.store.ReleasedStores.INBOXES;
import static dev.mallard.node.store.ReleasedStores.JOURNAL_1;
import static dev.mallard.node.store.ReleasedStores.assertComplete;
import static dev.mallard.node.store.ReleasedStores.files;
import static dev.mallard.node.store.ReleasedStores.open;
import static dev.mallard.node.store.ReleasedStores.unpack;
import static dev.mallard.picsou.internal.journal.StoreFixtures.IN;
import static dev.mallard.picsou.internal.journal.StoreFixtures.OUT;
import static dev.mallard.picsou.internal.journal.StoreFixtures.address;
import static dev.mallard.picsou.internal.journal.StoreFixtures.attestation;
import static dev.mallard.picsou.internal.journal.StoreFixtures.await;
import static dev.mallard.picsou.internal.journal.StoreFixtures.identity;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.picsou.internal.journal.StoreFixtures;
import dev.mallard.picsou.internal.journal.StoreIdentity;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.kv.StoreLimits;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Migrates the store of the first release. The result must be complete and still refuse conflicting
 * attestations, also if the migration resumes from a copy taken after any step, or after {@code
 * kill -9}.
 */
class StoreMigrationTest {
  @TempDir Path parent;
  private Path folder;
  private Map<String, Hash32> original;

  @BeforeEach
  void unpackJournalOne() throws IOException {
    folder = unpack(JOURNAL_1, parent.resolve("store"));
    original = files(folder.resolve("db"));
  }

  @Test
  @Tag("CERT-1")
  void journalOneMigratesCompletelyAndOnlyOnce() throws Exception {
    assertMigrates(folder);
    try (BridgeStore store = open(folder)) {
      await(store.commit(StoreFixtures.built(6)));
    }
    try (BridgeStore store = open(folder)) {
      assertEquals(Optional.of(attestation(OUT, 6)), store.loadSource(OUT).highWater());
    }
  }

  @Test
  @Tag("G-3")
  void migrationCompletesAfterACrashAtAnyStep() throws Exception {
    List<Path> images = new ArrayList<>();
    migrate(folder, step -> images.add(copyTo(parent.resolve(step))));
    assertEquals(JournalOne.FAMILIES.size() + 3, images.size());
    for (Path image : images) {
      assertMigrates(image);
    }
  }

  @Test
  @Tag("G-3")
  @Timeout(300)
  void aMigrationLocksTheStoreAndSurvivesRepeatedKills() throws Exception {
    for (String step : List.of("highwater", "copied", "committed", "installed")) {
      Process child =
          new ProcessBuilder(
                  Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                  "-Xmx128m",
                  "-XX:TieredStopAtLevel=1",
                  "--enable-native-access=ALL-UNNAMED",
                  "-Djava.io.tmpdir=" + parent,
                  "-cp",
                  System.getProperty("java.class.path"),
                  Child.class.getName(),
                  folder.toString(),
                  step)
              .redirectErrorStream(true)
              .start();
      try {
        assertTrue(child.inputReader(StandardCharsets.UTF_8).lines().anyMatch(step::equals), step);
        if (step.equals("highwater")) {
          assertRefused(identity(), INBOXES, "Another process");
        }
      } finally {
        child.destroyForcibly().waitFor();
      }
    }
    assertMigrates(folder);
  }

  @Test
  void anotherReplicasStoreIsNotMigrated() throws Exception {
    assertRefused(
        new StoreIdentity(OUT.source(), address(8), List.of(OUT, IN)), INBOXES, "belongs to");
  }

  @Test
  void evidenceIsNeverAttributedToAWrongKey() throws Exception {
    assertRefused(identity(), Map.of(OUT.destination(), address(12)), "remote.inbox");
    assertRefused(identity(), Map.of(), "remote.inbox");
    assertMigrates(folder);
  }

  @Test
  void anEarlierOriginalIsNeverReplaced() throws Exception {
    Files.createDirectory(folder.resolve(StoreMigration.ORIGINAL));
    assertRefused(identity(), INBOXES, "earlier migration");
  }

  @Test
  @Tag("CERT-1")
  void aDamagedLogIsNotMigratedWithoutItsAttestations() throws Exception {
    for (String name : original.keySet()) {
      if (name.endsWith(".log")) {
        Path log = folder.resolve("db").resolve(name);
        byte[] bytes = Files.readAllBytes(log);
        bytes[bytes.length / 2] ^= 0x40;
        Files.write(log, bytes);
      }
    }
    original = files(folder.resolve("db"));
    assertRefused(identity(), INBOXES, "Corruption");
  }

  private void assertMigrates(Path store) throws Exception {
    assertComplete(JOURNAL_1, store);
    assertEquals(original, files(store.resolve(StoreMigration.ORIGINAL)));
  }

  private void assertRefused(
      StoreIdentity identity, Map<RsmId, BridgeAddress> inboxes, String reason) throws IOException {
    StoreFolder store = new StoreFolder(folder, identity, StoreLimits.defaults());
    String message =
        assertThrows(StoreException.class, () -> store.open(inboxes, step -> {}).close())
            .getMessage();
    assertTrue(message.contains(reason), message);
    assertEquals(original, files(folder.resolve("db")));
  }

  private static void migrate(Path store, Consumer<String> onStep) throws StoreException {
    new StoreFolder(store, identity(), StoreLimits.defaults()).open(INBOXES, onStep).close();
  }

  /**
   * Copies the files of the open store, to capture the state that {@code kill -9} would leave at
   * this instant.
   */
  private Path copyTo(Path image) {
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(each -> !each.startsWith(folder.resolve("native"))).toList()) {
        Files.copy(file, image.resolve(folder.relativize(file)));
      }
      return image;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * A child process that migrates a store up to a given step, prints the step's name, and waits to
   * be killed.
   */
  static final class Child {
    private Child() {}

    public static void main(String[] args) throws StoreException {
      migrate(
          Path.of(args[0]),
          step -> {
            if (step.equals(args[1])) {
              new PrintStream(System.out, true, StandardCharsets.UTF_8).println(step);
              ProcessHandle.current().parent().orElseThrow().onExit().join();
            }
          });
    }
  }
}
