package dev.mallard.testnet.sim.chain;

import dev.mallard.testnet.sim.time.Timeline;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;

/**
 * What is wrong with one replica's RPC now. It belongs to the endpoint, so it outlives a restart of
 * the replica. Where two faults of a kind overlap the later one's strength holds, until the end of
 * both.
 */
public final class RpcFaults {
  private final Timeline time;
  private final Chance chance;
  private final Map<RpcFault, Active> faults = new EnumMap<>(RpcFault.class);

  private record Active(int strength, long until) {}

  RpcFaults(Timeline time, Chance chance) {
    this.time = time;
    this.chance = chance;
  }

  /** Switches a fault on for a while; {@link RpcFault} says what its strength is. */
  public void during(RpcFault fault, int strength, long millis) {
    long until = time.now() + Math.min(millis, Long.MAX_VALUE - time.now());
    Active before = faults.get(fault);
    faults.put(
        fault, new Active(strength, before == null ? until : Math.max(before.until(), until)));
  }

  /** Switches everything off. */
  public void heal() {
    faults.clear();
  }

  /** Whether anything is wrong. */
  public boolean isHealthy() {
    return faults.keySet().stream().noneMatch(this::has);
  }

  boolean has(RpcFault fault) {
    Active active = faults.get(fault);
    return active != null && time.now() < active.until();
  }

  /** 0 while the fault is off. */
  int strength(RpcFault fault) {
    return has(fault) ? Objects.requireNonNull(faults.get(fault)).strength() : 0;
  }

  /** Whether the fault hits this call or log. */
  boolean hits(RpcFault fault) {
    return chance.happens(strength(fault));
  }

  /** Of calls that fail, whether this one was done all the same. */
  boolean isDoneThough() {
    return chance.below(2) == 1;
  }
}
