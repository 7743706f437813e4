package dev.mallard.node.monitors;

import dev.mallard.node.status.HealthCode;
import dev.mallard.node.status.HealthId;
import dev.mallard.node.status.NodeStatus.Health;
import dev.mallard.operations.family.model.guide.FeeReport;
import dev.mallard.picsou.internal.limit.ReadLimit;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls whether the deliveries to this chain run at a loss. A loss is only a warning: the node
 * stays ready and keeps delivering.
 */
public final class FeeWatch {
  private static final Logger LOG = LoggerFactory.getLogger(FeeWatch.class);
  private static final Duration POLL = Duration.ofMinutes(5);
  private static final String REMEDY =
      "check it at the market rate with `mallard price --coin-value N`; the source chain's"
          + " administrator raises the price with --set";

  private final List<StreamId> streams;
  private final List<ReadLimit.Read<FeeReport>> feeds;
  private final List<State> states = new CopyOnWriteArrayList<>();

  /** The last report of one stream. {@code failure} is empty unless the last poll failed. */
  private record State(FeeReport report, String failure) {}

  public FeeWatch(Map<StreamId, ReadLimit.Read<FeeReport>> feeds) {
    this.feeds = List.copyOf(feeds.values());
    this.streams = List.copyOf(feeds.keySet());
    streams.forEach(_ -> states.add(new State(new FeeReport(false, "not read yet"), "")));
  }

  public void start(MonitorScheduler scheduler) {
    if (!feeds.isEmpty()) {
      scheduler.startWithInterval("fees", POLL, () -> poll(LOG::warn));
    }
  }

  /**
   * Reads each stream's fee report, and warns when a stream starts to run at a loss. A failed read
   * keeps the last report.
   */
  void poll(Consumer<String> warn) {
    for (int i = 0; i < feeds.size(); i++) {
      FeeReport last = states.get(i).report();
      try {
        FeeReport report = feeds.get(i).run();
        if (report.isLoss() && !last.isLoss()) {
          warn.accept("stream " + streams.get(i) + ": " + report.text());
        }
        states.set(i, new State(report, ""));
      } catch (IOException | RuntimeException failed) {
        states.set(i, new State(last, " | the last poll failed: " + failed.getMessage()));
      }
    }
  }

  /**
   * Returns a health check for each watched stream. The checks always pass, but carry a warning if
   * the stream's fees do not cover its delivery costs.
   */
  public List<Health> health() {
    List<Health> checks = new ArrayList<>();
    for (int i = 0; i < feeds.size(); i++) {
      State state = states.get(i);
      HealthId check = HealthCode.FEES.of(streams.get(i));
      String detail = state.report().text() + state.failure();
      checks.add(state.report().isLoss() ? check.notice(detail, REMEDY) : check.passing(detail));
    }
    return checks;
  }
}
