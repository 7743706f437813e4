package dev.mallard.operations.evm.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.fixture.StubHttpServer;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.operations.family.model.guide.Quote;
import dev.mallard.operations.family.model.guide.QuoteCode;
import dev.mallard.operations.family.model.guide.TransferRequest;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.operations.flow.guide.ChainGuide;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests quotes, token lists and receipts against a mock RPC that serves two chains. The mock
 * returns 1 for most requests, and fails those that a test selects.
 */
final class BusyNodeTest {
  private static final RsmId A = new RsmId(1);
  private static final RsmId B = new RsmId(2);
  private static final JsonObject BUSY = error(-32005, "limit exceeded");
  private static final BridgeAddress INBOX =
      BridgeAddress.fromHex("0x00000000000000000000000000000000000000aa");
  private static final BridgeAddress OTHER =
      BridgeAddress.fromHex("0x00000000000000000000000000000000000000bb");

  /** The selector of an ERC-20 token's {@code name()}. */
  private static final String NAME = "0x06fdde03";

  private static final String SYMBOL = "0x95d89b41";
  private static final String ONE = "0".repeat(63) + "1";

  /** The ABI encoding of the string "A". */
  private static final String TEXT = "0x" + "0".repeat(62) + "20" + ONE + "41" + "0".repeat(62);

  @SuppressWarnings("NullAway.Init")
  private StubHttpServer node;

  private final AtomicInteger refusals = new AtomicInteger();
  private volatile String failing = "nothing";
  private volatile String words = ONE.repeat(3);
  private volatile JsonObject failure = BUSY;

  private static JsonObject error(int code, String message) {
    return new JsonObject()
        .put("error", new JsonObject().put("code", code).put("message", message));
  }

  @BeforeEach
  void start() throws IOException {
    node = StubHttpServer.responding(this::respond);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private String respond(String text) {
    if (text.startsWith("{")) {
      return respond(new JsonObject(text)).encode();
    }
    JsonArray responses = new JsonArray();
    new JsonArray(text).forEach(call -> responses.add(respond((JsonObject) call)));
    return responses.encode();
  }

  private JsonObject respond(JsonObject call) {
    String text = call.encode();
    if (text.contains("eth_getTransactionReceipt") && refusals.getAndDecrement() <= 0) {
      return new JsonObject()
          .put("jsonrpc", "2.0")
          .put("id", call.getValue("id"))
          .put(
              "result",
              JsonObject.of(
                  "status",
                  "0x1",
                  "gasUsed",
                  "0x1",
                  "blockNumber",
                  "0x1",
                  "blockHash",
                  "0x" + ONE,
                  "transactionHash",
                  call.getJsonArray("params").getValue(0)));
    }
    String result =
        text.contains(NAME) || text.contains(SYMBOL)
            ? TEXT
            : text.contains("eth_call") ? "0x" + words : "0x1";
    JsonObject block =
        JsonObject.of(
            "number", "0x1", "timestamp", "0x1", "hash", "0x" + ONE, "parentHash", "0x" + ONE);
    Object value =
        text.contains("eth_getLogs")
            ? new JsonArray()
            : text.contains("eth_getBlockByNumber") ? block : result;
    JsonObject response =
        text.contains(failing) ? failure.copy() : new JsonObject().put("result", value);
    return response.put("jsonrpc", "2.0").put("id", call.getValue("id"));
  }

  private ChainFile chain(RsmId id, List<BridgeAddress> tokens) {
    URI rpc = URI.create(node.url());
    return new ChainFile(id, rpc, OTHER, INBOX, OTHER, OTHER, 1, tokens);
  }

  private Quote quote() throws IOException {
    try (ChainGuide guide = ChainGuide.open(List.of(chain(A, List.of()), chain(B, List.of())))) {
      return guide.quote(
          TransferRequest.of(A, B, BridgeAddress.ZERO, BigInteger.ONE)
              .withSender(AccountAddress.of(OTHER)));
    }
  }

  private boolean isListComplete() {
    try (ChainGuide guide = ChainGuide.open(List.of(chain(A, List.of(OTHER))))) {
      return guide.deployment().isComplete();
    }
  }

  private static boolean isRefused(Quote quote) {
    return quote.warnings().stream().anyMatch(warning -> warning.is(QuoteCode.TOKEN_REFUSES));
  }

  /**
   * A quote checks the payout by simulating the transfer's arrival with an {@code eth_call} from
   * the Inbox's address. The mock RPC fails only that call.
   */
  @Test
  void aBusyRpcIsNotTreatedAsARefusedPayout() throws IOException {
    assertFalse(isRefused(quote()));
    failing = "\"from\":\"" + INBOX.toHex();
    assertFalse(isRefused(quote()));
    assertTrue(quote().has(QuoteCode.DESTINATION_UNCHECKED));
    failure = error(3, "execution reverted");
    assertTrue(isRefused(quote()));
  }

  /**
   * The mock RPC reports that the rate limit is used up. The amount that already waits beyond the
   * limit cannot be read from the contract's storage, so the quote can give only a minimum delay.
   */
  @Test
  void aWaitIsALowerBoundIfTheLimitsLevelCannotBeRead() throws IOException {
    words = ONE + ONE + "0".repeat(64);
    for (String method : List.of("nothing", "eth_getStorageAt")) {
      failing = method;
      Quote quote = quote();
      assertEquals(1, quote.limitSeconds());
      assertTrue(
          quote.warnings().stream().anyMatch(w -> w.detail().endsWith("for a minute or longer.")),
          quote::toString);
    }
  }

  @Test
  void aTokenListIsCompleteOnlyIfEveryRequestGotAResponse() {
    assertTrue(isListComplete());
    failing = NAME;
    assertFalse(isListComplete());
    failure = error(3, "execution reverted");
    assertTrue(isListComplete(), "a reverting name() is not an RPC failure");
  }

  /**
   * A busy RPC must not end the wait for a receipt: a user who concludes that the transaction
   * failed would send it twice.
   */
  @Test
  void aReceiptIsStillAwaitedWhileTheRpcIsBusy() throws IOException {
    refusals.set(3);
    failing = "eth_getTransactionReceipt";
    try (ChainClient chain = ChainClient.open(1, node.url())) {
      assertTrue(chain.awaitReceipt("0x" + ONE).isStatusOK());
    }
    assertTrue(refusals.get() < 0);
  }

  @Test
  void aTokenNameIsTruncatedAndStrippedOfInvisibleCharacters() {
    assertEquals("USD €", TokenMetadata.sanitize("U\u202eS\u200bD\n €\u0007"));
    assertEquals("🦆".repeat(64), TokenMetadata.sanitize("🦆".repeat(100_000)));
  }
}
