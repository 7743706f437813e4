package dev.mallard.operations.algorand.validator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import dev.mallard.chain.algorand.internal.algod.Algod;
import dev.mallard.chain.algorand.internal.app.TestKey;
import dev.mallard.chain.algorand.internal.contracts.BridgeApps;
import dev.mallard.fixture.StubHttpServer;
import dev.mallard.operations.algorand.client.AlgorandChain;
import dev.mallard.operations.algorand.client.AlgorandChainFile;
import dev.mallard.operations.algorand.client.AlgorandWallet;
import dev.mallard.operations.family.chain.ChainListing;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.flow.send.AccountHistory;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.tuweni.bytes.Bytes32;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the payment of {@code join --fund} on a stub algod that records and refuses each group. */
final class FundingTest {
  private static final long TARGET = 5_000_000;
  private static final TestKey NODE = TestKey.of("node");

  /**
   * Matches a transaction's lease, the msgpack field {@code lx}, in the transaction's hex encoding.
   */
  private static final Pattern LEASE = Pattern.compile("a26c78c420(.{64})");

  private static final String STATE =
      """
      {"genesis-id": "stub-v1", "genesis-hash": "AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA=",
       "min-fee": 1000, "fee": 0, "last-round": 9, "round": 9, "min-balance": 0, "amount": AMOUNT}
      """;

  @AutoClose private StubHttpServer server;
  private volatile long nodeBalance;
  private volatile boolean hasCompetitor;
  private volatile boolean isCompetitorDue;
  private volatile String lastGroup = "";

  @BeforeEach
  void start() throws IOException {
    server = StubHttpServer.start("/", this::handle);
  }

  @Test
  void paymentsShareALeaseUntilTheBalanceChanges() throws IOException {
    String pending = leaseOf(plan());
    assertEquals(pending, leaseOf(plan()));
    nodeBalance = TARGET - 1;
    assertNotEquals(pending, leaseOf(plan()));
  }

  @Test
  void nothingIsSentIfAnEarlierPaymentArrivesAfterPlanning() throws IOException {
    Plan stale = plan();
    nodeBalance = TARGET;
    Unrecorded.run(stale);
    assertEquals("", lastGroup);
  }

  @Test
  void aPaymentInThePoolCompletesTheStep() throws IOException {
    hasCompetitor = true;

    Unrecorded.run(plan());

    assertEquals(TARGET, nodeBalance);
  }

  private String leaseOf(Plan plan) {
    lastGroup = "";
    IOException refusal = assertThrows(IOException.class, () -> Unrecorded.run(plan));
    Matcher lease = LEASE.matcher(lastGroup);
    assertTrue(lease.find(), "no lease was sent: " + refusal);
    return lease.group(1);
  }

  private Plan plan() throws IOException {
    URI url = URI.create(server.url());
    Algod algod = new Algod(url, "");
    AlgorandChainFile file =
        new AlgorandChainFile(
            new RsmId(4160), url, Bytes32.ZERO, BridgeApps.of(1, 2, 3), 0, ChainListing.NONE);
    AlgorandWallet owner =
        new AlgorandWallet(
            algod,
            Bytes32.ZERO,
            TestKey.of("owner").account(),
            /* maySendUnrecorded= */ true,
            AccountHistory.NONE);
    return new AlgorandMembership(new AlgorandChain(file, algod), owner, NODE.address())
        .planFunding(NODE.address(), BigInteger.valueOf(TARGET));
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      byte[] group = exchange.getRequestBody().readAllBytes();
      if (group.length > 0) {
        lastGroup = HexFormat.of().formatHex(group);
        String reason = hasCompetitor ? "transaction A using an overlapping lease" : "refused";
        byte[] body = ("{\"message\": \"" + reason + "\"}").getBytes(StandardCharsets.US_ASCII);
        isCompetitorDue = hasCompetitor;
        exchange.sendResponseHeaders(400, body.length);
        exchange.getResponseBody().write(body);
        return;
      }
      boolean isNode =
          exchange.getRequestURI().getPath().endsWith(NODE.account().address().toString());
      String state = STATE.replace("AMOUNT", Long.toString(isNode ? nodeBalance : 10 * TARGET));
      if (isCompetitorDue) {
        nodeBalance = TARGET;
      }
      exchange.sendResponseHeaders(200, state.length());
      exchange.getResponseBody().write(state.getBytes(StandardCharsets.US_ASCII));
    }
  }
}
