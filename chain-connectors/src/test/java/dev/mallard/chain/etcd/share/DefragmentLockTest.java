package dev.mallard.chain.etcd.share;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.Fence;
import dev.mallard.chain.etcd.EtcdException;
import dev.mallard.chain.etcd.EtcdLedger;
import dev.mallard.chain.etcd.EtcdMember;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.Transaction;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
final class DefragmentLockTest {
  private static final Duration TURN = Duration.ofMinutes(1);

  @AutoClose private EtcdMember member;
  @AutoClose private EtcdLedger ledger;
  private long nanos;
  private DefragmentLock first;
  private DefragmentLock second;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    member = EtcdMember.start(folder, List.of("--quota-backend-bytes=" + (4 << 20)));
    ledger = new EtcdLedger(member.url());
    first = new DefragmentLock(ledger, () -> nanos);
    second = new DefragmentLock(ledger, () -> nanos);
  }

  private void raiseAlarm() {
    Transaction write = new Transaction().put(Key.of("k"), Bytes.wrap(new byte[100_000]));
    assertThrows(
        EtcdException.class,
        () -> {
          for (int i = 0; i < 10_000; i++) {
            ledger.member().commit(write);
          }
        });
  }

  @Test
  void holdersTakeTurnsAcrossRefills() throws IOException {
    for (int turn = 0; turn < 40; turn++) {
      DefragmentLock holder = turn % 2 == 0 ? first : second;
      assertTrue(holder.tryAcquire(TURN));
      assertFalse((turn % 2 == 0 ? second : first).tryAcquire(TURN));
      holder.release();
    }
  }

  @Test
  void aCrashedHolderIsReplacedAndCannotReleaseItsSuccessor() throws IOException {
    assertTrue(first.tryAcquire(TURN));
    assertFalse(second.tryAcquire(TURN));
    nanos += TURN.toNanos() - 1;
    assertFalse(second.tryAcquire(TURN));
    nanos++;
    assertFalse(second.tryAcquire(TURN), "this attempt ends the other turn");
    assertTrue(second.tryAcquire(TURN));

    first.release();

    assertFalse(first.tryAcquire(TURN));
  }

  @Test
  void anInterruptedHolderLeavesItsTurnToExpire() throws IOException {
    assertTrue(first.tryAcquire(TURN));
    assertThrows(
        InterruptedIOException.class,
        () ->
            first.releaseAfter(() -> {
              throw new InterruptedIOException();
            }));
    first.release();
    assertFalse(second.tryAcquire(TURN));
    nanos += TURN.toNanos();
    assertFalse(second.tryAcquire(TURN), "this attempt ends the other turn");
    assertTrue(second.tryAcquire(TURN));
  }

  @Test
  void aResponseEndsTheTurnAndShowsProgress() throws IOException {
    assertTrue(first.tryAcquire(TURN));
    first.releaseAfter(ledger.member()::defragment);
    Fence fence = new Fence();
    assertTrue(fence.run(() -> second.tryAcquire(TURN)));
    assertTrue(fence.requests() > 0);
  }

  @Test
  void underAnAlarmAMemberWaitsForItsTurn() throws IOException {
    CopySpaceReclaimer space = new CopySpaceReclaimer(ledger);
    space.maintain();
    raiseAlarm();
    assertTrue(first.tryAcquire(TURN));

    space.maintain();
    assertTrue(ledger.member().status().dbBytes() > 3 << 20);

    first.release();
    space.maintain();
    assertTrue(ledger.member().status().dbBytes() < 1 << 20);
    assertEquals(List.of(), ledger.member().status().alarms());
  }
}
