package dev.mallard.chain.algorand.internal.token;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.chain.algorand.internal.app.TestBridge;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Stored entries cause no payout while their source's validator set is expired. */
@Tag("clients")
@Tag("AVM-8")
class ExpiredSetTest extends TokenFixture {
  private static final String EXPIRED = "the validator set has expired";
  private static final long AMOUNT = 10;

  private final OutboxEntry sent;

  ExpiredSetTest(DevAlgod algod) throws IOException {
    super(algod);
    sent = send(usd, AMOUNT);
  }

  @Test
  void aClaimAtTheTokenBridgeWaitsForTheReplacement() throws IOException {
    OutboxEntry cancellation = peer.cancel(sent);
    remote.deliver(cancellation);
    expire();

    assertWaitsForTheReplacement(client.claim(bridge.user(), TestPeer.ticket(sent), cancellation));
  }

  @Test
  void aClaimAtTheInboxWaitsForTheReplacement() throws IOException {
    bridge.run(bridge.outbox().noteAcc(bridge.user(), peer.chain()));
    OutboxEntry cancellation = peer.cancel(sent);
    expire();
    assertChangesNothing(remote.execute(cancellation));

    assertWaitsForTheReplacement(
        bridge
            .inbox()
            .claim(
                bridge.user(), peer.chain(), cancellation, sent, remote.sentAcc(sent.index() - 1)));
  }

  @Test
  void aPendingAnswerIsKeptAndWaitsForTheReplacement() throws IOException {
    OutboxEntry answer = peer.fail(sent);
    expire();

    bridge.assertRefused(EXPIRED, remote.execute(answer));
    remote.passWindow(answer, 1);
    assertChangesNothing(remote.giveUp(answer));

    assertWaitsForTheReplacement(bridge.inbox().retry(bridge.user(), peer.chain(), answer));
  }

  @Test
  void aPendingTransferIsRejected() throws IOException {
    OutboxEntry transfer = arrival(usd, AMOUNT, holder.address());
    expire();

    assertRejected(EXPIRED, transfer);
  }

  /** Has all entries accepted, and advances to the first second after the trusting period. */
  private void expire() throws IOException {
    remote.acceptAll();
    bridge.passSeconds(remote.source().tableEnd() + 1 - bridge.now());
  }

  private void assertWaitsForTheReplacement(Transaction refund) throws IOException {
    bridge.assertRefused(EXPIRED, refund);
    bridge.run(bridge.outbox().announceReplacement(bridge.admin(), peer.chain()));
    bridge.passSeconds(TestBridge.NOTICE_SECONDS);
    bridge.assertRefused(EXPIRED, refund);
    assertEquals(List.of(), tokens.payouts());

    bridge.run(bridge.inbox().renewTable(bridge.admin(), peer.chain(), remote.newTable(2, 1)));

    assertPaysOnce(usd, AMOUNT, holder.address(), refund);
  }
}
