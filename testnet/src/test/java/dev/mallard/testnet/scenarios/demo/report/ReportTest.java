package dev.mallard.testnet.scenarios.demo.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.testnet.scenarios.demo.EvidenceFixtures;
import dev.mallard.testnet.scenarios.demo.evidence.Checks;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

final class ReportTest {
  private static final DemoReport GOOD = DemoReport.of(EvidenceFixtures.good());

  @Test
  void jsonHasTheStableFields() {
    JsonNode json = JsonMapper.shared().readTree(GOOD.toJson());
    assertEquals(3, json.at("/transfers/sent").asInt());
    assertEquals(2, json.at("/transfers/executed").asInt());
    assertEquals(1, json.at("/transfers/refunded").asInt());
    assertEquals(0, json.at("/transfers/lost").asInt());
    assertEquals(0, json.at("/transfers/duplicated").asInt());
    assertEquals(4, json.at("/bundles/count").asInt());
    assertEquals(5, json.at("/bundles/crossings").asInt());
    assertEquals(1, json.at("/bundles/resends").asInt());
    assertEquals(3, json.at("/deliveries/transactions").asInt());
    assertEquals(0, json.at("/deliveries/failed").asInt());
    assertTrue(json.at("/supplyConserved").asBoolean());
    assertEquals("node-31337-0", json.at("/killed/0").asString());
    assertEquals("node-31337-0", json.at("/caughtUp/0").asString());
    assertEquals(1_500, json.at("/latencyMs/finalizedToExecuted/p50").asInt());
    assertEquals(3_500, json.at("/latencyMs/sentToExecuted/p99").asInt(), 5);
    assertEquals(200, json.at("/nodes/0/rssMiB").asInt());
    assertEquals(1.5, json.at("/nodes/0/cpuSeconds").asDouble());
    assertEquals(31_337, json.at("/epochs/0/chain").asInt());
    assertEquals(2, json.at("/epochs/0/epoch").asInt());
    assertEquals("node-31337-1 left", json.at("/epochs/0/changes/0").asString());
    assertEquals(4, json.at("/epochs/0/takenUp/0/seconds").asInt());
    assertEquals(Checks.of(EvidenceFixtures.good()).size(), json.at("/checks").size());
    assertTrue(json.at("/checks/0/held").asBoolean());
    assertEquals("nothing lost", json.at("/checks/0/name").asString());
    assertFalse(json.at("/checks/0/detail").asString().isEmpty());
  }

  @Test
  void textShowsStagesAfterSending() {
    List<String> lines = ReportText.of(GOOD);
    String row =
        lines.stream().filter(line -> line.startsWith("31337-31338-1")).findFirst().orElseThrow();
    assertTrue(row.contains("executed  at 0.0         2.0"), row);
    assertTrue(row.length() <= 80, row);
    assertTrue(row.contains("3.5"), row);
  }

  @Test
  void textHasOneLinePerEpoch() {
    assertTrue(
        ReportText.of(GOOD).stream()
            .anyMatch(line ->
                line.matches(" *31337 +2 +4 s +400000 +node-31337-1 left, .* came with 25")),
        () -> String.join("\n", ReportText.of(GOOD)));
  }

  @Test
  void textShowsFailedChecks() {
    DemoReport bad =
        DemoReport.of(EvidenceFixtures.withSupply(EvidenceFixtures.supply(100, 101, 7, 7)));
    assertFalse(bad.isHeld());
    assertTrue(
        ReportText.of(bad).stream().anyMatch(line -> line.contains("FAILED    total supply")));
  }

  @Test
  void totalsAreAligned() {
    String totals =
        """
        Totals
          transfers   3 sent, 2 executed, 1 refunded, 0 lost, 0 duplicated
          bundles     4, 5 crossings, 1 resends
          deliveries  3 transactions, 0 failed
          latency     without faults: sent to executed p50 3.5 s, p99 3.5 s;
                      finalized to executed p50 1.5 s, p99 1.5 s
                      slowest at the start 3.5 s, with nodes down 0.0 s, with a chain halted 0.0 s,
                      while validators changed 0.0 s
          time        start 12.3 s

        """;
    String text = String.join("\n", GOOD.lines());
    assertTrue(text.contains(totals), text);
  }

  @Test
  void jsonFieldsKeepTheirOrder() {
    JsonNode json = JsonMapper.shared().readTree(GOOD.toJson());
    assertEquals(
        "[chain, epoch, gas, changes, takenUp]",
        List.copyOf(json.at("/epochs/0").propertyNames()).toString());
    assertEquals(
        "[chain, seconds, gas]",
        List.copyOf(json.at("/epochs/0/takenUp/0").propertyNames()).toString());
    assertEquals(
        "[name, held, detail]", List.copyOf(json.at("/checks/0").propertyNames()).toString());
    assertEquals(12_300, json.at("/phasesMs/start").asInt());
  }
}
