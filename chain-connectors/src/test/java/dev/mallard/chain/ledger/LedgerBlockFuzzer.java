package dev.mallard.chain.ledger;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import dev.mallard.chain.log.LogLedger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Fuzzes the block codec: a corrupt block must be rejected with an {@link IOException}, and a
 * decoded block must survive a round trip.
 */
public final class LedgerBlockFuzzer {
  private static final BlockCodec CODEC = new BlockCodec();

  private LedgerBlockFuzzer() {}

  /** Returns the blocks of {@link LedgerSample} as the seed corpus. */
  public static List<byte[]> seeds() throws IOException {
    Path file = Files.createDirectories(Path.of("target", "fuzz")).resolve("sample-ledger");
    Files.deleteIfExists(file);
    LogLedger.create(file);
    try (Ledger ledger = new LogLedger(file)) {
      LedgerSample.write(ledger);
      return List.copyOf(ledger.read(1, (int) ledger.newest()).values());
    }
  }

  /** Decodes the input as a block, and checks that its encoding is stable. */
  public static void fuzzerTestOneInput(byte[] input) throws IOException {
    LedgerBlock block;
    try {
      block = CODEC.decode(2, input);
    } catch (IOException refused) {
      return;
    }
    byte[] written = CODEC.encode(block);
    assertArrayEquals(written, CODEC.encode(CODEC.decode(2, written)));
  }
}
