package dev.mallard.bridge.algorand.connect;

import dev.mallard.bridge.algorand.deploy.DeploySettings;
import dev.mallard.bridge.family.model.deploy.DefaultRules;
import dev.mallard.bridge.family.model.deploy.RuleText;
import dev.mallard.chain.algorand.internal.app.Deployer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Finds the settings of a deployment that are safe only on a test network. */
final class ShortenedDelays {
  private ShortenedDelays() {}

  static List<String> describe(Deployer.Settings settings) {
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
