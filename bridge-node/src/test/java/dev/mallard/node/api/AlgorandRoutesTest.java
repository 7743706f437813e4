package dev.mallard.node.api;

import static dev.mallard.node.api.FakeNodeView.LOCAL;
import static dev.mallard.node.api.FakeNodeView.OUT;
import static dev.mallard.node.api.FakeNodeView.REMOTE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.TokenTransfer;
import dev.mallard.chain.algorand.internal.contracts.BridgeApps;
import dev.mallard.chain.algorand.internal.contracts.model.Origin;
import dev.mallard.chain.algorand.internal.contracts.model.PayoutDelays;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.algorand.internal.contracts.model.Tickets;
import dev.mallard.chain.algorand.internal.token.TestPeer;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.calls.BridgeKeyAccount;
import dev.mallard.config.NodeConfig;
import dev.mallard.node.api.http.ApiLimits;
import dev.mallard.node.store.index.MessageOutcome;
import dev.mallard.node.store.index.MessageRecord;
import dev.mallard.node.store.index.MessageStage;
import dev.mallard.operations.algorand.client.AlgorandChainFile;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.chain.ChainListing;
import dev.mallard.operations.family.model.guide.BridgeGuide;
import dev.mallard.operations.family.model.guide.QuoteRequest;
import dev.mallard.operations.family.model.guide.TransferRequest;
import dev.mallard.operations.family.model.traits.BridgeTraits;
import dev.mallard.operations.family.model.transfer.TransferAccounts;
import dev.mallard.operations.flow.guide.ChainGuide;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;
import org.junit.jupiter.api.Test;

/**
 * Tests the REST API of an Algorand node whose remote chain is an EVM chain. No request reaches a
 * chain.
 */
final class AlgorandRoutesTest {
  private static final String ACCOUNT = "A".repeat(52) + "Y5HFKQ";
  private static final String TRANSACTION = "VOV2XK5L".repeat(6) + "VOVQ";
  private static final BridgeAddress APPLICATION = ShortAddresses.ofApplication(1004);
  private static final AlgorandChainFile FILE =
      new AlgorandChainFile(
          LOCAL,
          URI.create("http://token:hunter2@127.0.0.1:1"),
          Bytes32.ZERO,
          BridgeApps.of(1001, 1003, 1002),
          1,
          ChainListing.NONE);

  private static RestFixture start(BridgeGuide guide) throws IOException {
    RestFixture rest =
        new RestFixture(
            ApiLimits.defaults(), new NodeConfig.Api("127.0.0.1", 0, Optional.empty()), guide);
    rest.view().setTraits(new BridgeTraits(Map.of(LOCAL, Families.of(FILE).traits().forNode())));
    rest.view()
        .index()
        .insert(failed(OUT, ShortAddresses.ofAccount(Address.parse(ACCOUNT)), FakeGuide.CONTRACT));
    rest.view().index().insert(failed(OUT.reverse(), FakeGuide.CONTRACT, APPLICATION));
    return rest;
  }

  private static RestFixture start() throws IOException {
    return start(
        ChainGuide.open(
            List.of(FILE, FakeGuide.chain(REMOTE).withRpc(URI.create("http://127.0.0.1:1")))));
  }

  /**
   * Returns a message that its recipient has rejected with a plain-text reason. It has FLAG_KEEP,
   * which makes the Inbox store a failed message for a retry.
   */
  private static MessageRecord failed(
      StreamId stream, BridgeAddress sender, BridgeAddress recipient) {
    return failed(stream, 1, sender, recipient, OutboxEntry.KEEP, 5);
  }

  private static MessageRecord failed(
      StreamId stream,
      long index,
      BridgeAddress sender,
      BridgeAddress recipient,
      int flags,
      int payloadBytes) {
    Optional<Hash32> transaction = Optional.of(FakeMessageIndex.TRANSACTION);
    return new MessageRecord(
        stream,
        index,
        1,
        1,
        Bytes.wrap(sender.toBytes()),
        Bytes.wrap(recipient.toBytes()),
        flags,
        0,
        payloadBytes,
        Optional.empty(),
        transaction,
        new MessageOutcome(
            transaction,
            transaction,
            Optional.of(Outcome.FAILED),
            Optional.of(Bytes.wrap("closed".getBytes(StandardCharsets.US_ASCII))),
            Optional.empty(),
            Optional.empty(),
            Map.of(MessageStage.EXECUTED, 1L)),
        TransferAccounts.NONE);
  }

  private static List<String> ids(JsonObject page) {
    return page.getJsonArray("messages").stream()
        .map(row -> ((JsonObject) row).getString("id"))
        .sorted()
        .toList();
  }

  @Test
  void eachEndIsShownInTheNotationOfItsChain() throws Exception {
    try (RestFixture rest = start()) {
      JsonObject outgoing = rest.json("/v1/messages/1-2-1");
      JsonObject incoming = rest.json("/v1/messages/2-1-1");

      assertEquals(
          JsonObject.of("sourceTransaction", TRANSACTION, "receiptTransaction", TRANSACTION),
          outgoing.getJsonObject("display"));
      assertEquals(
          JsonObject.of("recipient", "1004", "deliveryTransaction", TRANSACTION),
          incoming.getJsonObject("display"));
      assertEquals(APPLICATION.toHex(), incoming.getString("recipient"));
      assertEquals(FakeMessageIndex.TRANSACTION.toHex(), incoming.getString("deliveryTransaction"));
      assertEquals("algorand", incoming.getString("destinationFamily"));
      assertFalse(incoming.containsKey("sourceFamily"));
    }
  }

  @Test
  void aFailureThatAlgorandCannotAnswerIsReportedByAClaim() throws Exception {
    try (RestFixture rest = start()) {
      assertTrue(isReportedByClaim(rest, OUT.reverse(), 2, OutboxEntry.RECEIPT, 3_963));
      assertTrue(isReportedByClaim(rest, OUT.reverse(), 3, OutboxEntry.REFUND, 3_963));
      assertFalse(isReportedByClaim(rest, OUT.reverse(), 4, OutboxEntry.RECEIPT, 3_962));
      assertFalse(isReportedByClaim(rest, OUT.reverse(), 5, 0, 3_963));
      assertFalse(isReportedByClaim(rest, OUT, 6, OutboxEntry.RECEIPT, 3_963));
    }
  }

  private static boolean isReportedByClaim(
      RestFixture rest, StreamId stream, long index, int flags, int payloadBytes) throws Exception {
    MessageRecord message = failed(stream, index, APPLICATION, APPLICATION, flags, payloadBytes);
    rest.view().index().insert(message);
    return rest.json("/v1/messages/" + message.id()).containsKey("isReportedByClaim");
  }

  @Test
  void aFailureOnAlgorandIsFinalAndHasItsReason() throws Exception {
    try (RestFixture rest = start()) {
      JsonObject incoming = rest.json("/v1/messages/2-1-1?while=failed");

      assertTrue(incoming.getBoolean("isFinal"));
      assertFalse(incoming.containsKey("isRetryable"));
      assertEquals("the application failed with: closed", incoming.getString("reason"));
      assertTrue(rest.json("/v1/messages/1-2-1").getBoolean("isRetryable"));
    }
  }

  @Test
  void aTransferToAlgorandIsNoCallAndShowsOnlyItsTrueRecipient() throws Exception {
    Address account = Address.parse(ACCOUNT);
    Bytes payload = TestPeer.payload(Origin.ofAsset(LOCAL, 0), BigInteger.TEN, account);
    try (RestFixture rest = start()) {
      JsonObject transfer =
          waiting(
              rest,
              OUT.reverse(),
              2,
              payload,
              TransferAccounts.NONE.withRecipient(account.bytes()));
      JsonObject mismatched =
          waiting(
              rest,
              OUT.reverse(),
              3,
              payload,
              TransferAccounts.NONE.withRecipient(account.bytes().not()));

      assertFalse(transfer.getBoolean("hasCall") || transfer.containsKey("ticket"));
      assertEquals(JsonObject.of("recipient", ACCOUNT), transfer.getJsonObject("display"));
      assertEquals(
          Tickets.ofArrival(REMOTE, 2).toHex(),
          transfer.getJsonObject("waits").getString("payout"));
      assertFalse(mismatched.containsKey("display"));
    }
  }

  @Test
  void aTicketStandsInForAnUnknownAccountAndNamesTheRefund() throws Exception {
    Address owner = Address.parse(ACCOUNT);
    String ticket = "0x" + "01".repeat(20);
    try (RestFixture rest = start()) {
      JsonObject transfer =
          waiting(
              rest,
              OUT,
              2,
              Bytes.repeat((byte) 1, 100),
              new TransferAccounts(Bytes.EMPTY, Bytes.EMPTY, owner.bytes()));

      assertEquals(ticket, transfer.getString("sender"));
      assertEquals(ShortAddresses.ofAccount(owner).toHex(), transfer.getString("refundTo"));
      assertEquals(JsonObject.of("refundTo", ACCOUNT), transfer.getJsonObject("display"));
      assertEquals(ticket, transfer.getJsonObject("waits").getString("payout"));
      assertTrue(transfer.getJsonObject("waits").getBoolean("isUnpayable"));
    }
  }

  /** Adds a transfer whose payout or refund waits on Algorand, and returns its JSON form. */
  private static JsonObject waiting(
      RestFixture rest, StreamId stream, long index, Bytes payload, TransferAccounts accounts)
      throws Exception {
    boolean isRefund = stream.equals(OUT);
    Bytes bridge = Bytes.wrap(APPLICATION.toBytes());
    MessageOutcome status =
        new MessageOutcome(
            Optional.empty(),
            Optional.empty(),
            Optional.of(isRefund ? Outcome.FAILED : Outcome.EXECUTED),
            Optional.empty(),
            Optional.of(PayoutDelays.of(index, isRefund, isRefund ? 0 : 9)),
            Optional.empty(),
            Map.of(MessageStage.EXECUTED, 1L));
    rest.view()
        .index()
        .insert(
            new MessageRecord(
                stream,
                index,
                1,
                1,
                bridge,
                bridge,
                0,
                0,
                payload.size(),
                TokenTransfer.read(payload),
                Optional.empty(),
                status,
                accounts));
    return rest.json("/v1/messages/" + stream + "-" + index).getJsonObject("transfer");
  }

  @Test
  void searchesTakeAlgorandNotation() throws Exception {
    try (RestFixture rest = start()) {
      assertEquals(List.of("1-2-1", "2-1-1"), ids(rest.json("/v1/messages?tx=" + TRANSACTION)));
      assertEquals(List.of(), ids(rest.json("/v1/messages?tx=" + "A".repeat(52))));
      assertEquals(List.of("1-2-1"), ids(rest.json("/v1/messages?sender=" + ACCOUNT)));
      assertEquals(List.of("2-1-1"), ids(rest.json("/v1/messages/search?account=1004")));
      for (String wrong : List.of("B" + ACCOUNT.substring(1), "0", "9".repeat(19), TRANSACTION)) {
        assertEquals(400, rest.get("/v1/messages/search?account=" + wrong).statusCode(), wrong);
      }
    }
  }

  @Test
  void aBridgeOfEvmChainsHasOnlyHex() throws Exception {
    try (RestFixture rest = start()) {
      rest.view().setTraits(BridgeTraits.DEFAULT);

      assertEquals(400, rest.get("/v1/messages/search?account=1004").statusCode());
      assertFalse(rest.json("/v1/messages/2-1-1").containsKey("display"));
    }
  }

  @Test
  void aQuoteReadsEachPartyInTheNotationOfItsChain() throws Exception {
    FakeGuide guide = new FakeGuide();
    try (RestFixture rest = start(guide)) {
      assertEquals(
          200, rest.get("/v1/quote?from=1&to=2&gas=10000&account=" + ACCOUNT).statusCode());
      assertEquals(200, rest.get("/v1/quote?from=2&to=1&gas=10000&recipient=1004").statusCode());
      assertEquals(400, rest.get("/v1/quote?from=1&to=2&gas=10000&recipient=1004").statusCode());

      assertEquals(
          Optional.of(ACCOUNT),
          ((QuoteRequest.OfMessage) guide.quoteRequests().getFirst()).accountText());
      assertEquals(
          Optional.of(APPLICATION),
          ((QuoteRequest.OfMessage) guide.quoteRequests().getLast()).recipient());
    }
  }

  @Test
  void aTransferQuoteTakesAssetIdsAndTellsWhatToSend() throws Exception {
    FakeGuide guide = new FakeGuide();
    try (RestFixture rest = start(guide)) {
      assertEquals(400, rest.get("/v1/quote?from=2&to=1&amount=1&token=1004").statusCode());
      assertEquals(400, rest.get("/v1/quote?from=1&to=2&amount=1&token=-1").statusCode());
      assertEquals(200, rest.get("/v1/quote?from=1&to=2&amount=1&token=1004").statusCode());
      assertEquals(200, rest.get("/v1/quote?from=1&to=2&amount=1&token=0").statusCode());
      assertEquals(
          List.of(APPLICATION, BridgeAddress.ZERO),
          guide.quoteRequests().stream()
              .map(request -> ((TransferRequest) request).token())
              .toList());

      JsonObject quote =
          rest.json(
              "/v1/quote?from=2&to=1&amount=12&token="
                  + BridgeAddress.ZERO
                  + "&recipient="
                  + ACCOUNT);
      assertEquals("10", quote.getValue("amount"));
      assertEquals("2", quote.getValue("dust"));
      assertEquals("1", quote.getJsonObject("arrives").getValue("amount"));
      assertEquals("77", quote.getJsonObject("arrives").getValue("tokenText"));
      assertEquals(20_000, quote.getJsonObject("call").getValue("callGas"));
    }
  }

  @Test
  void aTransferWithACallIsRefusedInBothDirections() throws Exception {
    try (RestFixture rest = start()) {
      for (String route : List.of("from=1&to=2", "from=2&to=1")) {
        JsonObject quote =
            rest.json("/v1/quote?" + route + "&callGas=50000&amount=1&token=" + BridgeAddress.ZERO);
        JsonObject warning = quote.getJsonArray("warnings").getJsonObject(0);

        assertFalse(quote.containsKey("fee"));
        assertEquals("call-unsupported", warning.getString("code"));
        assertTrue(warning.getBoolean("isFatal"));
      }
    }
  }

  @Test
  void theDeploymentNamesTheApplicationsWithoutTheToken() throws Exception {
    try (RestFixture rest = start(ChainGuide.open(List.of(FILE)))) {
      JsonObject deployment = rest.json("/v1/deployment");
      JsonObject chain = deployment.getJsonArray("chains").getJsonObject(0);

      assertEquals(
          JsonObject.of("outbox", "1001", "inbox", "1003", "registry", "1002"),
          chain.getJsonObject("display"));
      assertEquals(BridgeAddress.ZERO.toHex(), chain.getString("bridge"));
      assertEquals(6, chain.getJsonObject("nativeToken").getInteger("decimals"));
      assertEquals(
          Set.of("outbox", "inbox", "bridge"), deployment.getJsonObject("abi").fieldNames());
      assertFalse(deployment.encode().contains("hunter2"));
      assertEquals(Bytes32.ZERO.toBase64String(), chain.getString("genesisHash"));
      assertFalse(deployment.getBoolean("isComplete"));
      assertFalse(rest.json("/v1/escrow").getBoolean("isComplete"));
    }
  }

  @Test
  void theStatusNamesTheAccountOfTheBridgeKey() throws Exception {
    try (RestFixture rest = start()) {
      JsonObject submitter =
          rest.json("/v1/status").getJsonObject("chain").getJsonObject("submitter");

      assertEquals(
          JsonObject.of(
              "account",
              BridgeKeyAccount.address(BridgeAddress.ZERO).toString(),
              "balance",
              "1 ALGO"),
          submitter.getJsonObject("display"));
    }
  }
}
