package dev.mallard.node.api.json;

import dev.mallard.node.status.GovernanceStatus;
import dev.mallard.operations.family.model.guide.Governance;
import dev.mallard.stake.RsmId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** One chain's entry in the response of {@code /v1/governance}. */
public record GovernanceJson(
    RsmId chain,
    boolean isCurrent,
    Optional<String> contractsVersion,
    Optional<String> readAt,
    Optional<Long> readMillis,
    List<Notice> notices) {
  /**
   * A governance event or condition that users should know about, such as an open proposal or a
   * pause, as the OpenAPI schema {@code Notice} defines it.
   */
  public record Notice(
      String kind,
      Optional<RsmId> remote,
      Optional<String> dueAt,
      Optional<Long> dueMillis,
      String text) {}

  /** Converts the result of the node's last governance poll to its JSON form. */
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

  /**
   * Converts governance events, such as open proposals and pauses, to their JSON form, preserving
   * their order.
   */
  public static List<Notice> notices(List<Governance.Notice> notices) {
    return notices.stream().map(GovernanceJson::notice).toList();
  }

  private static Notice notice(Governance.Notice notice) {
    Optional<Instant> due = notice.time();
    return new Notice(
        notice.kind().label(),
        notice.remote(),
        due.map(Instant::toString),
        due.map(Instant::toEpochMilli),
        notice.text());
  }
}
