package dev.mallard.chain.algorand.internal.read;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.algorand.internal.contracts.TokenEvent;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Test;

final class PayoutLogTest {
  private static final long BRIDGE = 7;
  private static final RsmId REMOTE = new RsmId(2);
  private static final BlockHead BLOCK =
      new BlockHead(new BlockRef(1, Hash32.ZERO), Hash32.ZERO, 1);

  private static Bytes delayed(long chain, boolean isRefund) {
    return Bytes.concatenate(
        TokenEvent.DELAYED.selector(),
        Bytes.ofUnsignedLong(chain),
        Bytes.ofUnsignedLong(1),
        Bytes.of(isRefund ? 0x80 : 0),
        Bytes.repeat((byte) -1, 28));
  }

  private static Optional<InboxEvent> event(long application, Bytes log) {
    return new PayoutLog(Hash32.ZERO, application, log, /* isRelease= */ false)
        .translate(BRIDGE, REMOTE, BLOCK).stream().reduce((_, last) -> last);
  }

  @Test
  void theLongestWaitEndsAtATimeThatPeersAccept() {
    var delayed = (InboxEvent.TransferDelayed) event(BRIDGE, delayed(2, false)).orElseThrow();
    assertEquals(
        Instant.parse("9999-12-31T23:59:59Z").toEpochMilli(), delayed.delay().untilMillis());
  }

  @Test
  void otherApplicationsAndConnectionsAreIgnored() {
    assertEquals(Optional.empty(), event(BRIDGE + 1, delayed(2, false)));
    assertEquals(Optional.empty(), event(BRIDGE + 1, TokenEvent.DELAYED.selector()));
    assertEquals(Optional.empty(), event(BRIDGE, delayed(3, false)));
  }

  @Test
  void theDelayedRefundOfAClaimIsReported() {
    var delayed = (InboxEvent.TransferDelayed) event(BRIDGE, delayed(2, true)).orElseThrow();
    assertEquals(true, delayed.isRefund());
  }

  @Test
  void aDelayThatAReleaseRepeatsIsIgnored() {
    PayoutLog log = new PayoutLog(Hash32.ZERO, BRIDGE, delayed(2, true), /* isRelease= */ true);
    assertEquals(List.of(), log.translate(BRIDGE, REMOTE, BLOCK));
  }

  @Test
  void aPaidRefundNamesItsTransfer() {
    Bytes paid =
        Bytes.concatenate(
            TokenEvent.PAID.selector(),
            Bytes.ofUnsignedLong(2),
            Bytes.ofUnsignedLong(5),
            Bytes.of(0x80),
            Bytes.repeat((byte) 1, 48));
    assertEquals(
        Optional.of(InboxEvent.DelayEnded.refundPaid(BLOCK, Hash32.ZERO, 5)), event(BRIDGE, paid));
  }
}
