package dev.mallard.testnet.commands.route;

import static dev.mallard.testnet.commands.route.RouteNodes.BOB;
import static dev.mallard.testnet.commands.route.RouteNodes.RECEIVED;
import static dev.mallard.testnet.commands.route.RouteNodes.await;
import static dev.mallard.testnet.commands.route.RouteNodes.awaitStatus;
import static dev.mallard.testnet.commands.route.RouteNodes.search;
import static dev.mallard.testnet.commands.route.RouteNodes.statusOf;
import static java.math.BigInteger.ONE;
import static java.math.BigInteger.TEN;
import static java.math.BigInteger.ZERO;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.testnet.commands.route.RouteNodes.Route;
import dev.mallard.testnet.harness.ValidatorNode;
import dev.mallard.testnet.upgrade.ReleasedProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Tests the statuses that real nodes report for a token route's transfers, while the nodes change
 * their list of routes, restart or are rolled back.
 */
@Tag("system")
@Tag("daily")
final class RouteListingTest {
  private static final String UNLISTED = "does not list";

  @AutoClose private static RouteNodes nodes;

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    nodes = new RouteNodes(folder, 7_353, 7_354);
  }

  @Test
  void aLateListingCorrectsStoredMessagesAndAnUnlistingHidesThem() throws IOException {
    Route route = nodes.deploy(RECEIVED.multiply(TEN));
    String paid = route.send();
    assertFalse(assertUnknown(nodes.destination, paid, UNLISTED).has("transfer"));
    route.pausePayouts(true);
    String held = route.send();
    for (ValidatorNode node : nodes.both()) {
      JsonNode unlisted = assertUnknown(node, held, UNLISTED);
      assertFalse(unlisted.has("transfer") || unlisted.path("isFinal").asBoolean());
      assertFalse(search(node, BOB).contains(held));
    }

    String lock = route.lock().contract().address().toHex();
    String reload = nodes.list(nodes.source, route);
    assertTrue(reload.contains("route " + lock + " of chain 7353 is listed"), reload);
    assertUnknown(nodes.source, held, "the other chain's nodes do not report");
    nodes.list(nodes.destination, route);
    for (ValidatorNode node : nodes.both()) {
      awaitStatus(node, held, "payout-delayed", "delivered");
      awaitTransfer(node, paid, "delivered");
      assertTrue(search(node, BOB).containsAll(List.of(paid, held)));
    }

    assertTrue(nodes.list(nodes.destination).contains(lock + " of chain 7353 is no longer listed"));
    assertFalse(assertUnknown(nodes.destination, held, UNLISTED).has("transfer"));
    assertFalse(awaitStatus(nodes.destination, paid, "delivered").has("transfer"));
    assertFalse(search(nodes.destination, BOB).contains(held));

    route.mint().send(ZERO, route.mint().wrapper().cancel(ONE));
    nodes.network.awaitBlocks(nodes.destinationId, 8);
    nodes.list(nodes.destination, route);
    for (ValidatorNode node : nodes.both()) {
      awaitStatus(node, held, "cancelled", "delivered");
    }
  }

  @Test
  void aRestartedNodeAndOneWithoutDataKnowEarlierTransfers() throws Exception {
    Route route = nodes.deploy(RECEIVED.multiply(TEN));
    Route closed = nodes.deploy(ZERO);
    Route late = nodes.deploy(RECEIVED);
    for (ValidatorNode node : nodes.both()) {
      nodes.list(node, route, closed, late);
    }
    String paid = route.send();
    String refunded = closed.send();
    awaitStatus(nodes.destination, refunded, "failed");
    closed.reject(refunded);
    late.pausePayouts(true);
    String released = late.send();
    route.pausePayouts(true);
    String held = route.send();
    awaitStatus(nodes.source, refunded, "refunded");
    awaitStatus(nodes.source, held, "payout-delayed", "delivered");

    nodes.destination.stop();
    late.pausePayouts(false);
    nodes.destination.start();
    awaitTransfer(nodes.destination, released, "delivered");
    assertEquals(RECEIVED, late.received());

    for (ValidatorNode node : nodes.both()) {
      node.stop();
      Files.move(
          node.home.resolve("data"), Files.createTempDirectory(node.home, "lost").resolve("data"));
      node.start();
      awaitStatus(node, held, "payout-delayed", "delivered");
      awaitTransfer(node, paid, "delivered");
      awaitTransfer(node, released, "delivered");
      awaitTransfer(node, refunded, "refunded");
      assertTrue(search(node, BOB).containsAll(List.of(paid, refunded, held, released)));
    }
  }

  @Test
  void theWorkOfARolledBackNodeWithoutTheListingIsCorrectedAfterTheUpgrade() throws Exception {
    ReleasedProgram.NEWEST.ensureBuilt();
    Route route = nodes.deploy(RECEIVED.multiply(TEN));
    Route closed = nodes.deploy(ZERO);
    ValidatorNode node = nodes.destination;
    for (ValidatorNode each : nodes.both()) {
      nodes.list(each, route, closed);
    }
    route.pausePayouts(true);
    String before = route.send();
    String failed = closed.send();
    awaitStatus(node, before, "payout-delayed", "delivered");
    await(node, failed, "answered", message -> message.has("receiptTransaction"));

    String config = Files.readString(node.config());
    node.stop();
    nodes.write(node);
    String during;
    try {
      node.startReleased(ReleasedProgram.NEWEST);
      assertFalse(awaitStatus(node, failed, "failed", "refunded").has("transfer"));
      during = route.send();
      assertUnknown(nodes.source, during, "the other chain's nodes do not report");
    } finally {
      node.stop();
      Files.writeString(node.config(), config);
      nodes.write(node, route, closed);
      node.start();
    }
    for (ValidatorNode each : nodes.both()) {
      awaitStatus(each, during, "payout-delayed", "delivered");
      awaitTransfer(each, during, "payout-delayed");
      awaitTransfer(each, before, "payout-delayed");
    }
  }

  private static void awaitTransfer(ValidatorNode node, String id, String status) {
    await(
        node,
        id,
        "a transfer that is " + status,
        message -> message.has("transfer") && statusOf(message).equals(status));
  }

  /**
   * Waits until a node reports an unpaid transfer's status as "unknown", with the given reason.
   * Fails if the node reports the transfer as delivered.
   */
  private static JsonNode assertUnknown(ValidatorNode node, String id, String why) {
    JsonNode message =
        await(
            node,
            id,
            "unknown",
            seen ->
                statusOf(seen).equals("delivered")
                    || seen.at("/unknown/reason").asString("").equals("remote"));
    assertEquals("unknown", statusOf(message), message::toString);
    assertTrue(message.at("/unknown/detail").asString().contains(why), message::toString);
    return message;
  }
}
