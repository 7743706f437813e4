package dev.mallard.certify;

import dev.mallard.c3b.schedule.SlotRing;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Who collects a bundle's attestations: a pure function of the validator set ([CERT-4]). */
public final class CollectorOrder {
  /** Collectors of one bundle. */
  public static final int COLLECTORS_MAX = 16;

  /** 2^32 divided by the golden ratio: its multiples spread evenly around a ring. */
  private static final long STRIDE = 0x9E3779B9L;

  private final StakeTable table;
  private final SlotRing slots;

  /**
   * For the bundles of one epoch.
   *
   * @param quantum slots of the schedule ([SCHED-1])
   */
  public CollectorOrder(StakeTable table, int quantum) {
    this.table = table;
    this.slots = new SlotRing(table, quantum);
  }

  /**
   * The bundle's scheduled sender, then the owners of slots spread around the ring. So collectors
   * are drawn by stake, and validators that are neighbours in the set rarely collect together.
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
