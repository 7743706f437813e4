package dev.mallard.node.api.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.node.status.HealthCode;
import dev.mallard.node.status.NodeStatus.Health;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.Severity;
import dev.mallard.stake.RsmId;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests that a health check's JSON form stays the same, because this release exchanges it with
 * nodes and commands of release 0.5.0.
 */
final class HealthJsonTest {
  @Test
  void eachSeverityIsWrittenAndReadAsReleased() {
    assertBothWays(
        "{'component':'store','ok':true,'detail':'d','remedy':'','code':'store'}",
        HealthCode.STORE.ofNode().passing("d"));
    assertBothWays(
        "{'component':'rpc','ok':true,'detail':'d','remedy':'r','isNotice':true,'code':'rpc'}",
        HealthCode.RPC.ofNode().notice("d", "r"));
    assertBothWays(
        "{'component':'peers 2','ok':false,'detail':'d','remedy':'r','code':'peers','chain':2}",
        HealthCode.PEERS.of(new RsmId(2)).failing("d", "r"));
  }

  @Test
  void aCheckOfALaterReleaseIsJudgedByItsResult() {
    Health check = read("{'component':'new 1-2','ok':false,'code':'new','stream':'1-2','more':1}");
    assertEquals(new Finding("new", Severity.ERROR, "new 1-2", "", "", "new 1-2"), check.finding());
    assertEquals("1-2", check.stream().orElseThrow());
  }

  @Test
  void adviceNeverMakesTheNodeUnready() {
    Health check = HealthCode.SETTINGS.ofNode().advising(Finding.Code.ROUTES.error("d", "r"));
    assertTrue(check.ok() && check.isNotice());
  }

  private static void assertBothWays(String json, Health check) {
    assertEquals(json.replace('\'', '"'), Json.write(check));
    assertEquals(check, read(json));
  }

  private static Health read(String json) {
    return Json.read(JsonMapper.shared().readTree(json.replace('\'', '"')), Health.class)
        .orElseThrow();
  }
}
