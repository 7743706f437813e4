package dev.mallard.chain.algorand;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.algorand.internal.app.SystemPayloads;
import dev.mallard.chain.algorand.internal.app.TestBridge;
import dev.mallard.chain.algorand.internal.app.TestRemote;
import dev.mallard.chain.algorand.internal.codec.Sha512t256;
import dev.mallard.chain.algorand.internal.contracts.BridgeApps;
import dev.mallard.chain.algorand.internal.contracts.BridgeReader;
import dev.mallard.chain.algorand.internal.contracts.TokenReader;
import dev.mallard.chain.algorand.internal.contracts.model.Origin;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.algorand.internal.contracts.model.Tickets;
import dev.mallard.chain.algorand.internal.contracts.model.TransferBox;
import dev.mallard.chain.algorand.internal.token.TestPeer;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.calls.TokenClient;
import java.io.IOException;
import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The part of {@link ConnectorScenario} in which the connector carries token transfers. */
abstract class TransferScenario extends OperationScenario {
  private static final long AMOUNT = 5 * TestBridge.ALGO;

  @Test
  @Tag("AVM-7")
  @Tag("AVM-6")
  final void transfersAreReadPaidRejectedAndRefunded() throws Exception {
    BridgeApps apps = BridgeApps.of(deployment.outbox(), deployment.inbox(), deployment.registry());
    TokenReader tokens = TokenReader.of(new BridgeReader(server.client(), apps));
    Address owner = new Address(Sha512t256.hash("owner " + deployment.outbox()));
    onChain(() -> sendAlgoTwice(tokens.client(), owner));
    OutboxEntry sent = views.readAll().entries().getFirst();
    Origin algo = Origin.ofAsset(TestBridge.CHAIN, 0);
    for (long amount : List.of(1L, AMOUNT)) {
      remote.message(
          ShortAddresses.ofApplication(tokens.client().id()),
          170_000,
          OutboxEntry.RECEIPT,
          TestPeer.payload(algo, BigInteger.valueOf(amount), owner));
    }
    remote.system(SystemPayloads.failure(sent, "no"));

    submissions.mined(remote.delivery(1, 3));

    assertEquals(
        Map.of(1L, Outcome.FAILED, 2L, Outcome.EXECUTED, 3L, Outcome.EXECUTED),
        views.outcomesAfter(startRound));
    assertEquals(
        List.of(SystemPayloads.error("below the minimum balance")),
        views.eventsAfter(startRound).stream()
            .filter(InboxEvent.EntryFailed.class::isInstance)
            .map(event -> ((InboxEvent.EntryFailed) event).reason())
            .toList());
    assertEquals(2 * AMOUNT, server.client().account(owner).amount());
    assertEquals(
        TransferBox.State.REFUNDED, tokens.transfer(TestPeer.ticket(sent)).orElseThrow().state());
    assertEquals(BigInteger.ZERO, tokens.route(algo, RemoteStream.CHAIN).orElseThrow().available());
    assertEquals(List.of(algo), tokens.origins());
  }

  @Test
  @Tag("AVM-8")
  final void delaysAndTheirEndsAreReported() throws Exception {
    BridgeApps apps = BridgeApps.of(deployment.outbox(), deployment.inbox(), deployment.registry());
    TokenClient client = new TokenClient(apps.tokenBridge(server.client()));
    Address owner = new Address(Sha512t256.hash("owner " + deployment.outbox()));
    Origin algo = Origin.ofAsset(TestBridge.CHAIN, 0);
    onChain(() -> {
      sendAlgoTwice(client, owner);
      bridge.run(client.addSlots(bridge.admin(), RemoteStream.CHAIN, 1));
      bridge.run(
          List.of(
              client.setLimit(
                  bridge.admin(), algo, RemoteStream.CHAIN, BigInteger.ONE, BigInteger.ONE)));
    });
    OutboxEntry sent = views.readAll().entries().getFirst();
    remote.message(
        ShortAddresses.ofApplication(client.id()),
        170_000,
        OutboxEntry.RECEIPT,
        TestPeer.payload(algo, BigInteger.valueOf(AMOUNT), owner));
    remote.system(SystemPayloads.failure(sent, "no"));
    submissions.mined(remote.delivery(1, 2));
    assertEquals(2, views.outcomesAfter(startRound).size());

    onChain(() ->
        bridge.run(
            List.of(
                client.cancel(bridge.admin(), Tickets.ofArrival(RemoteStream.CHAIN, 1)),
                client.setLimit(
                    bridge.admin(), algo, RemoteStream.CHAIN, BigInteger.ZERO, BigInteger.ZERO),
                client.release(bridge.admin(), TestPeer.ticket(sent), owner))));

    Map<Long, String> histories = new LinkedHashMap<>();
    for (InboxEvent event : views.eventsAfter(startRound)) {
      if (event instanceof InboxEvent.TransferDelayed delayed) {
        histories.put(
            delayed.delay().id(),
            (delayed.isRefund() ? "refund " : "arrival ")
                + delayed.index()
                + " "
                + delayed.delay().state());
      } else if (event instanceof InboxEvent.DelayEnded paid && paid.refundedIndex().isPresent()) {
        histories.put(paid.id(), "refund " + paid.refundedIndex().getAsLong() + " paid");
      } else if (event instanceof InboxEvent.DelayEnded ended) {
        histories.merge(ended.id(), " " + ended.end(), String::concat);
      }
    }
    assertEquals(
        List.of("arrival 1 LIMIT CANCELLED", "refund 1 LIMIT RELEASED", "refund 1 paid"),
        List.copyOf(histories.values()));
  }

  private void sendAlgoTwice(TokenClient client, Address refundTo) throws IOException {
    bridge.run(client.bindPeer(bridge.admin(), RemoteStream.CHAIN, TestRemote.DAPP, 150_000));
    bridge.run(client.registerHome(bridge.admin(), 0, RemoteStream.CHAIN));
    for (long nonce = 1; nonce <= 2; nonce++) {
      TokenClient.Transfer transfer =
          new TokenClient.Transfer(
              0,
              BigInteger.valueOf(AMOUNT),
              RemoteStream.CHAIN,
              TestPeer.HOLDER,
              refundTo,
              nonce,
              0,
              0);
      bridge.run(client.send(bridge.user(), TestBridge.ALGO, transfer));
    }
  }
}
