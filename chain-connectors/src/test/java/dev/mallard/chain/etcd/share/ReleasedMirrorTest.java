package dev.mallard.chain.etcd.share;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.etcd.EtcdClient;
import dev.mallard.chain.etcd.EtcdMember;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyRange;
import dev.mallard.chain.etcd.Transaction;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Resumes mirrors that a release left in the middle of a large transaction or a snapshot. Release
 * 0.1.0 has applied the first part to the copy's keys, and 0.2.0 has staged it.
 */
@Tag("system")
final class ReleasedMirrorTest {
  private static final long LEASE = 7;
  private static final long LEASE_SECONDS = 3_600;

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({
    "1b2c32ae, transaction",
    "1b2c32ae, snapshot",
    "46f7d67f, transaction",
    "46f7d67f, snapshot"
  })
  void anInterruptedMirrorResumesWithNothingLost(String release, String interrupted)
      throws Exception {
    Path archive = Path.of("src/test/fixtures", release, "mirror-" + interrupted + ".zip");
    try (FileSystem zip = FileSystems.newFileSystem(archive);
        EtcdMember first = restore(zip, "primary");
        EtcdMember second = restore(zip, "copy")) {
      Instant time = Instant.parse(Files.readString(zip.getPath("time.txt")));
      try (ClusterFixture primary = ClusterFixture.resume(first, 1, 2, payloads(zip), time);
          ClusterFixture copy = ClusterFixture.resume(second, 2, 1, folder.resolve("none"), time)) {
        primary.skipAcceptedBy(copy);
        copy.skipAcceptedBy(primary);
        assertResumes(primary, copy);
      }
    }
  }

  private static void assertResumes(ClusterFixture primary, ClusterFixture copy)
      throws IOException {
    assertEquals("first", copy.get("b/changed").text());
    assertNotEquals(primary.keys("a/large/").size(), copy.keys("b/large/").size());
    long version = copy.get("b/changed").version();

    primary.settleWith(copy);

    Map<String, String> keys = primary.keys("a/");
    assertEquals(19, keys.size());
    assertEquals(keys.keySet(), copy.keys("b/").keySet());
    for (String key : keys.keySet()) {
      assertEquals(primary.get("a/" + key).value(), copy.get("b/" + key).value(), key);
    }
    // Both unsent writes arrive once. A new snapshot would hide lost changes, and merge these two.
    assertEquals(version + 2, copy.get("b/changed").version());
    assertEquals(1, copy.get("b/large/0").version());
    assertTrue(copy.sharing.state().isConsistent());
    assertEquals(0, copy.etcd.range(Staging.keys(copy.sharing), 1, EtcdClient.NOW).count());
    assertEquals(Optional.empty(), primary.status().trouble());
    assertEquals(Optional.empty(), copy.status().trouble());

    TwoClusters.promoteAtAnyRisk(copy.sharing);
    assertEquals(LEASE, copy.get("b/lock").lease());
    assertEquals(LEASE_SECONDS, copy.etcd.leaseSeconds(LEASE));
  }

  /**
   * Starts a cluster and replays a history, because a mirror's state refers to revisions. Each line
   * has a revision, a key, a lease, and a Base64 value or "-" for a deletion.
   */
  private EtcdMember restore(FileSystem zip, String name) throws Exception {
    Map<Long, Transaction> history = new TreeMap<>();
    for (String line : Files.readAllLines(zip.getPath(name + ".txt"))) {
      String[] row = line.split(" ", -1);
      Transaction writes = history.computeIfAbsent(Long.parseLong(row[0]), _ -> new Transaction());
      if (row[3].equals("-")) {
        writes.delete(KeyRange.of(new Key(row[1])));
      } else {
        writes.put(new Key(row[1]), Bytes.fromBase64String(row[3]), Long.parseLong(row[2]));
      }
    }
    EtcdMember member = EtcdMember.start(Files.createDirectory(folder.resolve(name)));
    try (EtcdClient etcd = new EtcdClient(member.url())) {
      if (name.equals("primary")) {
        etcd.grant(LEASE, LEASE_SECONDS);
      }
      for (Map.Entry<Long, Transaction> next : history.entrySet()) {
        assertEquals(next.getKey(), etcd.commit(next.getValue()).orElseThrow());
      }
    } catch (Exception | AssertionError e) {
      member.close();
      throw e;
    }
    return member;
  }

  private Path payloads(FileSystem zip) throws IOException {
    Path payloads = Files.createDirectory(folder.resolve("payloads"));
    try (Stream<Path> files = Files.list(zip.getPath("payloads"))) {
      for (Path file : files.toList()) {
        Files.copy(file, payloads.resolve(file.getFileName().toString()));
      }
    }
    return payloads;
  }
}
