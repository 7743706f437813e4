package dev.mallard.stake;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The stake tables of a stream's source as the stream itself brings them ([EPOCH-1], [EPOCH-6]).
 * What one certifies ends where the next one begins: keys of former validators may be anybody's.
 * Safe for any thread.
 */
public final class EpochTables implements StakeTables {
  /** Tables that are kept though nothing is certified by them any more. */
  public static final int KEPT_MAX = 64;

  /** Ascending by epoch; never empty. */
  private volatile List<EpochStart> starts;

  /** Whoever validated in an epoch before this one is believed no more. */
  private volatile Epoch believedFrom = Epoch.FIRST;

  /** When the local chain's word on who is believed ends; milliseconds since 1970. */
  private long believedUntil = Long.MAX_VALUE;

  /** The last time that was reported. A clock can be wrong for a while, so it may go back. */
  private long nowMillis = Long.MIN_VALUE;

  /** The epoch that the local chain trusts, whether or not its trusting period has ended. */
  private Epoch settled = Epoch.FIRST;

  /** Begins with the table that is trusted first (weak subjectivity). */
  public EpochTables(StakeTable first) {
    this.starts = List.of(new EpochStart(first, 1));
  }

  /**
   * Takes another epoch's table, or where one begins that was named before; the first word on an
   * epoch counts.
   *
   * @return whether that was news
   */
  public synchronized boolean add(EpochStart start) {
    Optional<EpochStart> known = start(start.table().epoch());
    return known.isEmpty()
        ? put(start)
        : known.get().bundle() == EpochStart.TO_COME
            && put(new EpochStart(known.get().table(), start.bundle()));
  }

  /**
   * Takes the word of the local chain, which goes before all that was heard elsewhere: it believes
   * these validators, and none before them.
   *
   * @return whether that was news
   */
  public synchronized boolean settle(BelievedTable believed) {
    Epoch epoch = believed.start().table().epoch();
    if (epoch.compareTo(settled) >= 0) {
      settled = epoch;
      believedUntil = believed.untilMillis().orElse(Long.MAX_VALUE);
      onTime(nowMillis);
    }
    return put(believed.start());
  }

  /**
   * Reports the time. After the end of its trusting period the local chain's validator set is not
   * trusted, until a later call reports an earlier time.
   */
  public synchronized void onTime(long wallMillis) {
    nowMillis = wallMillis;
    believedFrom = wallMillis > believedUntil ? settled.next() : settled;
  }

  @Override
  public boolean isBelieved(Epoch epoch) {
    return epoch.compareTo(believedFrom) >= 0;
  }

  private boolean put(EpochStart start) {
    StakeTable table = start.table();
    Optional<EpochStart> before = start(table.epoch()).filter(one -> one.table().equals(table));
    boolean isToCome = before.filter(one -> one.bundle() == EpochStart.TO_COME).isPresent();
    if (before.isPresent() && (!isToCome || start.bundle() == EpochStart.TO_COME)) {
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
   * Nothing is asked for any more up to a bundle: tables of long ago are forgotten.
   *
   * @return the oldest epoch that is left, if some were forgotten
   */
  public synchronized Optional<Epoch> onSettled(long bundle) {
    int old = 0;
    while (starts.size() - old > KEPT_MAX && starts.get(old + 1).bundle() <= bundle + 1) {
      old++;
    }
    if (old == 0) {
      return Optional.empty();
    }
    starts = List.copyOf(starts.subList(old, starts.size()));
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
    boolean isOver = epoch.compareTo(at(bundle).epoch()) < 0;
    return isOver || !isBelieved(epoch) ? Optional.empty() : of(epoch);
  }

  /** Who certifies a bundle, as far as is known now. */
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

  /** Whether a replica is in any table that is kept: former validators still have to finish. */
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
