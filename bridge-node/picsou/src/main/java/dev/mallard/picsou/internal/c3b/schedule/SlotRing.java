package dev.mallard.picsou.internal.c3b.schedule;

import dev.mallard.stake.HamiltonApportionment;
import dev.mallard.stake.StakeTable;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * A fixed cyclic sequence of slots, each owned by one replica of an RSM. Schedules step through the
 * slots to assign work to replicas in proportion to their stake. Slots are apportioned by stake
 * with Hamilton's method, and interleaved by smooth weighted round robin so that a large
 * validator's slots are spread out instead of consecutive ([SCHED-1]).
 */
public final class SlotRing {
  private final StakeTable table;
  private final int[] owners;
  private final int distinctOwners;

  /**
   * Creates a ring of schedule slots, and divides the slots among the validators in proportion to
   * their stake.
   *
   * @param quantum the number of slots in the ring
   */
  public SlotRing(StakeTable table, int quantum) {
    this.table = table;
    this.owners = interleaved(HamiltonApportionment.slots(table.stakes(), quantum), quantum);
    this.distinctOwners = (int) Arrays.stream(owners).distinct().count();
  }

  /**
   * Orders the slots by smooth weighted round robin. Returns the owner of each slot, given the
   * number of slots that each replica owns. For each slot, every replica gains credit equal to its
   * slot count. The replica with the most credit (the lowest index in a tie) takes the slot, and
   * loses {@code quantum} credit.
   */
  private static int[] interleaved(int[] slots, int quantum) {
    int[] active = IntStream.range(0, slots.length).filter(i -> slots[i] > 0).toArray();
    long[] credit = new long[active.length];
    int[] order = new int[quantum];
    for (int turn = 0; turn < quantum; turn++) {
      int mostCredit = 0;
      for (int i = 0; i < active.length; i++) {
        credit[i] += slots[active[i]];
        if (credit[i] > credit[mostCredit]) {
          mostCredit = i;
        }
      }
      credit[mostCredit] -= quantum;
      order[turn] = active[mostCredit];
    }
    return order;
  }

  /** Returns the number of slots. */
  public int size() {
    return owners.length;
  }

  /** Returns the number of replicas that own at least one slot. */
  public int owners() {
    return distinctOwners;
  }

  /** Returns the index of the replica that owns a slot. */
  public int owner(int slot) {
    return owners[slot];
  }

  /**
   * Returns every replica with stake exactly once: first the slot owners, in ring order from {@code
   * slot}, then the replicas with too little stake for a slot, by index ([SCHED-4]).
   */
  public int[] replicasFrom(int slot) {
    int[] replicas = new int[table.size()];
    boolean[] isTaken = new boolean[table.size()];
    int count = 0;
    for (int i = 0; i < owners.length && count < replicas.length; i++) {
      int owner = owners[(slot + i) % owners.length];
      if (!isTaken[owner]) {
        isTaken[owner] = true;
        replicas[count++] = owner;
      }
    }
    for (int i = 0; i < replicas.length; i++) {
      if (!isTaken[i] && !table.stakeOf(i).isZero()) {
        replicas[count++] = i;
      }
    }
    return Arrays.copyOf(replicas, count);
  }
}
