package dev.mallard.chain.algorand.internal.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import java.io.IOException;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@Tag("clients")
@ExtendWith(SharedAlgod.class)
class NoticeTest {
  private static final long NOTICE = TestBridge.NOTICE_SECONDS;

  private final TestBridge bridge;
  private final TestRemote remote;

  NoticeTest(DevAlgod algod) throws IOException {
    bridge = TestBridge.start(algod, 1);
    remote = bridge.connect(4, 2);
  }

  @Test
  void anExpiredSetIsReplacedAfterNoticeAndItsPendingEntriesStillSettle() throws IOException {
    OutboxEntry pending = remote.message(TestRemote.DAPP, 0, Bytes.EMPTY);
    remote.acceptAll();
    bridge.passSeconds(30 * TestBridge.DAY + 1);
    remote.message(TestRemote.DAPP, 0, Bytes.EMPTY);
    bridge.assertRefused("the validator set has expired", remote.accept(2));
    bridge.assertRefused("no replacement is announced", renew(5));

    announce();
    assertReadyAfter(NOTICE);
    bridge.assertRefused(
        "not a later one",
        bridge.inbox().renewTable(bridge.admin(), remote.chain(), remote.firstTable()));
    bridge.assertRefused(
        "does not have this role",
        bridge.inbox().renewTable(bridge.user(), remote.chain(), remote.newTable(5, 4)));
    bridge.run(renew(5));

    assertEquals(
        List.of(
            SystemPayloads.notice(true),
            SystemPayloads.notice(false),
            SystemPayloads.confirmation(5)),
        sent());
    assertEquals(1, remote.source().replacements());
    bridge.assertRefused("no replacement is announced", renew(6));
    assertEquals(1, remote.deliver(pending).index());
    assertEquals(2, remote.source().count());
    bridge.assertSolvent();
  }

  @Test
  void aPauseRestartsTheNoticeOnBothChains() throws IOException {
    announce();
    bridge.passSeconds(NOTICE - 10);
    bridge.run(bridge.inbox().pause(bridge.guardian(), remote.chain()));
    bridge.passSeconds(100);
    bridge.run(bridge.inbox().resume(bridge.guardian(), remote.chain()));

    assertEquals(List.of(SystemPayloads.notice(true), SystemPayloads.DISTURBANCE), sent());
    assertReadyAfter(NOTICE);
  }

  @Test
  void theOtherChainsDisturbanceRestartsTheNoticeAfterTheLongestPause() throws IOException {
    announce();
    bridge.passSeconds(100);
    remote.deliver(remote.system(SystemPayloads.DISTURBANCE));
    assertReadyAfter(7 * TestBridge.DAY + NOTICE);
  }

  @Test
  void theOtherChainsNewestNoticeCountsInAnyOrderOfExecution() throws IOException {
    OutboxEntry ended = remote.system(SystemPayloads.notice(false));
    remote.deliver(remote.system(SystemPayloads.notice(true)));
    remote.deliver(ended);
    assertTrue(remote.stream().isAnnouncedThere());
  }

  @Test
  void anAnnouncementLapsesAndThenAnyAccountMayWithdrawIt() throws IOException {
    Transaction withdraw = bridge.outbox().withdrawReplacement(bridge.user(), remote.chain());
    announce();
    bridge.passSeconds(NOTICE + 14 * TestBridge.DAY);
    bridge.assertRefused("only the administrator", withdraw);
    bridge.passSeconds(1);
    bridge.assertRefused("the announcement has lapsed", renew(2));

    bridge.run(withdraw);

    assertEquals(List.of(SystemPayloads.notice(true), SystemPayloads.notice(false)), sent());
  }

  private void announce() throws IOException {
    bridge.run(bridge.outbox().announceReplacement(bridge.admin(), remote.chain()));
  }

  private void assertReadyAfter(long seconds) throws IOException {
    bridge.passSeconds(seconds - 1);
    bridge.assertRefused("Outbox: the notice has not passed", renew(9));
    bridge.passSeconds(1);
    bridge.plan(List.of(renew(9)));
  }

  private Transaction renew(long epoch) throws IOException {
    return bridge.inbox().renewTable(bridge.admin(), remote.chain(), remote.newTable(epoch, 126));
  }

  private List<Bytes> sent() {
    return remote.sent().stream().map(OutboxEntry::payload).toList();
  }
}
