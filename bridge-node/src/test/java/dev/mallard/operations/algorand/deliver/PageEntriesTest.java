package dev.mallard.operations.algorand.deliver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.PayloadHash;
import dev.mallard.chain.algorand.internal.contracts.model.Page;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests how a command verifies the entries that a node supplies, which Algorand's Inbox has
 * accepted but not yet executed.
 */
@Tag("AVM-3")
final class PageEntriesTest {
  private static final StreamId STREAM = StreamId.parse("1-2");

  /**
   * The Inbox's storage box in this test (a page) covers entries 65 to 128. The delivery that
   * created it began earlier, at entry 61.
   */
  @ParameterizedTest
  @ValueSource(ints = {70, 128})
  void takesOnlyTheAcceptedEntries(int count) throws IOException {
    List<OutboxEntry> entries = new ArrayList<>();
    Hash32 reached = Hash32.ZERO;
    Bytes hashes = Bytes.EMPTY;
    for (long index = 61; index <= count; index++) {
      entries.add(
          new OutboxEntry(index, Bytes.EMPTY, Bytes.EMPTY, 0, 0, 0, BigInteger.ZERO, Bytes.EMPTY));
      Hash32 hash = new KeccakAccumulator().entryHash(STREAM, entries.getLast());
      reached = KeccakAccumulator.extend(reached, hash);
      hashes =
          index > 64 && count == 128
              ? Bytes.concatenate(hashes, Bytes.wrap(hash.toBytes()))
              : hashes;
    }
    Hash32 acc = count == 128 ? Hash32.ZERO : reached;
    List<Long> dues = new ArrayList<>(Collections.nCopies(Page.ENTRIES, 0L));
    dues.set(1, 9L);
    Page page =
        new Page(
            1, dues, new Page.Base(60, 60, 1, Hash32.ZERO), PayloadHash.SHA_256.digest(hashes));

    assertEquals(
        new PageEntries(List.of(entries.get(5)), hashes),
        PageEntries.verify(STREAM, page, entries, acc));
    entries.set(5, entries.get(5).withPayload(Bytes.of(1)));
    assertThrows(IOException.class, () -> PageEntries.verify(STREAM, page, entries, acc));
  }
}
