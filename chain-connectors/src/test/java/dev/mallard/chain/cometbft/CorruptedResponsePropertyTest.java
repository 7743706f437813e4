package dev.mallard.chain.cometbft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

/** Tests the verifier with recorded RPC responses that were corrupted in transit. */
final class CorruptedResponsePropertyTest {
  /** A response with any one byte changed proves either the original block or no block. */
  @Property(tries = 2_000)
  void corruptedResponseNeverProvesAnotherBlock(
      @ForAll @IntRange(max = 1 << 20) int position,
      @ForAll @IntRange(min = 32, max = 126) int character) {
    byte[] changed = RecordedBlocksTest.LATER.clone();
    changed[position % changed.length] = (byte) character;
    try {
      if (RecordedBlocksTest.verify(changed) instanceof Verdict.Verified(VerifiedBlock block)) {
        assertEquals(
            RecordedBlocksTest.PARSER.signedHeader(RecordedBlocksTest.LATER).header().head(),
            block.header().head());
      }
    } catch (IOException malformed) {
      assertTrue(malformed.getMessage().contains("response"), malformed.getMessage());
    }
  }
}
