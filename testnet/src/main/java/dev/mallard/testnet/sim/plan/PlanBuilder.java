package dev.mallard.testnet.sim.plan;

import dev.mallard.c3b.base.C3bParameters;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** A plan that is being changed. */
public final class PlanBuilder {
  public long seed;
  public final List<SimPlan.Side> sides;
  public final C3bParameters c3b;
  public int takeoverBlocks;
  public int retentionBundles;
  public NetPlan net;
  public MachinePlan machine;
  public TrafficPlan traffic;
  public final List<Fault> faults;
  public final Map<Integer, Set<Misbehaviour>> byzantine;
  public long healAtMillis;
  public WirePlan wire;

  PlanBuilder(SimPlan plan) {
    this.seed = plan.seed();
    this.sides = new ArrayList<>(plan.sides());
    this.c3b = plan.c3b();
    this.takeoverBlocks = plan.takeoverBlocks();
    this.retentionBundles = plan.retentionBundles();
    this.net = plan.net();
    this.machine = plan.machine();
    this.traffic = plan.traffic();
    this.faults = new ArrayList<>(plan.faults());
    this.byzantine = new TreeMap<>(plan.byzantine());
    this.healAtMillis = plan.healAtMillis();
    this.wire = plan.wire();
  }

  SimPlan plan() {
    return new SimPlan(
        seed,
        sides,
        c3b,
        takeoverBlocks,
        retentionBundles,
        net,
        machine,
        traffic,
        faults,
        byzantine,
        healAtMillis,
        wire);
  }
}
