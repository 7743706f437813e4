package dev.mallard.node.monitors;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.node.status.GovernanceStatus;
import dev.mallard.node.status.HealthCode;
import dev.mallard.node.status.HealthId;
import dev.mallard.node.status.NodeStatus;
import dev.mallard.operations.family.model.guide.Governance;
import dev.mallard.picsou.internal.limit.ReadLimit;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls the chains' governance state, and keeps the last result. Each new warning ({@link
 * Governance.Notice}), such as a pause or an open council proposal, is logged once. These warnings
 * never make the node unready.
 */
public final class GovernanceWatch {
  private static final Logger LOG = LoggerFactory.getLogger(GovernanceWatch.class);

  /**
   * The poll interval. It is far shorter than the council's delay of several hours, so operators
   * learn of a proposal in time to react.
   */
  private static final Duration POLL = Duration.ofMinutes(1);

  /**
   * The shorter poll interval while a council proposal is ready for execution, so that the node
   * soon notices when it has been executed.
   */
  private static final Duration TICK = Duration.ofSeconds(10);

  private final List<ReadLimit.Read<Governance>> sources;
  private final List<GovernanceStatus> statuses = new CopyOnWriteArrayList<>();
  private long ticks;

  public GovernanceWatch(SequencedMap<RsmId, ReadLimit.Read<Governance>> sources) {
    this.sources = List.copyOf(sources.values());
    sources.keySet().forEach(chain -> statuses.add(GovernanceStatus.unread(chain)));
  }

  /** Starts to poll. The same monitor runs {@code eachMinute}, after each regular poll. */
  public void start(MonitorScheduler scheduler, Runnable eachMinute) {
    if (!sources.isEmpty()) {
      scheduler.startWithInterval("governance", TICK, () -> tick(eachMinute));
    }
  }

  /**
   * Polls every chain if a regular poll is due, and otherwise those with an executable proposal.
   */
  void tick(Runnable eachMinute) {
    boolean isRegular = ticks++ % POLL.dividedBy(TICK) == 0;
    for (int i = 0; i < sources.size(); i++) {
      if (isRegular || hasExecutableProposal(statuses.get(i))) {
        statuses.set(i, poll(statuses.get(i), sources.get(i), LOG::warn));
      }
    }
    if (isRegular) {
      eachMinute.run();
    }
  }

  private static boolean hasExecutableProposal(GovernanceStatus status) {
    return status.isCurrent()
        && status.notices().stream()
            .filter(notice -> notice.kind() == Governance.Kind.PROPOSAL)
            .flatMap(notice -> notice.time().stream())
            .anyMatch(Instant.now()::isAfter);
  }

  /**
   * Reads one chain's governance state, passes each new warning to {@code warn}, and returns the
   * new status. If the read fails, the status keeps the previous warnings.
   */
  static GovernanceStatus poll(
      GovernanceStatus last, ReadLimit.Read<Governance> reader, Consumer<String> warn) {
    RsmId chain = last.chain();
    try {
      Governance read = reader.run();
      read.notices().stream()
          .filter(notice -> !last.notices().contains(notice))
          .forEach(notice -> warn.accept(chainLabel(chain) + ": " + notice.text()));
      return new GovernanceStatus(chain, Optional.of(read), System.currentTimeMillis(), "");
    } catch (IOException | RuntimeException failed) {
      String failure = "the last poll failed: " + failed.getMessage();
      return new GovernanceStatus(chain, last.governance(), last.readMillis(), failure);
    }
  }

  public List<GovernanceStatus> statuses() {
    return List.copyOf(statuses);
  }

  /**
   * Returns a chain's governance health check. It always passes, but is flagged for the operator's
   * attention if the last poll failed or there is a governance warning, such as a pause or an open
   * proposal. Warnings about prices are left to {@link #priceHealth}.
   */
  public static NodeStatus.Health health(GovernanceStatus status) {
    List<String> parts = new ArrayList<>();
    int proposals = 0;
    for (Governance.Notice notice : status.notices()) {
      if (notice.kind().isAboutPrice()) {
        continue; // priceHealth reports these notices.
      }
      if (notice.kind() != Governance.Kind.PROPOSAL || ++proposals == 1) {
        parts.add(notice.text());
      } else if (proposals == 2) {
        parts.add("/v1/governance lists more proposals");
      }
    }
    if (!status.failure().isEmpty()) {
      parts.add(status.failure());
    }
    String quiet = status.isCurrent() ? "nothing is pending" : "not read yet";
    HealthId check = HealthCode.GOVERNANCE.of(status.chain());
    return parts.isEmpty() ? check.passing(quiet) : check.notice(String.join(" | ", parts), "");
  }

  /**
   * Returns a passing health check, flagged for attention, for each outgoing stream of a chain that
   * has a price warning. A stream has one if the allowed range of its message price has recently
   * changed, or if the fixed gas that every message pays for ({@code messageGas}) is far from the
   * value that the Outbox recommends.
   */
  public static List<NodeStatus.Health> priceHealth(GovernanceStatus status) {
    Map<RsmId, String> texts = new TreeMap<>();
    for (Governance.Notice notice : status.notices()) {
      if (notice.kind().isAboutPrice()) {
        texts.merge(notice.remote().orElseThrow(), notice.text(), (a, b) -> a + " | " + b);
      }
    }
    String remedy =
        "see `mallard price`, and ask the administrator of " + chainLabel(status.chain()) + " why";
    List<NodeStatus.Health> checks = new ArrayList<>();
    texts.forEach((remote, text) ->
        checks.add(HealthCode.PRICE.of(new StreamId(status.chain(), remote)).notice(text, remedy)));
    return checks;
  }
}
