package dev.mallard.node.store.index;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.picsou.internal.journal.StoreFixtures;
import dev.mallard.picsou.internal.kv.RecordReader;
import dev.mallard.picsou.internal.kv.StoreException;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Test;

/**
 * Tests that a damaged record of the message index is rejected when it is decoded, not later when
 * it is used.
 */
class StageRangeTest {
  /** Bytes that have the length of an encoded {@code TransferDelay}, but an unknown state code. */
  private static final Bytes INVALID_DELAY = Bytes.fromHexString("ff".repeat(17));

  @Test
  void outcomesMustMatchTheRangeAndExist() {
    assertDamaged(StageTable.FINAL, range(3, Bytes.of(1, 2), Bytes.EMPTY), "2 outcomes");
    assertDamaged(StageTable.FINAL, range(2, Bytes.of(1, 99), Bytes.EMPTY), "99");
  }

  @Test
  void aDelayMustHaveAKnownStateButAReasonMayBeAnything() throws StoreException {
    StageRange range = range(1, Bytes.EMPTY, INVALID_DELAY);
    assertDamaged(StageTable.DELAY, range, "damaged");
    assertEquals(range, roundTrip(StageTable.REASON, range));
  }

  private static StageRange range(long last, Bytes outcomes, Bytes note) {
    return new StageRange(1, last, 0, Optional.empty(), outcomes, note);
  }

  private static StageRange roundTrip(int kind, StageRange range) throws StoreException {
    StageTable.StreamKind streamKind = new StageTable.StreamKind(StoreFixtures.OUT, kind);
    byte[] record =
        StoreFixtures.bytes(IndexColumns.STAGE, new IndexColumns.StoredRange(streamKind, range));
    return IndexColumns.STAGE
        .decode(streamKind.key(range.first()), new RecordReader(record, () -> "the record"))
        .range();
  }

  private static void assertDamaged(int kind, StageRange range, String reason) {
    String message = assertThrows(StoreException.class, () -> roundTrip(kind, range)).getMessage();
    assertTrue(message.contains("is damaged") && message.contains(reason), message);
  }
}
