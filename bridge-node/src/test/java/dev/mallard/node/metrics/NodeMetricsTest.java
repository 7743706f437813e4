package dev.mallard.node.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.node.api.FakeNodeView;
import dev.mallard.node.status.CoverageStatus;
import dev.mallard.operations.family.model.guide.StakeCoverage;
import dev.mallard.operations.family.model.guide.StakeSource;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class NodeMetricsTest {
  private static final Pattern SAMPLE =
      Pattern.compile(
          "(mallard_[a-z0-9_]+)(\\{([a-z_]+=\"[^\"]*\",?)+})? -?[0-9]+(\\.[0-9]+)?(E-?[0-9]+)?");
  private static final long NOW_MILLIS = 1_700_000_007_000L;

  private final FakeNodeView view = new FakeNodeView();
  private final NodeMetrics metrics = new NodeMetrics(view, List.of(), () -> NOW_MILLIS);

  @Test
  void everyLineIsPrometheusTextAndEveryFamilyIsDeclaredOnce() {
    Set<String> declared = new HashSet<>();
    for (String line : metrics.scrape().split("\n", -1)) {
      Matcher sample = SAMPLE.matcher(line);
      if (line.startsWith("# TYPE ")) {
        assertTrue(declared.add(line.split(" ", -1)[2]), line);
      } else if (!line.startsWith("# HELP ") && !line.isEmpty()) {
        assertTrue(sample.matches(), line);
        assertTrue(declared.contains(sample.group(1)), line);
      }
    }
    assertTrue(declared.size() > 30, declared::toString);
  }

  @Test
  void pendingGovernanceIsPublishedAndAnUnreadChainHasNoCounts() {
    String text = metrics.scrape();
    assertHas(text, "mallard_governance_notices{kind=\"replacement\",rsm=\"1\"} 1.0");
    assertHas(text, "mallard_governance_notices{kind=\"proposal\",rsm=\"1\"} 0.0");
    assertHas(text, "mallard_governance_replacement_time_seconds{remote=\"2\",rsm=\"1\"} 1.8E9");
    assertHas(text, "mallard_governance_current{rsm=\"2\"} 0.0");
    assertFalse(
        text.lines().anyMatch(line -> line.matches("mallard_governance_notices.*rsm=\"2\".*")),
        text);
  }

  @Test
  void theCoverageRatioIsPublishedOnlyWhileItIsKnown() {
    assertEquals(
        List.of(
            "mallard_stake_coverage_ratio 0.75",
            "mallard_stake_coverage_state{state=\"known\"} 1.0",
            "mallard_stake_source_info{source=\"sonic_sfc\"} 1"),
        coverageSamples(view.coverage()));
    assertEquals(
        List.of(
            "mallard_stake_coverage_state{state=\"unknown\"} 1.0",
            "mallard_stake_source_info{source=\"sonic_sfc\"} 1"),
        coverageSamples(view.coverage().outdated("the last read failed", "timeout")));
    assertEquals(
        List.of(
            "mallard_stake_coverage_state{state=\"independent\"} 1.0",
            "mallard_stake_source_info{source=\"bonds\"} 1"),
        coverageSamples(
            CoverageStatus.of(new StakeCoverage(StakeSource.BONDS, Optional.empty()), 1)));
    assertEquals(
        List.of("mallard_stake_coverage_state{state=\"unknown\"} 1.0"),
        coverageSamples(CoverageStatus.NO_REGISTRY));
  }

  /**
   * Sets the share of the stake that runs bridge nodes, and returns the resulting {@code
   * mallard_stake_} samples. It omits labelled samples of value 0, which stand for states that do
   * not apply.
   */
  private List<String> coverageSamples(CoverageStatus coverage) {
    view.setCoverage(coverage);
    return metrics
        .scrape()
        .lines()
        .filter(line -> line.startsWith("mallard_stake_") && !line.endsWith("\"} 0.0"))
        .sorted()
        .toList();
  }

  @Test
  void samplesMatchTheNodeStatus() {
    String text = metrics.scrape();
    assertHas(text, "mallard_chain_head_age_seconds 7.0");
    assertHas(text, "mallard_chain_finalized_block 96.0");
    assertHas(text, "mallard_source_resends_total{stream=\"1-2\"} 1.0");
    assertHas(text, "mallard_peers_connected_stake_ratio{rsm=\"1\"} 0.75");
    assertHas(text, "mallard_peer_faults_total{fault=\"BAD_FRAME\",peer=\"1/2\"} 3.0");
    assertHas(text, "mallard_oldest_message_seconds{stream=\"1-2\"} 4.0");
    assertHas(text, "mallard_destination_quiet_seconds{stream=\"2-1\"} 90.0");
    assertHas(text, "mallard_ready 1.0");
    assertHas(text, "mallard_epoch 1.0");
    assertTrue(text.contains("\n# TYPE mallard_build_info gauge\n"), text);
    assertTrue(text.contains("\n# TYPE mallard_source_resends_total counter\n"), text);
    view.becomeUnhealthy();
    assertHas(metrics.scrape(), "mallard_ready 0.0");
    assertHas(metrics.scrape(), "mallard_health_ok{component=\"chain\"} 0.0");
  }

  @Test
  @Tag("G-7")
  void heldQuackedAndExecutedAreDifferentSeries() {
    String text = metrics.scrape();
    assertHas(text, "mallard_source_bundles_quacked_total{stream=\"1-2\"} 9.0");
    assertHas(text, "mallard_destination_bundles_held_total{stream=\"2-1\"} 7.0");
    assertHas(text, "mallard_destination_bundles_executed{stream=\"2-1\"} 6.0");
  }

  @Test
  void anOverdueStreamIsPublishedWithItsCauseWhileTheNodeStaysReady() {
    assertHas(metrics.scrape(), "mallard_stream_overdue{stream=\"1-2\"} 0.0");
    view.setOverdue(true);
    String text = metrics.scrape();
    assertHas(text, "mallard_stream_overdue{stream=\"1-2\"} 1.0");
    assertHas(text, "mallard_stream_overdue{stream=\"2-1\"} 0.0");
    assertHas(
        text,
        "mallard_stream_overdue_seconds{cause=\"remote_chain\",rsm=\"2\",stream=\"1-2\"} 75.0");
    assertHas(text, "mallard_ready 1.0");
  }

  @Test
  void endpointsWithEqualUrlsHaveTheirOwnStates() {
    view.addFaultyEndpoint();
    String text = metrics.scrape();
    String url = "url=\"http://127.0.0.1:8545\"} ";
    assertHas(text, "mallard_chain_endpoint_state{index=\"0\",state=\"healthy\"," + url + "1.0");
    assertHas(text, "mallard_chain_endpoint_state{index=\"1\",state=\"healthy\"," + url + "0.0");
    assertHas(
        text, "mallard_chain_endpoint_state{index=\"1\",state=\"wrong_chain\"," + url + "1.0");
    assertHas(text, "mallard_chain_endpoint_in_use{index=\"0\"," + url + "1.0");
    assertHas(text, "mallard_chain_endpoint_in_use{index=\"1\"," + url + "0.0");
  }

  private static void assertHas(String text, String line) {
    assertTrue(text.contains("\n" + line + "\n"), () -> line + " is not in\n" + text);
  }

  @Test
  void labelsCannotBreakOutOfTheirQuotes() {
    String text =
        new Samples().gauge("mallard_x", "x", 1, "url", "a\"} 1\nmallard_y 2\\").toString();
    assertFalse(text.contains("\nmallard_y"), text);
    assertTrue(text.contains("url=\"a\\\"} 1\\nmallard_y 2\\\\\""), text);
  }

  @Test
  @Tag("G-4")
  void aScrapeIsBoundedWhateverTheLabels() {
    Samples text = new Samples();
    for (int i = 0; i < 2 * Samples.SAMPLES_MAX; i++) {
      text.gauge("mallard_x", "x", i, "label", "v" + i);
    }
    assertEquals(Samples.SAMPLES_MAX + 3, text.toString().split("\n", -1).length);
  }

  @Test
  void invalidMetricNamesAreRejected() {
    Samples text = new Samples();
    assertThrows(IllegalArgumentException.class, () -> text.counter("mallard_x", "x", 1));
    assertThrows(IllegalArgumentException.class, () -> text.gauge("other_x", "x", 1));
    assertThrows(IllegalArgumentException.class, () -> text.gauge("mallard_x_total", "x", 1));
  }

  @Test
  void samplesMayComeInAnyOrderAndARepeatedOneIsDropped() {
    Samples samples = new Samples().gauge("mallard_a", "a", 1, "n", "1").gauge("mallard_b", "b", 2);
    samples.gauge("mallard_a", "a", 3, "n", "2").gauge("mallard_a", "a", 4, "n", "2");
    assertEquals(
        List.of("mallard_a{n=\"1\"} 1.0", "mallard_a{n=\"2\"} 3.0", "mallard_b 2.0"),
        samples.toString().lines().filter(line -> !line.startsWith("#")).toList());
  }
}
