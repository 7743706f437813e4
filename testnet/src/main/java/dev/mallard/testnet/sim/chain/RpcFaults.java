package dev.mallard.testnet.sim.chain;

import dev.mallard.testnet.sim.time.Timeline;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;

/**
 * The active faults of one replica's RPC endpoint. They belong to the endpoint, so they survive a
 * restart of the replica. If two faults of the same kind overlap, the later one's strength (its lag
 * or probability) applies until both have ended.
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

  /**
   * Activates a fault for the given time.
   *
   * @param strength the lag in blocks for {@code STALE}, or a probability in thousandths for {@code
   *     DROPS_LOGS} and {@code ERRORS}; other faults ignore it
   */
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

  /**
   * Returns the lag or probability with which the fault was injected, or 0 if the fault is
   * inactive.
   */
  int strength(RpcFault fault) {
    return has(fault) ? Objects.requireNonNull(faults.get(fault)).strength() : 0;
  }

  /** Decides at random whether the fault affects the current call or log. */
  boolean hits(RpcFault fault) {
    return random.happens(strength(fault));
  }

  /**
   * Decides, with probability 1/2, whether a submitted transaction reaches the pool although the
   * RPC call reports an error.
   */
  boolean isAppliedDespiteError() {
    return random.nextInt(2) == 1;
  }
}
