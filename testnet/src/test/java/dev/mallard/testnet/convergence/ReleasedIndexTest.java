package dev.mallard.testnet.convergence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.MessageId;
import dev.mallard.fixture.Seeds;
import dev.mallard.testnet.upgrade.ReleasedProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Upgrades one node whose index release 0.3.0 has written, while all its peers stay on that
 * release. The node has missed deliveries, receipts and releases. It must relay, fill its gaps, and
 * agree with the chains about every message. After a rollback, 0.3.0 must read the filled index.
 */
@Tag("system")
@Tag("daily")
@Tag("old-release")
final class ReleasedIndexTest {
  private static final ReleasedProgram RELEASE = ReleasedProgram.V0_3_0;

  @Test
  void itsGapsAreFilledAndTheNodeRelaysAmongReleasedPeers(
      @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path temp) throws IOException {
    RELEASE.ensureBuilt();
    try (TwoChains bridge = new TwoChains(temp);
        Auditor auditor = new Auditor(bridge)) {
      bridge.startAnvils();
      bridge.connect(List.of(List.of(40, 30, 30), List.of(100)));
      Users users = new Users(bridge);
      TestNode node = bridge.nodes.get(1);
      TestNode sibling = bridge.nodes.get(2);
      for (TestNode peer : bridge.nodes) {
        if (!peer.equals(node)) {
          peer.start(RELEASE);
        }
      }
      for (TestNode peer : bridge.nodes) {
        auditor.await(peer + " is ready", () -> peer.equals(node) || isReady(peer));
      }
      MessageId missed = users.send(bridge.chains.getLast(), Users.Kind.PAID);
      List<Users.Order> orders = users.everyKind(new Random(Seeds.one(1)));
      // The second chain has only a node of 0.3.0, which can fail to report a retry to any peer.
      orders.remove(new Users.Order(bridge.chains.getFirst(), Users.Kind.RETRIED));
      users.send(orders);
      auditor.awaitQuiet();

      // The node joins late, sees a delay begin, and is down when it ends.
      node.start(RELEASE);
      auditor.await("the late node is ready", () -> isReady(node));
      sibling.close();
      String witnessed =
          "/v1/messages/" + users.send(bridge.chains.getLast(), Users.Kind.PAYOUT_RELEASED);
      auditor.awaitQuiet();
      auditor.await(
          "the node sees the delay",
          () -> node.get(witnessed).path("state").asString("").equals("delayed"));
      OptionalLong held = heldMillis(node.get(witnessed));
      assertTrue(held.isPresent());
      assertEquals(
          404,
          node.get("/v1/messages/" + missed).path("status").asInt(0),
          "the index must have a gap");
      node.close();
      users.advance(users.open());

      // From here on, the first chain certifies nothing without the upgraded node.
      auditor.start(node);
      for (TestChain chain : bridge.chains) {
        users.send(chain, Users.Kind.PAID);
        users.send(chain, Users.Kind.FAILED);
      }
      auditor.awaitAgreement("after the upgrade");
      users.assertCourses();
      assertEquals(held, heldMillis(node.get(witnessed)), "only the old index has this time");
      for (TestNode each : List.of(bridge.nodes.getFirst(), node, bridge.nodes.getLast())) {
        JsonNode peers = each.get("/v1/peers");
        assertEquals(
            Set.of("0"), Set.copyOf(peers.findValuesAsString("faultsTotal")), peers::toString);
      }

      node.close();
      node.start(RELEASE);
      auditor.await("the node is ready after a rollback", () -> isReady(node));
      assertEquals(
          "executed",
          node.get("/v1/messages/" + missed).path("outcome").asString(""),
          "the release reads the filled index");
    }
  }

  private static boolean isReady(TestNode node) throws IOException {
    return node.get("/v1/status").path("ready").asBoolean(false);
  }

  private static OptionalLong heldMillis(JsonNode message) {
    return message
        .path("stages")
        .valueStream()
        .filter(stage -> stage.path("stage").asString().equals("held"))
        .mapToLong(stage -> stage.path("millis").asLong())
        .findAny();
  }
}
