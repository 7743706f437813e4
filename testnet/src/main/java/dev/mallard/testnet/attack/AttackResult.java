package dev.mallard.testnet.attack;

import dev.mallard.testnet.attack.NodeMeter.Harm;
import dev.mallard.testnet.demo.Latencies;
import java.util.ArrayList;
import java.util.List;

/**
 * What attacks came to.
 *
 * @param name of the attack, or of all together
 * @param nodes the honest ones
 * @param usual how long transfers took before
 * @param during how long those took that were sent meanwhile
 * @param recoveredMillis from the end until nodes were ready and nothing was left of what users had
 *     sent; −1 if that was waited for in vain
 * @param paid whether attackers sent messages: who comes later waits for them, and they paid for it
 * @param attackersCpuPercent of one core, honest transfers included
 */
public record AttackResult(
    String name,
    List<Harm> nodes,
    Latencies usual,
    Latencies during,
    long recoveredMillis,
    boolean paid,
    double attackersCpuPercent) {
  /** What an operator is promised. */
  public static final long RSS_MIB_MAX = 300;

  /** A line for each peer and fault now and then. */
  public static final long LOG_BYTES_MAX = 1 << 20;

  /** Several of the store's files, in each state between being written and being merged. */
  public static final long DISK_BYTES_MAX = 256 << 20;

  private static final int SLOWER_MAX = 2;

  public AttackResult {
    nodes = List.copyOf(nodes);
  }

  /** What harmed nodes; empty if they withstood. */
  public List<String> harms() {
    List<String> harms = new ArrayList<>();
    for (Harm node : nodes) {
      String name = node.node();
      check(harms, node.alive(), name + " ended");
      check(harms, node.rssMiB() < RSS_MIB_MAX, name + " took " + node.rssMiB() + " MiB");
      check(
          harms,
          node.logBytes() <= LOG_BYTES_MAX,
          name + " logged " + (node.logBytes() >> 10) + " KiB");
      check(
          harms,
          node.diskBytes() <= DISK_BYTES_MAX,
          name + " wrote " + (node.diskBytes() >> 20) + " MiB");
    }
    check(harms, recoveredMillis >= 0, "afterwards not all was as before");
    return harms;
  }

  /** What users noticed; empty if not much. */
  public List<String> delays() {
    return paid || during.p50() <= SLOWER_MAX * usual.p50()
        ? List.of()
        : List.of("transfers took " + during.p50() + " ms, usual are " + usual.p50() + " ms");
  }

  /** Both. */
  public List<String> complaints() {
    List<String> all = new ArrayList<>(harms());
    all.addAll(delays());
    return all;
  }

  /** Whether there is nothing to complain of. */
  public boolean isHeld() {
    return complaints().isEmpty();
  }

  private static void check(List<String> found, boolean held, String complaint) {
    if (!held) {
      found.add(complaint);
    }
  }
}
