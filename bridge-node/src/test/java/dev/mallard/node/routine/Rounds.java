package dev.mallard.node.routine;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainHeads;
import dev.mallard.node.metrics.MetricSource;
import dev.mallard.node.status.HealthCode;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/**
 * Builds test inputs for routine work, the transactions that a node sends by itself: the node's
 * state at one poll (a {@link Round}), and sample metrics. The fake chain finalizes a block each
 * second.
 */
public final class Rounds {
  private Rounds() {}

  static Round at(Instant now, Turn turn) {
    long seconds = now.getEpochSecond();
    BlockHead head = new BlockHead(new BlockRef(seconds, Hash32.ZERO), Hash32.ZERO, seconds);
    return new Round(new ChainHeads(head, head), now, turn, List.of());
  }

  /**
   * Returns a source that reports every metric of a node's payout releases, price votes and
   * spending. It stores its spending records in the folder.
   */
  public static MetricSource allMetrics(Path folder) throws IOException {
    StreamId stream = new StreamId(new RsmId(1), new RsmId(2));
    BigInteger one = BigInteger.ONE;
    RoutineRecords records = new RoutineRecords(folder);
    RoutineRecords.State state =
        records.update(Instant.EPOCH, stored -> stored.add(Accounts.SPENT, one));
    return samples -> {
      RoutineReport.payouts(samples, stream, Releases.Report.NONE);
      RoutineReport.current(samples, true);
      RoutineReport.budget(samples, new DailyBudget(records, "release", one, Instant::now), state);
      RoutineReport.spending(samples, state, one);
      RoutineReport.fees(samples, stream.source(), new Accounts.Fees(one, one, one), state);
      RoutineReport.loss(samples, HealthCode.FEES.of(stream).passing(""));
      RoutineReport.coinValue(samples, stream.source(), BigDecimal.ONE);
      RoutineReport.price(samples, stream, new PriceFollower.Report("", false));
    };
  }
}
