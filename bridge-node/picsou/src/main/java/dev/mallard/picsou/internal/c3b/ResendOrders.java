package dev.mallard.picsou.internal.c3b;

import dev.mallard.picsou.internal.c3b.schedule.Schedule;
import dev.mallard.picsou.internal.c3b.schedule.SendPair;
import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StakeTables;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Computes, for a bundle of any epoch, its first pair and its resend order: the sequence of
 * sender-receiver pairs that transmit it in turn while it is lost. Senders are identified by their
 * indices in the source's newest validator set.
 */
final class ResendOrders {
  private final ReplicaId replica;
  private final StakeTables sources;
  private final StakeTable source;
  private final Schedule schedule;
  private final Function<StakeTable, Schedule> schedules;
  private @Nullable FormerSenders former;

  /**
   * Creates the resend orders for the source's newest validator set.
   *
   * @param schedule the schedule for {@code source}, the newest set
   * @param schedules builds the schedule for an earlier set
   */
  ResendOrders(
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

  /**
   * Returns the bundle's first pair by the schedule of the bundle's own epoch. All source replicas
   * therefore agree on it, no matter when each learns of a new validator set ([EPOCH-3]).
   */
  SendPair firstPair(CertifiedBundle bundle) {
    FormerSenders earlier = formerSenders(bundle);
    return earlier == null
        ? schedule.firstPair(bundle.sequence())
        : earlier.firstPair(bundle.sequence());
  }

  /**
   * Returns the sender-receiver pairs that transmit the bundle in turn while it is lost. For a
   * bundle of an earlier epoch, pairs from that epoch's schedule alternate with pairs from the
   * current schedule. Some replicas may still follow the earlier schedule, because a replica whose
   * send window is full stops reading the chain and does not learn of the new epoch. If the other
   * replicas followed only the current schedule, each group could wait for the other to resend.
   */
  List<SendPair> resendOrder(CertifiedBundle bundle) {
    List<SendPair> currentPairs = schedule.pairs(bundle.sequence());
    FormerSenders earlier = formerSenders(bundle);
    if (earlier == null) {
      return currentPairs;
    }
    List<SendPair> earlierPairs = earlier.pairs(bundle.sequence());
    List<SendPair> all = new ArrayList<>();
    for (int i = 0; i < Math.max(earlierPairs.size(), currentPairs.size()); i++) {
      all.add(earlierPairs.get(i % earlierPairs.size()));
      all.add(currentPairs.get(i % currentPairs.size()));
    }
    return all;
  }

  /**
   * Returns the schedule of the epoch in which the bundle was built; null if that is the current
   * epoch or its validator set is unknown.
   */
  private @Nullable FormerSenders formerSenders(CertifiedBundle bundle) {
    Epoch epoch = bundle.header().epoch();
    if (epoch.equals(source.epoch())) {
      return null;
    }
    if (former == null || !former.isForEpoch(epoch)) {
      former =
          sources
              .of(epoch)
              .map(formerSet ->
                  new FormerSenders(formerSet, source, replica, schedules.apply(formerSet)))
              .orElse(null);
    }
    return former;
  }
}
