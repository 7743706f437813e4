package dev.mallard.chain.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.etcd.EtcdLedger;
import dev.mallard.chain.etcd.EtcdMember;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.Transaction;
import dev.mallard.chain.log.LogLedger;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Opens file and etcd ledgers of block versions 1 and 2, with their payload files, and appends new
 * blocks to them.
 */
class ReleasedLedgerTest {
  private static final Path VERSION_1 = Path.of("src/test/fixtures/1b2c32ae");

  @TempDir Path folder;

  static List<Path> releasesWithDigests() {
    return List.of(
        Path.of("src/test/fixtures/46f7d67f"),
        Path.of("src/test/fixtures/01c387d3"),
        Path.of("src/test/fixtures/f25eae4b4"),
        Path.of("src/test/fixtures/5c1ed1e79"));
  }

  @Test
  void theReleasedFileLedgerOpensIntact() throws IOException {
    assertIntact(fileLedger(VERSION_1));
  }

  @Test
  @Tag("system")
  void theReleasedEtcdLedgerOpensIntact() throws Exception {
    try (EtcdMember member = EtcdMember.start(folder);
        EtcdLedger ledger = new EtcdLedger(member.url())) {
      load(VERSION_1, ledger);
      assertIntact(ledger);
    }
  }

  @ParameterizedTest
  @MethodSource("releasesWithDigests")
  void theReleasedFileLedgerWithDigestsOpensIntact(Path release) throws IOException {
    assertIntactWithDigests(release, fileLedger(release));
  }

  @ParameterizedTest
  @MethodSource("releasesWithDigests")
  @Tag("system")
  void theReleasedEtcdLedgerWithDigestsOpensIntact(Path release) throws Exception {
    try (EtcdMember member = EtcdMember.start(folder);
        EtcdLedger ledger = new EtcdLedger(member.url())) {
      load(release, ledger);
      assertIntactWithDigests(release, ledger);
    }
  }

  @Test
  void aNewerBlockIsRefusedAsNewerAndNothingIsAppended() throws IOException {
    Ledger ledger = fileLedger(VERSION_1);
    assertTrue(ledger.append(5, "{\"version\":3}".getBytes(StandardCharsets.UTF_8)));
    LedgerDesk client = new LedgerDesk(LedgerSample.OWN, ledger, LedgerSample.CLOCK);
    String message =
        assertThrows(
                IOException.class,
                () -> client.send(LedgerSample.OTHER, List.of(LedgerSample.MESSAGE)))
            .getMessage();
    assertTrue(message.contains("block 5 was written by a newer version"), message);
    assertEquals(5, ledger.newest());
  }

  @Test
  void aVersionMustBeAPositiveNumber() {
    for (String version : List.of("0", "1.5", "null", "\"1\"")) {
      byte[] block = ("{\"version\":" + version + "}\t").getBytes(StandardCharsets.UTF_8);
      String message =
          assertThrows(IOException.class, () -> new BlockCodec().decode(1, block)).getMessage();
      assertTrue(message.contains("not a positive integer"), message);
    }
  }

  private Ledger fileLedger(Path release) throws IOException {
    return new LogLedger(
        Files.copy(release.resolve("file-ledger.txt"), folder.resolve("released")));
  }

  private static void load(Path release, EtcdLedger ledger) throws IOException {
    for (String line : Files.readAllLines(release.resolve("etcd-ledger.txt"))) {
      String[] row = line.split(" ", -1);
      for (int version = 0; version < Integer.parseInt(row[1]); version++) {
        ledger
            .member()
            .commit(new Transaction().put(Key.of(row[0]), Bytes.fromBase64String(row[2])));
      }
    }
  }

  private void assertIntact(Ledger released) throws IOException {
    LogLedger.create(folder.resolve("fresh"));
    LedgerSample.write(new LogLedger(folder.resolve("fresh")));
    assertEquals(4, released.newest());
    assertSameBlocks(
        released,
        new LogLedger(folder.resolve("fresh")),
        stored -> "{\"version\":1," + stored.substring(1));
    LedgerDesk client = LedgerDesk.of(released, LedgerSample.CLOCK);
    assertEquals(
        List.of(LedgerSample.delivered()),
        client.blocks().newest().arrival().orElseThrow().storedEntries());
    long sent = client.link(LedgerSample.OTHER).sent().count();
    assertEquals(sent + 1, client.send(LedgerSample.OTHER, List.of(LedgerSample.MESSAGE)));
  }

  private void assertIntactWithDigests(Path release, Ledger released) throws IOException {
    Path fresh = folder.resolve("fresh");
    LogLedger.create(fresh);
    DigestLedgerSample.write(() -> new LogLedger(fresh), folder.resolve("fresh-payloads"));
    assertEquals(DigestLedgerSample.BLOCKS, released.newest());
    List<LedgerBlock> blocks =
        assertSameBlocks(released, new LogLedger(fresh), UnaryOperator.identity());
    List<OutboxEntry> references =
        blocks.stream()
            .filter(block -> block.number() > DigestLedgerSample.SWITCH_BLOCK)
            .flatMap(block -> block.sentTo(LedgerSample.OTHER).entries().stream())
            .toList();
    try (LedgerDesk client = DigestLedgerSample.client(released, copyPayloads(release), true)) {
      assertEquals(
          Optional.of(DigestLedgerSample.SWITCH_BLOCK), client.digestsFrom(LedgerSample.OTHER));
      assertEquals(
          List.of(DigestLedgerSample.SIGNED.payload(), DigestLedgerSample.UNSIGNED.payload()),
          new PayloadResolver(client)
              .resolve(LedgerSample.OTHER, references).stream().map(OutboxEntry::payload).toList());
      assertTrue(
          client.sendDigest(LedgerSample.OTHER, Bytes.of(9), Bytes.of(10), LedgerSample.MESSAGE));
      assertEquals(DigestLedgerSample.BLOCKS + 1, released.newest());
    }
  }

  private Path copyPayloads(Path release) throws IOException {
    Path copy = Files.createDirectory(folder.resolve("payloads"));
    try (Stream<Path> files = Files.list(release.resolve("payloads"))) {
      for (Path file : files.toList()) {
        Files.copy(file, copy.resolve(file.getFileName()));
      }
    }
    return copy;
  }

  /**
   * Asserts that the blocks written by an earlier release are linked by their parent hashes and
   * match those that the current code wrote to {@code fresh}. Returns the release's blocks.
   *
   * @param toCurrent converts a released block's text to the current encoding
   */
  private static List<LedgerBlock> assertSameBlocks(
      Ledger released, Ledger fresh, UnaryOperator<String> toCurrent) throws IOException {
    BlockCodec codec = new BlockCodec();
    List<LedgerBlock> blocks = new ArrayList<>();
    Hash32 parent = Hash32.ZERO;
    for (long number = 1; number <= released.newest(); number++) {
      byte[] stored = released.read(number, 1).get(number);
      LedgerBlock block = codec.decode(number, stored);
      String expected = toCurrent.apply(text(stored));
      assertEquals(expected, text(codec.encode(block)));
      assertEquals(withoutRandom(expected), withoutRandom(text(fresh.read(number, 1).get(number))));
      assertEquals(parent, block.head().parentHash());
      parent = block.ref().hash();
      blocks.add(block);
    }
    return blocks;
  }

  private static String text(byte[] block) {
    return new String(block, StandardCharsets.ISO_8859_1);
  }

  /**
   * Removes the values that differ between runs from a block's JSON: the random writer id, and the
   * parent hash, which depends on the parent's writer id.
   */
  private static String withoutRandom(String block) {
    return block.replaceAll("\"(writer|parent)\":\"[^\"]*\"", "$1");
  }
}
