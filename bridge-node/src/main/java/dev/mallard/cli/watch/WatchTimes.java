package dev.mallard.cli.watch;

import dev.mallard.cli.common.CommandSupport;
import dev.mallard.config.input.PastedText;
import dev.mallard.watcher.WatchSettings;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The watcher's intervals and time limits. */
final class WatchTimes extends CommandSupport {
  private static final String NEVER = "never";
  private static final int SECONDS_MAX = 86_400;

  @Option(
      names = "--pause-unchecked",
      paramLabel = "SECONDS|never",
      description =
          "Required with a guardian's key: pause without proof if an entry cannot be checked for this long, or sooner if its payout is about to be due.")
  private @Nullable String pauseUnchecked;

  @Option(
      names = "--grace",
      paramLabel = "SECONDS",
      description =
          "How long an entry may be unchecked, or an RPC may fail, before an alert (default: ${DEFAULT-VALUE}).")
  private int grace = 120;

  @Option(
      names = "--clock-margin",
      paramLabel = "SECONDS",
      description =
          "How far block timestamps may be ahead of this machine's clock (default: ${DEFAULT-VALUE}).")
  private int clockMargin = 60;

  @Option(
      names = "--head-age-max",
      paramLabel = "SECONDS",
      description =
          "The age of its newest block at which an RPC counts as stalled; 0 if a chain makes no empty blocks (default: ${DEFAULT-VALUE}).")
  private int headAgeMax = 300;

  @Option(
      names = "--poll",
      paramLabel = "SECONDS",
      description = "The time between reads of each Inbox (default: ${DEFAULT-VALUE}).")
  private int poll = 1;

  @Option(
      names = "--audit-interval",
      paramLabel = "SECONDS",
      description =
          "The time between checks of escrow, validator sets and governance (default: ${DEFAULT-VALUE}).")
  private int auditInterval = 60;

  boolean hasPausePolicy() {
    return pauseUnchecked != null;
  }

  void requirePausePolicy() {
    require(
        hasPausePolicy(),
        "decide whether to pause when an entry cannot be checked: add --pause-unchecked SECONDS or --pause-unchecked never (see docs/operate/WATCHER.md)");
  }

  WatchSettings settings(int quorum) {
    return new WatchSettings(
        quorum,
        seconds("--poll", poll, 1),
        seconds("--audit-interval", auditInterval, 1),
        seconds("--clock-margin", clockMargin, 1),
        seconds("--grace", grace, 1),
        uncheckedLimit(),
        seconds("--head-age-max", headAgeMax, 0));
  }

  private Optional<Duration> uncheckedLimit() {
    String text = pauseUnchecked == null ? NEVER : PastedText.trim(pauseUnchecked);
    if (text.equalsIgnoreCase(NEVER)) {
      return Optional.empty();
    }
    require(
        text.matches("[0-9]{1,9}"),
        "--pause-unchecked '" + text + "': write a number of seconds, or never");
    int limit = Integer.parseInt(text);
    require(limit >= grace, "--pause-unchecked " + limit + " is shorter than --grace " + grace);
    return Optional.of(seconds("--pause-unchecked", limit, grace));
  }

  private Duration seconds(String option, int value, int min) {
    require(
        value >= min && value <= SECONDS_MAX,
        option + " " + value + " is not between " + min + " and " + SECONDS_MAX);
    return Duration.ofSeconds(value);
  }
}
