package dev.mallard.chain.kit;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.ledger.Ledger;
import dev.mallard.chain.ledger.LedgerMessage;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The conformance test kit for a {@link Ledger}. Extend it, and implement {@link #create} for your
 * ledger.
 */
public abstract class LedgerKit extends ConnectorKit {
  private static final int WRITERS = 4;
  private static final int BLOCKS = 40;

  /**
   * Creates an empty ledger.
   *
   * @param folder an empty directory that is removed after the test
   * @return a factory that opens a new, independent handle to that ledger on each call, as another
   *     process would
   */
  protected abstract Callable<Ledger> create(Path folder) throws Exception;

  @Override
  protected final ChainUnderTest open(Path folder) throws Exception {
    return new LedgerUnderTest(create(folder));
  }

  @Test
  final void blocksAreReadBackByteForByte(@TempDir Path folder) throws Exception {
    byte[] block = new byte[LedgerMessage.PAYLOAD_BYTES_MAX];
    new SplittableRandom(1).nextBytes(block);
    try (Ledger ledger = create(folder).call()) {
      assertEquals(0, ledger.newest());
      assertFalse(ledger.append(2, block), "a gap");
      assertTrue(ledger.append(1, block));
      assertFalse(ledger.append(1, new byte[1]), "a number that is taken");
      assertArrayEquals(block, ledger.read(1, 10).get(1L));
    }
  }

  @Test
  final void racingWritersGetEachNumberOnce(@TempDir Path folder) throws Exception {
    Callable<Ledger> opener = create(folder);
    Callable<Integer> writer =
        () -> {
          int won = 0;
          try (Ledger ledger = opener.call()) {
            for (long next = 1; next <= BLOCKS; next = ledger.newest() + 1) {
              won += ledger.append(next, new byte[1]) ? 1 : 0;
            }
          }
          return won;
        };
    int won = 0;
    try (ExecutorService threads = Executors.newFixedThreadPool(WRITERS)) {
      for (Future<Integer> each : threads.invokeAll(Collections.nCopies(WRITERS, writer))) {
        won += each.get();
      }
    }
    assertEquals(BLOCKS, won, "appends that succeeded");
  }

  @Test
  final void releasingLeavesTheOtherBlocks(@TempDir Path folder) throws Exception {
    try (Ledger ledger = create(folder).call()) {
      for (byte number = 1; number <= 4; number++) {
        assertTrue(ledger.append(number, new byte[] {number}));
      }
      assertEquals(Set.of(2L), ledger.read(2, 1).keySet(), "no more blocks than were asked for");
      ledger.release(2, 3);
      assertEquals(4, ledger.newest(), "the newest block, which was not released");
      assertFalse(ledger.append(2, new byte[1]), "a number that was released");
      assertFalse(ledger.read(2, 1).isEmpty(), "the next existing block");
      assertArrayEquals(new byte[] {1}, ledger.read(1, 1).get(1L));
      assertArrayEquals(new byte[] {4}, ledger.read(4, 1).get(4L));
    }
  }
}
