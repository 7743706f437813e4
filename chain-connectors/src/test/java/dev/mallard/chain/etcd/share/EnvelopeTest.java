package dev.mallard.chain.etcd.share;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyRange;
import dev.mallard.stake.BridgeAddress;
import java.util.Collections;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class EnvelopeTest {
  private static final Rules RULES =
      new Rules(
          7,
          Rules.Kind.MIRROR,
          List.of(new Share(Key.of("a"), Key.of("b"), Share.Way.IN)),
          BridgeAddress.ZERO,
          0);
  private static final RecoveryPoint POINT = new RecoveryPoint(7, 5, true, 9);

  /** The expected bytes are those that release 0.1.0 (commit 1b2c32ae) writes. */
  @Test
  void storedFormatsKeepTheirBytes() {
    Change put = Change.of(Change.Kind.PUT, 0, KeyRange.of(Key.of("k")), Bytes.of(1), 4);
    assertEquals(
        "0x0a140a080807100518012009" + "1a081a016b30045a0101",
        Envelope.of(new Batch(List.of(put), POINT)).toHexString());
    assertEquals(
        "0x080712064d4952524f521a0a0a01611201621a02494e2214" + "00".repeat(20),
        RULES.toBytes().toHexString());
    assertEquals(
        "0x0801100218032004280532016b",
        new Bookmark(1, 2, 3, 4, 5, Key.of("k")).toBytes().toHexString());
    assertEquals(
        new ApplyProgress(3, List.of(), 1, POINT, Staging.NONE, 0),
        ApplyProgress.read(Bytes.fromHexString("0x0803180122080807100518012009")));
  }

  @Test
  @Tag("G-4")
  void tooManyFieldsAreRefusedBeforeTheyAreParsed() {
    Change empty = Change.of(Change.Kind.PUT, 0, KeyRange.of(Key.EMPTY), Bytes.EMPTY, 0);
    Bytes changes =
        Envelope.of(new Batch(Collections.nCopies(2 * Batch.CHANGES_MAX, empty), POINT));
    for (Bytes message :
        List.of(changes, Bytes.fromHexString("7800".repeat(100)), Bytes.fromHexString("7b7c"))) {
      assertThrows(IllegalArgumentException.class, () -> Envelope.read(message));
    }
  }
}
