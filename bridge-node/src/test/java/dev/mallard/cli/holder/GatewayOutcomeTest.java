package dev.mallard.cli.holder;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.MessageId;
import dev.mallard.cli.common.FakeRpc;
import dev.mallard.node.api.json.Json;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.Chains;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class GatewayOutcomeTest {
  private static final MessageId ID = MessageId.parse("1-2-7").orElseThrow();
  private static final BridgeAddress GATEWAY = BridgeAddress.fromHex("0x" + "ab".repeat(20));
  private static final BridgeAddress OTHER = BridgeAddress.fromHex("0x" + "cd".repeat(20));
  private static final String DELIVERY = "0x" + "ef".repeat(32);
  private static final List<String> REPORT =
      List.of("message 1-2-7: executed", "  status: delivered");

  @Test
  void anUnreadableGatewayIsNotReportedAsSuccess() throws IOException {
    try (Chains chains = new Chains(Access.COMMAND);
        FakeRpc wrongChain = new FakeRpc(3, 0)) {
      URI rpc = URI.create(wrongChain.url());
      ChainFile file =
          new ChainFile(new RsmId(2), rpc, OTHER, OTHER, OTHER, OTHER, 1, List.of())
              .withGateway(GATEWAY);
      assertEquals(
          GatewayOutcome.NONE,
          GatewayOutcome.ofRecipient(chains, ID, file, OTHER.toHex(), DELIVERY));
      GatewayOutcome unread =
          GatewayOutcome.ofRecipient(chains, ID, file, GATEWAY.toHex(), DELIVERY);
      assertTrue(GatewayOutcome.ofChain(chains, ID, file, "").error().isPresent());
      assertEquals(
          Set.of("gatewayError"), new JsonObject(Json.write(unread.toJson(ID))).fieldNames());
      assertTrue(unread.addTo(ID, REPORT).getLast().contains("could not check"));
      assertEquals("  status: unknown", unread.addTo(ID, REPORT).get(1));
      assertEquals(
          JsonObject.of("status", "unknown"),
          new JsonObject(Json.write(unread.withStatus(Map.of("status", "delivered")))));
    }
  }

  @Test
  void aFailureChangesTheStatus() {
    Map<String, Object> report = Map.of("status", "delivered", "fee", BigInteger.TEN);
    GatewayOutcome failed = new GatewayOutcome(Optional.of("closed"), Optional.empty());
    assertEquals(
        JsonObject.of("status", "failed", "fee", "10"),
        new JsonObject(Json.writePretty(failed.withStatus(report))));
    assertEquals(report, GatewayOutcome.NONE.withStatus(report));
  }

  @Test
  void newlinesInAFailureReasonAreReplaced() {
    List<String> lines =
        new GatewayOutcome(Optional.of("no\nway"), Optional.empty()).addTo(ID, REPORT);
    assertEquals("message 1-2-7: failed in the gateway", lines.getFirst());
    assertTrue(lines.get(1).endsWith("no?way"), lines::toString);
  }
}
