package dev.mallard.testnet.sim.plan;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * The strategies for simplifying a {@link SimPlan} whose run fails, in the order in which they are
 * tried. Each proposes simpler plans; the caller checks whether their runs still fail.
 */
public enum Reduction {
  /** Removes faults: all of them, then halves, quarters and so on, down to single faults. */
  FAULTS {
    @Override
    public List<SimPlan> candidates(SimPlan plan) {
      List<SimPlan> smaller = new ArrayList<>();
      int count = plan.faults().size();
      for (int size = count; size >= 1; size /= 2) {
        for (int from = 0; from < count; from += size) {
          int first = from;
          int last = Math.min(count, from + size);
          smaller.add(plan.with(draft -> draft.faults.subList(first, last).clear()));
        }
      }
      return smaller;
    }
  },
  /** Makes all Byzantine replicas honest, or one of them. */
  BYZANTINE {
    @Override
    public List<SimPlan> candidates(SimPlan plan) {
      List<SimPlan> smaller = new ArrayList<>();
      smaller.add(plan.with(draft -> draft.byzantine.clear()));
      for (int node : plan.byzantine().keySet()) {
        smaller.add(plan.with(draft -> draft.byzantine.remove(node)));
      }
      return smaller;
    }
  },
  /** Removes half of the replicas of one of the first two chains, or any single replica. */
  REPLICAS {
    @Override
    public List<SimPlan> candidates(SimPlan plan) {
      List<SimPlan> smaller = new ArrayList<>();
      for (int side = 1; side >= 0; side--) {
        halved(plan, side, smaller);
      }
      for (int node = plan.nodes() - 1; node >= 0; node--) {
        if (plan.table(plan.sideOf(node)).size() > 1) {
          int removed = node;
          smaller.add(plan.with(draft -> draft.removeNode(removed)));
        }
      }
      return smaller;
    }

    private void halved(SimPlan plan, int side, List<SimPlan> smaller) {
      int size = plan.table(side).size();
      SimPlan cut = plan;
      for (int i = size - 1; i >= (size + 1) / 2; i--) {
        int gone = cut.nodeOf(side, i);
        cut = cut.with(draft -> draft.removeNode(gone));
      }
      smaller.add(cut);
    }
  },
  /**
   * Reduces the number of transfers sent during the faults, or of those sent after the faults have
   * ended.
   */
  TRANSFERS {
    @Override
    public List<SimPlan> candidates(SimPlan plan) {
      TrafficPlan current = plan.traffic();
      List<SimPlan> smaller = new ArrayList<>();
      for (int transfers : new int[] {0, 1, current.transfers() / 2, current.transfers() - 1}) {
        if (transfers >= 0 && transfers < current.transfers()) {
          smaller.add(plan.with(d -> d.traffic = Altered.of(d.traffic, "transfers", transfers)));
        }
      }
      for (int probes : new int[] {0, 1}) {
        if (probes < current.probes()) {
          smaller.add(plan.with(d -> d.traffic = Altered.of(d.traffic, "probes", probes)));
        }
      }
      return smaller;
    }
  },
  /** Removes one misbehaviour from a Byzantine replica that has several. */
  ACTS {
    @Override
    public List<SimPlan> candidates(SimPlan plan) {
      List<SimPlan> smaller = new ArrayList<>();
      for (int node : plan.byzantine().keySet()) {
        Set<Misbehaviour> misbehaviours = plan.byzantine().getOrDefault(node, Set.of());
        for (Misbehaviour misbehaviour :
            misbehaviours.size() < 2 ? Set.<Misbehaviour>of() : misbehaviours) {
          Set<Misbehaviour> fewer = EnumSet.copyOf(misbehaviours);
          fewer.remove(misbehaviour);
          smaller.add(plan.with(draft -> draft.byzantine.put(node, fewer)));
        }
      }
      return smaller;
    }
  },
  /**
   * Simplifies the environment: removes network faults, machine delays, chain faults, payload
   * padding, or failing and expiring transfers.
   */
  WEATHER {
    @Override
    public List<SimPlan> candidates(SimPlan plan) {
      int delay = Math.min(plan.net().delayMillis(), 1);
      MachinePlan slowDiskOnly =
          new MachinePlan(0, 0, plan.machine().fsyncMillis(), 0, plan.machine().journalCommits());
      return List.of(
          plan.with(d -> d.net = new NetPlan(1, 0, 0, 0, false)),
          plan.with(d -> d.net = Altered.of(d.net, "lossPermille", 0)),
          plan.with(d -> d.net = Altered.of(d.net, "duplicatePermille", 0)),
          plan.with(d -> d.net = Altered.of(d.net, "isReordering", false)),
          plan.with(d -> d.net = Altered.of(d.net, "jitterMillis", 0)),
          plan.with(d -> d.net = Altered.of(d.net, "delayMillis", delay)),
          plan.with(d -> d.machine = new MachinePlan(0, 0, 0, 0, MachinePlan.JOURNAL_COMMITS_MAX)),
          plan.with(d -> d.machine = slowDiskOnly),
          plan.with(d -> d.sides.replaceAll(Reduction::withoutChainFaults)),
          plan.with(d -> d.sides.set(0, withoutChainFaults(d.sides.get(0)))),
          plan.with(d -> d.sides.set(1, withoutChainFaults(d.sides.get(1)))),
          plan.with(d -> d.traffic = Altered.of(d.traffic, "paddingBytesMax", 0)),
          plan.with(d -> d.traffic = Altered.of(d.traffic, "failPermille", 0)),
          plan.with(d -> d.traffic = Altered.of(d.traffic, "deadlinePermille", 0)));
    }
  },
  /** Ends all temporary faults earlier, or halves the duration of a fault. */
  TIME {
    @Override
    public List<SimPlan> candidates(SimPlan plan) {
      List<SimPlan> smaller = new ArrayList<>();
      long heal = plan.healAtMillis();
      long last = plan.faults().stream().mapToLong(Fault::from).max().orElse(0);
      for (long earlier : new long[] {HEAL_MILLIS_MIN, last + 1, (last + heal) / 2, heal / 2}) {
        if (earlier < heal && earlier >= HEAL_MILLIS_MIN) {
          smaller.add(plan.with(draft -> draft.healAt(earlier)));
        }
      }
      for (int i = 0; i < plan.faults().size(); i++) {
        Fault fault = plan.faults().get(i);
        int at = i;
        long length = Math.min(fault.to(), heal) - fault.from();
        if (fault.to() != Fault.FOREVER && length >= FAULT_MILLIS_MIN) {
          long to = fault.from() + length / 2;
          smaller.add(plan.with(draft -> draft.faults.set(at, fault.until(to))));
        }
      }
      return smaller;
    }
  },
  /** Equalizes the non-zero stakes on one of the first two chains. */
  STAKES {
    @Override
    public List<SimPlan> candidates(SimPlan plan) {
      return List.of(
          plan.with(draft -> draft.equalStakes(0)), plan.with(draft -> draft.equalStakes(1)));
    }
  };

  private static final long HEAL_MILLIS_MIN = 1_000;
  private static final long FAULT_MILLIS_MIN = 200;

  /**
   * Returns candidate simplifications of the plan. A candidate may equal the plan if there is
   * nothing to simplify.
   */
  public abstract List<SimPlan> candidates(SimPlan plan);

  private static SimPlan.Side withoutChainFaults(SimPlan.Side side) {
    return new SimPlan.Side(side.table(), side.chain().withoutFaults());
  }
}
