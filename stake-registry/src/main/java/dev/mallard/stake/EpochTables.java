package dev.mallard.stake;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The known validator sets of a stream's source ([EPOCH-1], [EPOCH-6]). They come from the stream's
 * own updates, from the local Inbox or from the source's StakeRegistry. A set certifies bundles
 * only until the next set starts, because the keys of former validators may be compromised.
 * Thread-safe.
 */
public final class EpochTables implements StakeTables {
  /**
   * The number of most recent validator sets that are always retained. Older sets are dropped once
   * the bundles that they certify are no longer needed.
   */
  public static final int KEPT_MAX = 64;

  /** The known epochs in ascending order; never empty. */
  private volatile List<EpochStart> starts;

  /** The oldest epoch whose validator set is still trusted. */
  private volatile Epoch oldestTrustedEpoch = Epoch.FIRST;

  /**
   * The end of the trusting period of the remote validator set that the local Inbox trusts, in
   * milliseconds since 1970.
   */
  private long trustedUntilMillis = Long.MAX_VALUE;

  /**
   * The time last passed to {@code onTime}. It may move backwards, because a clock can be
   * temporarily wrong.
   */
  private long nowMillis = Long.MIN_VALUE;

  /**
   * The epoch of the newest remote validator set that the local Inbox has adopted, even if that
   * set's trusting period has ended.
   */
  private Epoch chainTrustedEpoch = Epoch.FIRST;

  /** Starts from the initially trusted validator set (weak subjectivity). */
  public EpochTables(StakeTable first) {
    this.starts = List.of(new EpochStart(first, 1));
  }

  /**
   * Adds the validator set of an epoch that is not yet known. If the epoch is known, keeps its
   * existing set, and only records the number of its first bundle if that was unknown.
   *
   * @return whether a set was added or its first bundle recorded
   */
  public synchronized boolean add(EpochStart start) {
    Optional<EpochStart> known = start(start.table().epoch());
    return known.isEmpty()
        ? put(start)
        : known.get().bundle() == EpochStart.TO_COME
            && put(new EpochStart(known.get().table(), start.bundle()));
  }

  /**
   * Adopts the remote validator set that the local Inbox trusts. It replaces a set of the same
   * epoch that was learned elsewhere, and the sets of earlier epochs are no longer trusted.
   *
   * @return whether a set was added or replaced, or its first bundle recorded
   */
  public synchronized boolean settle(BelievedTable believed) {
    Epoch epoch = believed.start().table().epoch();
    if (epoch.compareTo(chainTrustedEpoch) >= 0) {
      chainTrustedEpoch = epoch;
      trustedUntilMillis = believed.untilMillis().orElse(Long.MAX_VALUE);
      onTime(nowMillis);
    }
    return put(believed.start());
  }

  /**
   * Sets the current time, in milliseconds since 1970. While this time is past the end of the
   * trusting period, the validator set that the local Inbox has adopted is not trusted. A later
   * call with an earlier time, after a clock correction, can restore the trust.
   */
  public synchronized void onTime(long wallMillis) {
    nowMillis = wallMillis;
    oldestTrustedEpoch =
        wallMillis > trustedUntilMillis ? chainTrustedEpoch.next() : chainTrustedEpoch;
  }

  @Override
  public boolean isBelieved(Epoch epoch) {
    return epoch.compareTo(oldestTrustedEpoch) >= 0;
  }

  private boolean put(EpochStart start) {
    StakeTable table = start.table();
    Optional<EpochStart> before = start(table.epoch()).filter(one -> one.table().equals(table));
    boolean isStartUnknown = before.filter(one -> one.bundle() == EpochStart.TO_COME).isPresent();
    if (before.isPresent() && (!isStartUnknown || start.bundle() == EpochStart.TO_COME)) {
      return false;
    }
    List<EpochStart> all = new ArrayList<>(starts);
    all.removeIf(known -> known.table().epoch().equals(table.epoch()));
    all.add(start);
    all.sort(Comparator.comparing((EpochStart each) -> each.table().epoch()));
    starts = List.copyOf(all);
    return true;
  }

  /**
   * Reports that bundles up to and including {@code bundle} are no longer needed. Forgets the old
   * validator sets that certify only such bundles, but retains at least {@link #KEPT_MAX} sets.
   *
   * @return the oldest remaining epoch, or empty if no set was forgotten
   */
  public synchronized Optional<Epoch> onSettled(long bundle) {
    int obsolete = 0;
    while (starts.size() - obsolete > KEPT_MAX && starts.get(obsolete + 1).bundle() <= bundle + 1) {
      obsolete++;
    }
    if (obsolete == 0) {
      return Optional.empty();
    }
    starts = List.copyOf(starts.subList(obsolete, starts.size()));
    return Optional.of(starts.getFirst().table().epoch());
  }

  private Optional<EpochStart> start(Epoch epoch) {
    return starts.stream().filter(start -> start.table().epoch().equals(epoch)).findFirst();
  }

  @Override
  public Optional<StakeTable> of(Epoch epoch) {
    return start(epoch).map(EpochStart::table);
  }

  @Override
  public Optional<StakeTable> of(Epoch epoch, long bundle) {
    return Optional.of(at(bundle)).filter(table -> table.epoch().equals(epoch));
  }

  @Override
  public Optional<StakeTable> signers(Epoch epoch, long bundle) {
    boolean hasEpochEnded = epoch.compareTo(at(bundle).epoch()) < 0;
    return hasEpochEnded || !isBelieved(epoch) ? Optional.empty() : of(epoch);
  }

  /**
   * Returns the validator set that certifies the given bundle, according to the epochs known so
   * far.
   */
  public StakeTable at(long bundle) {
    List<EpochStart> known = starts;
    StakeTable table = known.getFirst().table();
    for (EpochStart start : known) {
      if (start.bundle() <= bundle) {
        table = start.table();
      }
    }
    return table;
  }

  /**
   * Returns whether a replica belongs to any retained validator set. Former validators count,
   * because they still have to finish sending their epoch's bundles.
   */
  public boolean isKnown(ReplicaId replica) {
    return starts.stream().anyMatch(start -> start.table().indexOf(replica).isPresent());
  }

  @Override
  public List<StakeTable> known() {
    return starts.stream().map(EpochStart::table).toList();
  }

  @Override
  public StakeTable newest() {
    return starts.getLast().table();
  }
}
