package dev.mallard.node.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.fixture.InstalledPrograms;
import dev.mallard.node.api.FakeNodeView;
import dev.mallard.node.monitors.ArrivalGasWatch;
import dev.mallard.node.routine.Rounds;
import dev.mallard.node.status.IndexStatus;
import dev.mallard.operations.family.model.guide.Governance.Kind;
import dev.mallard.operations.family.model.transfer.Carrier;
import dev.mallard.operations.flow.node.ArrivalGasCheck.Reading;
import dev.mallard.picsou.internal.kv.StoreMetrics;
import dev.mallard.picsou.internal.net.connection.PeerTraffic;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks the alert rules, the dashboard and the operators' guide against the metrics that a node
 * publishes.
 */
final class MonitoringTest {
  private static final Path ALERTS = Path.of("src/main/package/monitoring/alerts.yml");
  private static final Path DASHBOARD = Path.of("src/main/package/monitoring/dashboard.json");
  private static final Path GUIDE = Path.of("../docs/operate/MONITORING.md");
  private static final Pattern METRIC = Pattern.compile("mallard_[a-z_]+");

  @TempDir private Path data;

  private static Set<String> metrics(String text) {
    return METRIC
        .matcher(text)
        .results()
        .map(match -> match.group())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private Set<String> published() throws IOException {
    return metrics(scrape());
  }

  private String scrape() throws IOException {
    MetricSource store = new StoreSamples(new StoreMetrics());
    PeerTraffic traffic = new PeerTraffic(Map.of("ack", 1L), 0, 0, 0, 0);
    FakeNodeView view = new FakeNodeView();
    view.setOverdue(true);
    StreamId stream = new StreamId(new RsmId(1), new RsmId(2));
    view.setGaps(IndexStatus.StreamIndex.unread(stream));
    Reading arrivalGas =
        new Reading(new Carrier(Carrier.Kind.ROUTE, stream, BridgeAddress.ZERO), 1, 2, false);
    return new NodeMetrics(
            view,
            List.of(
                store,
                Rounds.allMetrics(data),
                samples -> ArrivalGasWatch.write(samples, arrivalGas),
                new RebuildsMetric(() -> Map.of("follower", 0L)),
                new EmptyBlocksMetric(() -> true),
                new TrafficMetrics(() -> traffic)),
            () -> 0)
        .scrape();
  }

  /** Returns the section of MONITORING.md that lists the metrics worth an alert. */
  private static String alertSection() throws IOException {
    String section = Files.readString(GUIDE).split("## Alert on metrics", -1)[1];
    return section.substring(0, section.indexOf("\n## "));
  }

  @Test
  void everyReferencedMetricIsPublished() throws IOException {
    for (String text :
        List.of(Files.readString(ALERTS), Files.readString(DASHBOARD), alertSection())) {
      Set<String> referenced = metrics(text);
      assertTrue(referenced.size() > 10, referenced::toString);
      referenced.removeAll(published());
      assertEquals(Set.of(), referenced);
    }
  }

  @Test
  @Tag("system")
  void promtoolAcceptsTheAlertRules() throws IOException, InterruptedException {
    assertPromtoolPasses("check", "rules", ALERTS.toString());
    assertPromtoolPasses("check", "rules", ALERTS.resolveSibling("watch-alerts.yml").toString());
  }

  @Test
  @Tag("system")
  void promtoolAcceptsTheMetrics() throws IOException, InterruptedException {
    Path metrics = Files.writeString(data.resolve("metrics.txt"), scrape());
    assertPasses(promtool("check", "metrics").redirectInput(metrics.toFile()));
  }

  @Test
  @Tag("system")
  void governanceNoticesFireTheirAlerts(@TempDir Path folder)
      throws IOException, InterruptedException {
    Files.copy(ALERTS, folder.resolve("alerts.yml"));
    String cases =
        "rule_files: [alerts.yml]\ntests:\n"
            + alertCase(Kind.REMOTE_REPLACEMENT, "MallardRemoteReplacementAnnounced", "page", 0)
            + alertCase(Kind.LAPSED, "MallardGovernancePending", "ticket", 3)
            + alertCase(Kind.PRICE_RANGE, "MallardGovernancePending", "ticket", 3)
            + alertCase(Kind.MESSAGE_GAS, "MallardGovernancePending", "ticket", 3);
    Path file = Files.writeString(folder.resolve("cases.yml"), cases);
    assertPromtoolPasses("test", "rules", file.toString());
  }

  @Test
  @Tag("system")
  void whatIsComingFiresItsAlerts(@TempDir Path folder) throws IOException, InterruptedException {
    Files.copy(ALERTS, folder.resolve("alerts.yml"));
    String spent = "mallard_submitter_week_spent_coins=3 mallard_remote_coin_value=2 ";
    String cases =
        "rule_files: [alerts.yml]\ntests:\n"
            + steadyCase("mallard_payouts_due_seconds=4000", "MallardPayoutsUnpaid")
            + steadyCase("mallard_payouts_due_seconds=60", "")
            + steadyCase("mallard_payouts_unconfirmed_seconds=4000", "MallardPayoutsUnconfirmed")
            + steadyCase("mallard_payouts_unconfirmed_seconds=1200", "")
            + steadyCase("mallard_payouts_current=0", "MallardPayoutsUnread")
            + steadyCase("mallard_submitter_time_left_seconds=1200000", "MallardKeyRunningOut")
            + steadyCase("mallard_submitter_time_left_seconds=1300000", "")
            + steadyCase("mallard_fees_loss=1", "MallardDeliveriesAtALoss")
            + steadyCase(
                "mallard_arrival_gas=1 mallard_arrival_gas_needed=2", "MallardArrivalGasLow")
            + steadyCase("mallard_arrival_gas=2 mallard_arrival_gas_needed=2", "")
            + steadyCase("mallard_price_following_blocked=1", "MallardPriceNotFollowing")
            + steadyCase("mallard_configuration_outdated=1", "MallardConfigurationOutdated")
            + steadyCase(
                spent + "mallard_fees_week_earned_coins=1", "MallardSpendingExceedsEarnings")
            + steadyCase(spent + "mallard_fees_week_earned_coins=2", "")
            + steadyCase(
                "mallard_fees_unclaimed_coins=101 mallard_fees_claim_cost_coins=1",
                "MallardFeesUnclaimed");
    assertPromtoolPasses(
        "test", "rules", Files.writeString(folder.resolve("cases.yml"), cases).toString());
  }

  /** Returns a promtool test in which constant samples fire only the given alert, if any. */
  private static String steadyCase(String samples, String alert) {
    StringBuilder text = new StringBuilder("- interval: 5m\n  input_series:\n");
    for (String sample : samples.split(" ", -1)) {
      String[] parts = sample.split("=", -1);
      text.append(
          "  - {series: '" + parts[0] + "{instance=\"a\"}', values: '" + parts[1] + "+0x320'}\n");
    }
    return text
        + "  promql_expr_test:\n  - expr: 'count by (alertname) (ALERTS{alertstate=\"firing\"})'\n"
        + "    eval_time: 25h\n    exp_samples: ["
        + (alert.isEmpty() ? "" : "{labels: '{alertname=\"" + alert + "\"}', value: 1}")
        + "]\n";
  }

  /**
   * Returns a promtool test in which a governance warning of the given kind appears in minute 5.
   * The test expects the given alert, and no other, to start firing {@code delayMinutes} later.
   */
  private static String alertCase(Kind kind, String alert, String severity, int delayMinutes) {
    return String.format(
        Locale.ROOT,
        """
        - interval: 1m
          input_series:
            - series: 'mallard_governance_notices{kind="%1$s",rsm="1"}'
              values: '0+0x4 1+0x10'
          promql_expr_test:
            - expr: 'ALERTS{alertstate="firing"}'
              eval_time: %4$dm
              exp_samples: []
            - expr: 'ALERTS{alertstate="firing"}'
              eval_time: %5$dm
              exp_samples:
                - labels: 'ALERTS{alertname="%2$s",alertstate="firing",kind="%1$s",rsm="1",severity="%3$s"}'
                  value: 1
        """,
        kind.label(),
        alert,
        severity,
        4 + delayMinutes,
        5 + delayMinutes);
  }

  private static void assertPromtoolPasses(String command, String subject, String file)
      throws IOException, InterruptedException {
    assertPasses(promtool(command, subject, file));
  }

  private static ProcessBuilder promtool(String... arguments) throws IOException {
    ProcessBuilder promtool = new ProcessBuilder(InstalledPrograms.find("promtool").toString());
    promtool.command().addAll(List.of(arguments));
    return promtool;
  }

  private static void assertPasses(ProcessBuilder command)
      throws IOException, InterruptedException {
    Process check = command.redirectErrorStream(true).start();
    String output = new String(check.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, check.waitFor(), output);
  }
}
