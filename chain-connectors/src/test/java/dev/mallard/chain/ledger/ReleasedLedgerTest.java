package dev.mallard.chain.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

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
import java.util.List;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReleasedLedgerTest {
  private static final Path RELEASE = Path.of("src/test/fixtures/1b2c32ae");

  @TempDir Path folder;

  @Test
  void theReleasedFileLedgerOpensWhole() throws IOException {
    assertWhole(fileLedger());
  }

  @Test
  @Tag("system")
  void theReleasedEtcdLedgerOpensWhole() throws Exception {
    try (EtcdMember member = EtcdMember.start(folder);
        EtcdLedger ledger = new EtcdLedger(member.url())) {
      for (String line : Files.readAllLines(RELEASE.resolve("etcd-ledger.txt"))) {
        String[] row = line.split(" ", -1);
        for (int version = 0; version < Integer.parseInt(row[1]); version++) {
          ledger
              .member()
              .commit(new Transaction().put(Key.of(row[0]), Bytes.fromBase64String(row[2])));
        }
      }
      assertWhole(ledger);
    }
  }

  @Test
  void aNewerBlockIsRefusedAsNewerAndNothingIsAppended() throws IOException {
    Ledger ledger = fileLedger();
    assertTrue(ledger.append(5, "{\"version\":3}".getBytes(StandardCharsets.UTF_8)));
    LedgerDesk desk = new LedgerDesk(LedgerSample.OWN, ledger, LedgerSample.CLOCK);
    String message =
        assertThrows(
                IOException.class,
                () -> desk.send(LedgerSample.OTHER, List.of(LedgerSample.MESSAGE)))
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
      assertTrue(message.contains("not a number from 1"), message);
    }
  }

  private Ledger fileLedger() throws IOException {
    return new LogLedger(
        Files.copy(RELEASE.resolve("file-ledger.txt"), folder.resolve("released")));
  }

  private void assertWhole(Ledger released) throws IOException {
    LogLedger.create(folder.resolve("fresh"));
    LedgerSample.write(new LogLedger(folder.resolve("fresh")));
    Ledger fresh = new LogLedger(folder.resolve("fresh"));
    BlockCodec codec = new BlockCodec();
    assertEquals(4, released.newest());
    Hash32 parent = Hash32.ZERO;
    for (long number = 1; number <= 4; number++) {
      byte[] stored = released.read(number, 1).get(number);
      LedgerBlock block = codec.decode(number, stored);
      String expected = "{\"version\":1," + text(stored).substring(1);
      assertEquals(expected, text(codec.encode(block)));
      assertEquals(withoutRandom(expected), withoutRandom(text(fresh.read(number, 1).get(number))));
      assertEquals(parent, block.head().parentHash());
      parent = block.ref().hash();
    }
    LedgerDesk desk = LedgerDesk.of(released, LedgerSample.CLOCK);
    assertEquals(
        List.of(LedgerSample.delivered()), desk.blocks().newest().arrival().orElseThrow().kept());
    long sent = desk.link(LedgerSample.OTHER).sent().count();
    assertEquals(sent + 1, desk.send(LedgerSample.OTHER, List.of(LedgerSample.MESSAGE)));
  }

  private static String text(byte[] block) {
    return new String(block, StandardCharsets.ISO_8859_1);
  }

  /** The writer's mark is random, and the parent's hash covers it. */
  private static String withoutRandom(String block) {
    return block.replaceAll("\"(writer|parent)\":\"[^\"]*\"", "$1");
  }
}
