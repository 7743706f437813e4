package dev.mallard.chain.ledger;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import dev.mallard.chain.log.LogLedger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A damaged block is refused with an {@link IOException}; one that is read can be written. */
public final class LedgerBlockFuzzer {
  private static final BlockCodec CODEC = new BlockCodec();

  private LedgerBlockFuzzer() {}

  /** The blocks of {@link LedgerSample}. */
  public static List<byte[]> seeds() throws IOException {
    Path file = Files.createDirectories(Path.of("target", "fuzz")).resolve("sample-ledger");
    Files.deleteIfExists(file);
    LogLedger.create(file);
    try (Ledger ledger = new LogLedger(file)) {
      LedgerSample.write(ledger);
      return List.copyOf(ledger.read(1, (int) ledger.newest()).values());
    }
  }

  /** Reads the input as a block. */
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
