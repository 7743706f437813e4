package dev.mallard.api.json;

import dev.mallard.guide.Governance;
import dev.mallard.stake.RsmId;
import dev.mallard.status.GovernanceStatus;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** One chain of {@code /v1/governance}. */
public record GovernanceJson(
    RsmId chain,
    boolean isCurrent,
    Optional<String> contractsVersion,
    Optional<String> readAt,
    Optional<Long> readMillis,
    List<Notice> notices) {
  /** As the document's schema {@code Notice} says. */
  public record Notice(
      String kind,
      Optional<RsmId> remote,
      Optional<String> dueAt,
      Optional<Long> dueMillis,
      String text) {}

  /** From the node's last poll. */
  public static GovernanceJson of(GovernanceStatus status) {
    Optional<Long> read = status.governance().map(any -> status.readMillis());
    return new GovernanceJson(
        status.chain(),
        status.isCurrent(),
        status.governance().map(Governance::version),
        read.map(Json::timeOfMillis),
        read,
        notices(status.notices()));
  }

  /** In their order. */
  public static List<Notice> notices(List<Governance.Notice> notices) {
    return notices.stream().map(GovernanceJson::notice).toList();
  }

  private static Notice notice(Governance.Notice notice) {
    Optional<Instant> due = notice.time();
    return new Notice(
        notice.kind().word(),
        notice.remote(),
        due.map(Instant::toString),
        due.map(Instant::toEpochMilli),
        notice.text());
  }
}
