package dev.mallard.node.store;

import static dev.mallard.picsou.internal.journal.StoreFixtures.OUT;
import static dev.mallard.picsou.internal.journal.StoreFixtures.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.picsou.internal.journal.StoreFixtures;
import dev.mallard.picsou.internal.kv.StoreLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a full disk causes a clear error and no acknowledgement, and that all acknowledged
 * commits are present once there is space again.
 */
class StoreFullDiskTest {
  /**
   * The file size limit for {@code ulimit -f}, in blocks of 512 or 1024 bytes depending on the
   * shell. The write-ahead log is the first of the store's files to reach this size.
   */
  private static final String FILE_BLOCKS_MAX = "2048";

  private static final String SMALL_DISK = "size=12m";

  @TempDir Path parent;
  @TempDir Path library;

  @BeforeEach
  void unpackLibrary() throws IOException {
    StoreChild.unpackLibrary(library);
  }

  /** Simulates a full disk with a file size limit, which needs no privileges. */
  @Test
  @Tag("G-3")
  void aFailedWriteIsNotAcknowledgedAndAllLaterWritesFail() throws Exception {
    Path folder = parent.resolve("store");
    BridgeStore.open(folder, StoreFixtures.identity(), StoreLimits.defaults()).close();
    List<String> wrapper =
        List.of("sh", "-c", "ulimit -f " + FILE_BLOCKS_MAX + "; exec \"$@\"", "sh");
    Report report;
    try (StoreChild child = StoreChild.start(wrapper, library, folder)) {
      report = Report.of(child);
    }
    assertTrue(report.failure.contains("File too large"), report.failure);
    assertTrue(report.failure.contains(folder.toString()), report.failure);
    assertTrue(report.failure.contains("Free space"), report.failure);
    assertTrue(report.later.contains("takes no writes"), report.later);
    assertEquals("read " + report.acknowledged, report.read, "reads go on");
    assertEquals("closed", report.last);
    checkReopened(folder, report);
  }

  /**
   * Fills a small tmpfs. The test mounts it in a private namespace, so that no mount outlives the
   * test.
   */
  @Test
  @Tag("G-3")
  @Tag("system")
  void aFullFileSystemIsReportedAsOutOfSpace() throws Exception {
    assertTrue(canMount(), "this test needs `unshare -rm` to mount a small file system");
    Path disk = Files.createDirectory(parent.resolve("disk"));
    Path folder = disk.resolve("store");
    Path copy = parent.resolve("copy");
    String script =
        String.format(
            Locale.ROOT,
            "mount -t tmpfs -o %s none '%s' && \"$@\"; cp -r '%s' '%s'",
            SMALL_DISK,
            disk,
            folder,
            copy);
    List<String> wrapper = List.of("unshare", "-rm", "sh", "-c", script, "sh");
    Report report;
    try (StoreChild child = StoreChild.start(wrapper, library, folder)) {
      report = Report.of(child);
    }
    assertTrue(report.failure.contains("No space left on device"), report.failure);
    assertTrue(report.failure.contains("Free space"), report.failure);
    assertTrue(report.later.contains("takes no writes"), report.later);
    checkReopened(copy, report);
  }

  private static void checkReopened(Path folder, Report report) throws Exception {
    try (BridgeStore store =
        BridgeStore.open(folder, StoreFixtures.identity(), StoreLimits.defaults())) {
      long last = store.loadSource(OUT).lastSequence();
      assertTrue(report.acknowledged > 0, "steps before the disk was full");
      assertTrue(
          report.acknowledged <= last && last <= report.acknowledged + StoreChild.IN_FLIGHT_MAX,
          "acknowledged " + report.acknowledged + ", durable " + last);
      StoreKillTest.StoreScript.check(store, last, "after the disk was full");
      await(store.commit(StoreChild.step(last + 1)));
    }
  }

  private static boolean canMount() throws InterruptedException {
    try {
      Process process =
          new ProcessBuilder("unshare", "-rm", "sh", "-c", "mount -t tmpfs none /mnt")
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .start();
      return process.waitFor(10, TimeUnit.SECONDS) && process.exitValue() == 0;
    } catch (IOException noSuchCommand) {
      return false;
    }
  }

  /**
   * The parsed output of a child process that writes until the disk is full: the number of its last
   * durable commit, and the lines that it printed after the failure.
   */
  private static final class Report {
    private long acknowledged;
    private String failure = "";
    private String later = "";
    private String read = "";
    private String last = "";

    static Report of(StoreChild child) throws IOException {
      Report report = new Report();
      for (String line = child.readLine(); line != null; line = child.readLine()) {
        report.last = line;
        if (line.startsWith("failed ")) {
          report.failure = line;
        } else if (line.startsWith("later ")) {
          report.later = line;
        } else if (line.startsWith("read ")) {
          report.read = line;
        }
        report.acknowledged = StoreChild.acknowledged(line).orElse(report.acknowledged);
      }
      return report;
    }
  }
}
