package dev.mallard.chain.evm.internal.registry;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.SignedStatement;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("EPOCH-7")
final class SlashingConditionTest {
  private static final long SENT = 10;

  /** Returns a fake accumulator that encodes the count. */
  private static Hash32 acc(long count) {
    return Hash32.of(
        Bytes.concatenate(Bytes.wrap(new byte[24]), Bytes.ofUnsignedLong(count)).toArray());
  }

  private static SlashingCondition evaluate(long sequence, long count, Hash32 acc, boolean isOld)
      throws Exception {
    SignedStatement statement =
        new SignedStatement(
            new StreamId(new RsmId(1), new RsmId(2)),
            new Epoch(7),
            sequence,
            count,
            acc,
            Hash32.ZERO,
            Bytes.EMPTY);
    return SlashingCondition.evaluate(
        statement, SENT, isOld, at -> at < 3 ? Optional.empty() : Optional.of(acc(at)));
  }

  /**
   * A statement that matches entries which the chain sent is not slashable, because an honest node
   * may sign it. That holds for any epoch and header, and for any bundle number up to the entry
   * count.
   */
  @Test
  void attestingToSentEntriesIsNotSlashable() throws Exception {
    for (long count = 3; count <= SENT; count++) {
      for (long sequence = 1; sequence <= count; sequence++) {
        assertEquals(SlashingCondition.TRUE, evaluate(sequence, count, acc(count), false));
        assertEquals(SlashingCondition.TRUE, evaluate(sequence, count, acc(count), true));
      }
    }
  }

  @Test
  void aWrongAccumulatorIsSlashable() throws Exception {
    assertEquals(SlashingCondition.LIE, evaluate(1, SENT, acc(SENT - 1), false));
    assertEquals(SlashingCondition.LIE, evaluate(1, 3, acc(4), false));
  }

  /**
   * An honest signer may have seen a block before this node, and so may sign more entries than this
   * node knows of.
   */
  @Test
  void anUnreachedCountIsSlashableOnlyAfterLaterBlocksAreFinal() throws Exception {
    for (long count : new long[] {SENT + 1, Long.MAX_VALUE, -1}) {
      assertEquals(SlashingCondition.TOO_EARLY, evaluate(1, count, acc(0), false));
      assertEquals(SlashingCondition.LIE, evaluate(1, count, acc(0), true));
    }
  }

  @Test
  void moreBundlesThanEntriesIsSlashable() throws Exception {
    assertEquals(SlashingCondition.LIE, evaluate(5, 4, acc(4), false));
    assertEquals(SlashingCondition.LIE, evaluate(-1, 4, acc(4), false));
  }

  @Test
  void aCountBeyondTheAvailableHistoryIsTooLate() throws Exception {
    assertEquals(SlashingCondition.TOO_LATE, evaluate(1, 2, acc(9), true));
  }
}
