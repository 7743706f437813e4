package dev.mallard.operations.algorand.connect;

import dev.mallard.chain.algorand.internal.contracts.BridgeApps;
import dev.mallard.chain.algorand.internal.contracts.BridgeReader;
import dev.mallard.chain.algorand.internal.contracts.model.AppSettings;
import dev.mallard.operations.algorand.client.AlgorandChain;
import dev.mallard.operations.algorand.deploy.DeploySettings;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.Finding.Code;
import dev.mallard.operations.family.model.deploy.DefaultRules;
import dev.mallard.operations.family.model.deploy.RuleText;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Checks the applications of a deployment. */
public final class AppCheck {
  private AppCheck() {}

  /**
   * Reports an unfinished deployment, programs with known weaknesses, and unsafe settings. {@link
   * AlgorandChain#connect} has already verified the network and the programs' identity.
   */
  public static List<Finding> run(AlgorandChain chain) throws IOException {
    String part = "contracts of chain " + chain.id();
    String title = "contracts of " + chain.file().label();
    if (chain.reader().registryState().isEmpty()) {
      return List.of(
          Finding.error(
                  Code.DEPLOYMENT_UNFINISHED,
                  part,
                  "the deployment is unfinished",
                  "repeat `mallard deploy`")
              .titled(title));
    }
    BridgeApps apps = chain.apps();
    BridgeReader.Globals globals = chain.reader().globals();
    List<Finding> findings = new ArrayList<>();
    findings.add(
        Finding.ok(
            Code.DEPLOYMENT,
            part,
            ("Outbox " + apps.outbox().id() + ", Inbox " + apps.inbox().id())
                + (" and StakeRegistry "
                    + apps.registry().id()
                    + " have programs that this release serves;")
                + (" their administrator is " + globals.admin())));
    String remedy =
        "deploy a successor bridge, and move to it as docs/operate/ALGORAND.md describes";
    AlgorandChain.oldContracts(globals)
        .ifPresent(old -> findings.addAll(old.findings(part, remedy)));
    for (String shortened : ShortenedDelays.describe(globals.settings())) {
      findings.add(
          Finding.warning(Code.SHORTENED_DELAY, part, shortened, "do not bridge assets of value"));
    }
    return findings.stream().map(finding -> finding.titled(title)).toList();
  }

  /** Finds the settings of a deployment that are safe only on a test network. */
  static final class ShortenedDelays {
    private ShortenedDelays() {}

    static List<String> describe(AppSettings settings) {
      Duration notice = Duration.ofSeconds(settings.noticeSeconds());
      Duration growth = Duration.ofSeconds(settings.rules().growthSeconds());
      Duration epoch = Duration.ofSeconds(settings.rules().epochSecondsMin());
      Duration evidence = Duration.ofSeconds(settings.rules().evidenceSeconds());
      List<String> lines = new ArrayList<>();
      if (notice.compareTo(DefaultRules.NOTICE) < 0) {
        lines.add(RuleText.notice(notice));
      }
      if (growth.compareTo(DefaultRules.GROWTH) < 0) {
        lines.add(RuleText.growth(growth));
      }
      if (epoch.compareTo(DefaultRules.EPOCH_MIN) < 0) {
        lines.add("new stake waits only " + RuleText.duration(epoch) + RuleText.TESTS_ONLY);
      }
      if (evidence.compareTo(DefaultRules.EVIDENCE_PERIOD) < 0) {
        lines.add(
            "a departed validator stays slashable for only "
                + RuleText.duration(evidence)
                + RuleText.TESTS_ONLY);
      }
      if (settings.windowRounds() < DeploySettings.WINDOW_ROUNDS_SAFE) {
        lines.add(
            "an accepted message may fail after only "
                + settings.windowRounds()
                + " rounds"
                + RuleText.TESTS_ONLY);
      }
      return lines;
    }
  }
}
