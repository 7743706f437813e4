package dev.mallard.testnet.commands.route;

import static dev.mallard.testnet.commands.route.RouteNodes.BOB;
import static dev.mallard.testnet.commands.route.RouteNodes.RECEIVED;
import static dev.mallard.testnet.commands.route.RouteNodes.SENT;
import static dev.mallard.testnet.commands.route.RouteNodes.await;
import static dev.mallard.testnet.commands.route.RouteNodes.awaitStatus;
import static dev.mallard.testnet.commands.route.RouteNodes.search;
import static dev.mallard.testnet.commands.route.RouteNodes.statusOf;
import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Result.assertContains;
import static dev.mallard.testnet.harness.Wrappers.callView;
import static java.math.BigInteger.ONE;
import static java.math.BigInteger.TEN;
import static java.math.BigInteger.TWO;
import static java.math.BigInteger.ZERO;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.MessageId;
import dev.mallard.node.api.json.DetailsJson;
import dev.mallard.node.status.NodeStatus;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.family.model.route.RouteTransfer;
import dev.mallard.operations.flow.guide.ChainGuide;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.commands.route.RouteNodes.Route;
import dev.mallard.testnet.harness.ValidatorNode;
import dev.mallard.testnet.harness.contract.TestRoute;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Tests what real nodes report about the transfers of listed routes, and which they release. */
@Tag("system")
@Tag("daily")
final class RouteStatusTest {
  private static final BigInteger AMPLE = RECEIVED.multiply(TEN);

  @AutoClose private static RouteNodes nodes;

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    nodes = new RouteNodes(folder, 7_351, 7_352);
  }

  @Test
  void payoutsWithTheSameNumberInTwoRoutesStayApartAndAreReleasedWhenDue() throws IOException {
    Route limited = nodes.deploy(RECEIVED);
    Route paused = nodes.deploy(AMPLE);
    listEverywhere(limited, paused);
    paused.pausePayouts(true);
    String paid = limited.send();
    String delayed = limited.send();
    String held = paused.send();

    for (ValidatorNode node : nodes.both()) {
      JsonNode transfer = awaitStatus(node, paid, "delivered").path("transfer");
      assertEquals(address(limited.lock()), transfer.path("route").asString());
      assertEquals(SENT.toString(), transfer.path("amount").asString());
      assertFalse(transfer.has("wasDelayed"));
      assertWaits(
          awaitStatus(node, delayed, "payout-delayed", "delivered"), "limit", limited.mint(), 1);
      assertWaits(
          awaitStatus(node, held, "payout-delayed", "delivered"), "pause", paused.mint(), 1);
      assertTrue(search(node, BOB).containsAll(List.of(paid, delayed, held)));
    }

    nodes.network.advanceTime(Duration.ofMinutes(30));
    for (ValidatorNode node : nodes.both()) {
      assertTrue(awaitStatus(node, delayed, "delivered").at("/transfer/wasDelayed").asBoolean());
      awaitStatus(node, held, "payout-delayed", "delivered");
    }
    assertEquals(RECEIVED.multiply(TWO), limited.received());
    nodes.destination.await("no payout to be due", () -> metric("mallard_payouts_due") == 0);

    paused.pausePayouts(false);
    nodes.network.advanceTime(Duration.ofMinutes(2));
    await(nodes.destination, held, "final", message -> message.path("isFinal").asBoolean());
    assertEquals(RECEIVED, paused.received());
  }

  @Test
  void aConfirmedPayoutIsReleasedAndAnUnconfirmedOneIsReported() throws IOException {
    Route route = nodes.deploy(ZERO);
    TestRoute mint = route.mint();
    String issuer = mint.chain().wallet().address();
    mint.send(ZERO, mint.wrapper().setRoles(issuer, issuer, issuer));
    listEverywhere(route);
    String first = route.send();
    String second = route.send();
    for (ValidatorNode node : nodes.both()) {
      JsonNode message = awaitStatus(node, second, "payout-delayed", "delivered");
      assertWaits(message, "verifier", mint, 2);
      assertFalse(message.at("/transfer/waits").has("isConfirmed"));
    }
    nodes.destination.await("both to be counted", () -> metric("mallard_payouts_unconfirmed") == 2);
    nodes.network.advanceTime(Duration.ofHours(2));
    nodes.destination.await(
        "a notice",
        () -> nodes.destination.health("payouts").filter(NodeStatus.Health::isNotice).isPresent());
    assertTrue(metric("mallard_payouts_unconfirmed_seconds") > 3_600);
    assertEquals(0, metric("mallard_payouts_due"));

    confirm(mint, ONE);
    awaitStatus(nodes.destination, first, "delivered");
    assertEquals(RECEIVED, route.received());

    route.pausePayouts(true);
    confirm(mint, TWO);
    for (ValidatorNode node : nodes.both()) {
      JsonNode message =
          await(
              node,
              second,
              "confirmed",
              seen -> seen.at("/transfer/waits/isConfirmed").asBoolean(false));
      assertWaits(message, "verifier", mint, 2);
    }
    mint.send(ZERO, mint.wrapper().cancel(TWO));
    awaitStatus(nodes.destination, second, "cancelled", "delivered");
  }

  @Test
  void onlyARejectionRefundsAFailedExpiredOrCancelledTransfer() throws IOException {
    Route closed = nodes.deploy(ZERO);
    Route paused = nodes.deploy(AMPLE);
    listEverywhere(closed, paused);
    paused.pausePayouts(true);
    String failed = closed.send();
    String cancelled = paused.send();
    // The deadline is still ahead on the source, and has passed on the destination.
    long now = closed.lock().chain().chain().blocks().latest().timestampSeconds();
    nodes.network.rpc(nodes.destinationId).order("evm_increaseTime", 240);
    nodes.network.awaitBlocks(nodes.destinationId, 2);
    String expired = closed.send(BigInteger.valueOf(now + 120));
    awaitStatus(nodes.destination, cancelled, "payout-delayed", "delivered");
    nodes.network.rpc(nodes.sourceId).order("evm_increaseTime", 240);
    paused.mint().send(ZERO, paused.mint().wrapper().cancel(ONE));
    for (ValidatorNode node : nodes.both()) {
      assertNeedsClaim(node, failed, "failed");
      assertNeedsClaim(node, expired, "expired");
      assertNeedsClaim(node, cancelled, "cancelled");
    }

    List<String> rejections = new ArrayList<>();
    rejections.add(closed.reject(expired));
    rejections.add(paused.reject(cancelled));
    assertFalse(awaitClaim(expired, "refunded", "refunded").path("transfer").has("wasDelayed"));
    awaitClaim(cancelled, "cancelled", "refunded");

    closed.pauseRefunds(true);
    rejections.add(closed.reject(failed));
    awaitClaim(failed, "refund-delayed", "delayed");
    for (ValidatorNode node : nodes.both()) {
      assertWaits(
          await(node, failed, "delayed", seen -> seen.path("transfer").has("waits")),
          "pause",
          closed.lock(),
          1);
    }
    closed.pauseRefunds(false);
    nodes.network.advanceTime(Duration.ofMinutes(2));
    awaitClaim(failed, "refunded", "refunded");
    assertEquals(
        ZERO,
        closed.lock().chain().balance(BridgeAddress.ZERO, closed.lock().contract().address()));
    String stream = "/v1/messages?stream=" + nodes.destinationId + "-" + nodes.sourceId;
    nodes.source.await(
        rejections + " to be listed",
        () -> nodes.source.get(stream).findValuesAsString("id").containsAll(rejections));
    assertEquals(
        List.of(), nodes.source.get(stream).findValues("transfer"), "a rejection is no transfer");
  }

  @Test
  void aVoidPayoutShowsAsCancelledAndIsNoLongerCounted() throws IOException {
    Route route = nodes.deploy(AMPLE);
    listEverywhere(route);
    route.pausePayouts(true);
    String id = route.send();
    awaitStatus(nodes.source, id, "payout-delayed", "delivered");
    nodes.destination.await("it to be counted", () -> metric("mallard_payouts_waiting") == 1);

    route.mint().send(ZERO, route.mint().wrapper().cancelAll(route.lock().chain().number()));
    assertNeedsClaim(nodes.destination, id, "cancelled");
    assertNeedsClaim(nodes.source, id, "cancelled");
    nodes.network.advanceTime(Duration.ofMinutes(2));
    nodes.destination.await("none to be counted", () -> metric("mallard_payouts_waiting") == 0);
  }

  @Test
  void detailsSayWhatHoldsAPayoutAndTheRefundAfterItsCancellation() throws IOException {
    Route route = nodes.deploy(RECEIVED.multiply(TEN));
    TestRoute lock = route.lock();
    String issuer = lock.chain().wallet().address();
    lock.send(ZERO, lock.wrapper().setRoles(issuer, issuer, issuer));
    lock.send(ZERO, lock.wrapper().setLimit(route.mint().chain().number(), ZERO, ZERO));
    listEverywhere(route);
    route.pausePayouts(true);
    String id = route.send();
    for (ValidatorNode node : nodes.both()) {
      awaitStatus(node, id, "payout-delayed", "delivered");
      assertEquals(List.of(true, false), holdOf(node, id));
    }

    route.mint().send(ZERO, route.mint().wrapper().cancel(ONE));
    assertFalse(hasHoldEnded(route, route.mint(), id), "a lagging RPC shows the same record");
    route.reject(id);
    assertTrue(hasHoldEnded(route, route.mint(), id));
    assertFalse(hasHoldEnded(route, lock, id));
    assertFalse(awaitClaim(id, "cancelled", "delayed").path("isFinal").asBoolean());
    for (ValidatorNode node : nodes.both()) {
      assertEquals(List.of(false, true), holdOf(node, id));
    }

    confirm(lock, ONE);
    for (ValidatorNode node : nodes.both()) {
      JsonNode last = await(node, id, "final", seen -> seen.path("isFinal").asBoolean());
      assertEquals("refunded", last.at("/transfer/claim").asString(""));
      assertFalse(node.get("/v1/messages/" + id + "/details").has("held"));
    }
    assertTrue(hasHoldEnded(route, lock, id));
  }

  /**
   * Returns the field {@code hasHoldEnded} of a transfer's details, as a node would report it if
   * its message index still showed the payout as delayed.
   */
  private static boolean hasHoldEnded(Route route, TestRoute holder, String id) throws IOException {
    MessageId message = MessageId.parse(id).orElseThrow();
    BridgeAddress sender = BridgeAddress.fromHex(route.lock().chain().wallet().address());
    Hash32 sentIn =
        Hash32.fromHex(nodes.source.get("/v1/messages/" + id).path("sourceTransaction").asString());
    List<ChainFile> files =
        List.of(
            ChainFile.read(nodes.network.file(nodes.sourceId)),
            ChainFile.read(nodes.network.file(nodes.destinationId)));
    try (ChainGuide guide = ChainGuide.open(files)) {
      RouteTransfer transfer = new RouteTransfer(message, SENT, sender, BOB);
      return DetailsJson.of(
              guide.details(message, sentIn, Optional.empty()).orElseThrow(),
              guide.hold(holder.chain().id(), holder.contract().address(), transfer),
              guide)
          .hasHoldEnded();
    }
  }

  /**
   * Returns two flags from a node's details of a transfer: whether its payout waits for a pause to
   * end, and whether it waits for the confirmation of the route's verifier.
   */
  private static List<Boolean> holdOf(ValidatorNode node, String id) throws IOException {
    await(node, id, "found on its source", seen -> seen.has("sourceTransaction"));
    JsonNode details = node.get("/v1/messages/" + id + "/details");
    assertTrue(details.has("held"), details::toString);
    return List.of(
        details.at("/held/isPaused").asBoolean(), details.at("/held/awaitsVerifier").asBoolean());
  }

  @Test
  void theDeploymentHasTheNewListingOnceAReloadReturns() throws IOException {
    Route route = nodes.deploy(RECEIVED);
    ValidatorNode node = nodes.source;
    assertFalse(node.get("/v1/deployment").toString().contains(address(route.lock())));
    nodes.list(node, route);
    assertTrue(node.get("/v1/deployment").toString().contains(address(route.lock())));
    nodes.list(node);
    assertFalse(node.get("/v1/deployment").toString().contains(address(route.lock())));
  }

  @Test
  void aListedContractThatIsNoRouteIsReportedAndHoldsUpNoOther() throws IOException {
    Route route = nodes.deploy(RECEIVED.divide(TWO));
    ValidatorNode node = nodes.destination;
    BridgeAddress outbox = ChainFile.read(nodes.network.file(nodes.destinationId)).outbox();
    BridgeAddress remote = ChainFile.read(nodes.network.file(nodes.sourceId)).bridge();
    RouteNodes.write(
        node, nodes.destinationId, List.of(BOB, outbox, route.mint().contract().address()));
    RouteNodes.write(node, nodes.sourceId, List.of(remote, route.lock().contract().address()));
    mallard(node.command("reload")).succeeds();
    List<String> named = List.of(BOB.toHex() + ", " + outbox.toHex(), "Outbox: " + remote.toHex());
    node.await(
        "doctor's warnings", () -> named.stream().allMatch(output(node, "doctor")::contains));
    String check = output(node, "check", "--live");
    assertTrue(named.stream().allMatch(check::contains), check);
    assertFalse(check.contains(address(route.mint())), check);

    String id = route.send();
    awaitStatus(node, id, "payout-delayed", "delivered");
    nodes.network.advanceTime(Duration.ofMinutes(30));
    awaitStatus(node, id, "delivered");
    assertEquals(RECEIVED, route.received());

    nodes.list(node, route);
    node.await(
        "the warnings to end",
        () -> node.health("routes").filter(routes -> !routes.isNotice()).isPresent());
    assertFalse(output(node, "doctor").contains("token route"));
  }

  @Test
  void aReloadRefusesAListingThatTheNodeCannotServe() throws IOException {
    ValidatorNode node = nodes.source;
    try {
      RouteNodes.write(
          node,
          nodes.sourceId,
          List.of(new RsmId(1L << 32).asAddress(), new RsmId(31).asAddress()));
      assertContains(output(node, "reload"), "keeps its previous", "would get the same ids");

      RouteNodes.write(
          node,
          nodes.sourceId,
          LongStream.rangeClosed(1, 101).mapToObj(id -> new RsmId(id).asAddress()).toList());
      assertContains(output(node, "reload"), "keeps its previous", "100 routes, not 101");
    } finally {
      nodes.list(node);
    }
  }

  private static String output(ValidatorNode node, Object... command) {
    return mallard(node.command(command)).text().replaceAll("\\s+", " ");
  }

  private static void listEverywhere(Route... routes) throws IOException {
    for (ValidatorNode node : nodes.both()) {
      nodes.list(node, routes);
    }
  }

  private static void confirm(TestRoute route, BigInteger number) throws IOException {
    byte[] cause = callView(route.wrapper().causeOf(number));
    route.send(ZERO, route.wrapper().confirm(List.of(number), List.of(cause)));
  }

  private static void assertNeedsClaim(ValidatorNode node, String id, String status) {
    JsonNode message =
        await(
            node,
            id,
            status,
            seen -> seen.has("receiptTransaction") && statusOf(seen).equals(status));
    assertFalse(message.path("isFinal").asBoolean(), message::toString);
    assertFalse(message.path("transfer").has("claim"));
    assertEquals("claim", message.at("/wait/kind").asString());
    assertTrue(message.path("waitsOn").asString().contains("`mallard claim " + id + "`"));
  }

  /**
   * Waits until both nodes report the given status and claim state for a transfer, and returns the
   * response of the source's node.
   */
  private static JsonNode awaitClaim(String id, String status, String claim) {
    List<JsonNode> messages =
        nodes.both().stream()
            .map(node ->
                await(
                    node,
                    id,
                    status + " with the claim " + claim,
                    seen ->
                        statusOf(seen).equals(status)
                            && seen.at("/transfer/claim").asString("").equals(claim)))
            .toList();
    for (JsonNode message : messages) {
      assertFalse(message.path("waitsOn").asString("").contains("mallard claim"));
    }
    return messages.getFirst();
  }

  private static void assertWaits(JsonNode message, String why, TestRoute holder, int number) {
    JsonNode waits = message.at("/transfer/waits");
    assertEquals(why, waits.path("why").asString(), message::toString);
    assertEquals(address(holder), waits.path("route").asString());
    assertEquals(holder.chain().number().longValue(), waits.path("chain").asLong());
    assertEquals(Integer.toString(number), waits.path("routePayout").asString());
    assertEquals("0", waits.path("id").asString(), "released clients pass it to the TokenBridge");
    assertEquals(why.equals("limit"), waits.has("until"));
  }

  private static String address(TestRoute route) {
    return route.contract().address().toHex();
  }

  /** Returns a gauge of the destination's node, or NaN while the node does not export it. */
  private static double metric(String name) throws IOException {
    byte[] text = nodes.destination.api().withHeader("accept", "text/plain").getOrThrow("/metrics");
    return new String(text, StandardCharsets.UTF_8)
        .lines()
        .filter(line -> line.startsWith(name + "{"))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
        .findFirst()
        .orElse(Double.NaN);
  }
}
