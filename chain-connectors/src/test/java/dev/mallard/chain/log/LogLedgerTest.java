package dev.mallard.chain.log;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LogLedgerTest {
  private static final int WRITERS = 4;
  private static final int BLOCKS = 200;

  @TempDir private Path folder = Path.of("");
  private Path file = Path.of("");

  @BeforeEach
  void create() throws IOException {
    file = folder.resolve("blocks.log");
    LogLedger.create(file);
  }

  @Test
  void anUnfinishedLineIsIgnoredAndOverwritten() throws IOException {
    LogLedger ledger = new LogLedger(file);
    assertTrue(ledger.append(1, bytes("one")));
    Files.writeString(file, "2 half a blo", StandardOpenOption.APPEND);
    assertEquals(1, ledger.newest());
    assertEquals(1, ledger.read(1, 10).size());
    assertTrue(ledger.append(2, bytes("two")));
    assertEquals("1 one\n2 two\n", Files.readString(file));
  }

  @Test
  void everyBlockIsFoundWhateverItsLength() throws IOException {
    LogLedger ledger = new LogLedger(file);
    for (int i = 1; i <= BLOCKS; i++) {
      assertTrue(ledger.append(i, bytes("x".repeat(i * i))));
    }
    for (int i = 1; i <= BLOCKS; i++) {
      assertArrayEquals(bytes("x".repeat(i * i)), ledger.read(i, 1).get((long) i));
    }
    assertThrows(IOException.class, () -> ledger.read(BLOCKS + 1, 1));
  }

  @Test
  void racingWritersGiveEachNumberOnce() throws Exception {
    try (ExecutorService writers = Executors.newFixedThreadPool(WRITERS)) {
      List<Future<Integer>> wins = new ArrayList<>();
      for (int i = 0; i < WRITERS; i++) {
        String name = "writer " + i;
        wins.add(writers.submit(() -> write(name)));
      }
      int won = 0;
      for (Future<Integer> win : wins) {
        won += win.get();
      }
      assertEquals(BLOCKS, won);
    }
    assertEquals(BLOCKS, new LogLedger(file).newest());
    assertEquals(BLOCKS, Files.readAllLines(file).size());
  }

  private int write(String name) throws IOException {
    LogLedger ledger = new LogLedger(file);
    int won = 0;
    for (int number = 1; number <= BLOCKS; number++) {
      won += ledger.append(number, bytes(name)) ? 1 : 0;
    }
    return won;
  }

  @Test
  void aFileThatIsNotALedgerIsRejectedWithAMessage() throws IOException {
    Files.writeString(file, "hello\n");
    IOException failure = assertThrows(IOException.class, () -> new LogLedger(file).newest());
    assertFalse(String.valueOf(failure.getMessage()).isEmpty());
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }
}
