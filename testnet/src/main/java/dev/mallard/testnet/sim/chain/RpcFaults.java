package dev.mallard.testnet.sim.chain;

import dev.mallard.testnet.sim.time.Timeline;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;

/**
 * The active faults of one replica's RPC endpoint. They belong to the endpoint, so they survive a
 * restart of the replica. If two faults of the same kind overlap, the later one's strength applies
 * until both have ended.
 */
public final class RpcFaults {
  private final Timeline time;
  private final SeededRandom random;
  private final Map<RpcFault, Active> faults = new EnumMap<>(RpcFault.class);

  private record Active(int strength, long until) {}

  RpcFaults(Timeline time, SeededRandom random) {
    this.time = time;
    this.random = random;
  }

  /** Activates a fault for the given time. {@link RpcFault} defines the meaning of the strength. */
  public void inject(RpcFault fault, int strength, long millis) {
    long until = time.now() + Math.min(millis, Long.MAX_VALUE - time.now());
    Active before = faults.get(fault);
    faults.put(
        fault, new Active(strength, before == null ? until : Math.max(before.until(), until)));
  }

  /** Ends all faults. */
  public void heal() {
    faults.clear();
  }

  /** Returns whether no fault is active. */
  public boolean isHealthy() {
    return faults.keySet().stream().noneMatch(this::has);
  }

  boolean has(RpcFault fault) {
    Active active = faults.get(fault);
    return active != null && time.now() < active.until();
  }

  /** Returns the fault's strength, or 0 if it is inactive. */
  int strength(RpcFault fault) {
    return has(fault) ? Objects.requireNonNull(faults.get(fault)).strength() : 0;
  }

  /** Decides at random whether the fault affects the current call or log. */
  boolean hits(RpcFault fault) {
    return random.happens(strength(fault));
  }

  /** Decides at random whether a failing call took effect nevertheless. */
  boolean isAppliedDespiteError() {
    return random.nextInt(2) == 1;
  }
}
