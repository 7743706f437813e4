package dev.mallard.c3b;

import dev.mallard.c3b.schedule.Schedule;
import dev.mallard.c3b.schedule.SendPair;
import dev.mallard.c3b.stream.CertifiedBundle;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StakeTables;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The pairs that carry a bundle of any epoch, with senders by their places in the newest set. */
final class Walks {
  private final ReplicaId replica;
  private final StakeTables sources;
  private final StakeTable source;
  private final Schedule schedule;
  private final Function<StakeTable, Schedule> schedules;
  private @Nullable FormerSenders former;

  /**
   * @param schedule of {@code source}, the newest set
   * @param schedules of an earlier one
   */
  Walks(
      ReplicaId self,
      StakeTables sources,
      StakeTable source,
      Schedule schedule,
      Function<StakeTable, Schedule> schedules) {
    this.replica = self;
    this.sources = sources;
    this.source = source;
    this.schedule = schedule;
    this.schedules = schedules;
  }

  /** As all replicas of the source have it, however soon each hears of a new table ([EPOCH-3]). */
  SendPair firstPair(CertifiedBundle bundle) {
    FormerSenders then = formerSenders(bundle);
    return then == null ? schedule.firstPair(bundle.sequence()) : then.firstPair(bundle.sequence());
  }

  /**
   * Whose window is full reads the chain no further, and may not know yet that others validate now.
   * If those who know it went by the new table alone, each would wait for the other: both take
   * turns.
   */
  List<SendPair> walk(CertifiedBundle bundle) {
    List<SendPair> now = schedule.pairs(bundle.sequence());
    FormerSenders then = formerSenders(bundle);
    if (then == null) {
      return now;
    }
    List<SendPair> before = then.pairs(bundle.sequence());
    List<SendPair> all = new ArrayList<>();
    for (int i = 0; i < Math.max(before.size(), now.size()); i++) {
      all.add(before.get(i % before.size()));
      all.add(now.get(i % now.size()));
    }
    return all;
  }

  /** Who validated the source when a bundle was built; null if they still do. */
  private @Nullable FormerSenders formerSenders(CertifiedBundle bundle) {
    Epoch epoch = bundle.header().epoch();
    if (epoch.equals(source.epoch())) {
      return null;
    }
    if (former == null || !former.isOf(epoch)) {
      former =
          sources
              .of(epoch)
              .map(then -> new FormerSenders(then, source, replica, schedules.apply(then)))
              .orElse(null);
    }
    return former;
  }
}
