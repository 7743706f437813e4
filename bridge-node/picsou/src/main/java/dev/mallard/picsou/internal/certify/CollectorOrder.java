package dev.mallard.picsou.internal.certify;

import dev.mallard.picsou.internal.c3b.schedule.SlotRing;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Computes which replicas collect a bundle's attestations, as a pure function of the validator set
 * ([CERT-4]).
 */
public final class CollectorOrder {
  /** The maximum number of collectors per bundle. */
  public static final int COLLECTORS_MAX = 16;

  /**
   * 2^32 divided by the golden ratio. Its multiples modulo 2^32 are evenly spread, as in Fibonacci
   * hashing, and so select collectors from all parts of the schedule.
   */
  private static final long STRIDE = 0x9E3779B9L;

  private final StakeTable table;
  private final SlotRing slots;

  /**
   * Creates the collector order for the bundles of one epoch.
   *
   * @param quantum the number of schedule slots, which are divided among the validators by stake
   *     ([SCHED-1])
   */
  public CollectorOrder(StakeTable table, int quantum) {
    this.table = table;
    this.slots = new SlotRing(table, quantum);
  }

  /**
   * Returns a bundle's collectors: first its scheduled sender, then the owners of slots picked from
   * all around the stake-weighted {@link SlotRing}. Collectors are thus chosen by stake. The list
   * has no duplicates, and at most {@link #COLLECTORS_MAX} replicas.
   */
  public List<ReplicaId> of(long sequence) {
    int size = slots.size();
    int wanted = Math.min(COLLECTORS_MAX, slots.owners());
    Set<ReplicaId> collectors = new LinkedHashSet<>();
    for (long i = 0; i < 4L * size && collectors.size() < wanted; i++) {
      long offset = (((i * STRIDE) & 0xffff_ffffL) * size) >>> Integer.SIZE;
      collectors.add(table.replica(slots.owner((int) ((sequence % size + offset) % size))));
    }
    return List.copyOf(collectors);
  }
}
