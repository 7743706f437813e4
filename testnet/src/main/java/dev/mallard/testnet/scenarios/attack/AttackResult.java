package dev.mallard.testnet.scenarios.attack;

import dev.mallard.testnet.scenarios.attack.NodeMeter.Impact;
import dev.mallard.testnet.scenarios.demo.report.Latencies;
import java.util.ArrayList;
import java.util.List;

/**
 * The measured outcome of one attack, or of several simultaneous attacks.
 *
 * @param name the name of the attack, or of the combination
 * @param nodes the impact on each honest node
 * @param usual the latencies of transfers before any attack
 * @param during the latencies of transfers sent during the attack
 * @param recoveredMillis the time from the end of the attack until all honest nodes were ready and
 *     all transfers sent before that end had arrived; −1 if that wait timed out
 * @param paid whether an attack used a funded account; transactions that an attacker pays for may
 *     legitimately delay honest transfers
 * @param attackersCpuPercent the CPU usage of the attacking process in percent of one core,
 *     including the honest transfers that it sends
 * @param errors why attacks could not be carried out; the measurements then prove nothing
 */
public record AttackResult(
    String name,
    List<Impact> nodes,
    Latencies usual,
    Latencies during,
    long recoveredMillis,
    boolean paid,
    double attackersCpuPercent,
    List<String> errors) {
  /** The documented limit that a node's resident memory must stay below, in MiB. */
  public static final long RSS_MIB_MAX = 300;

  /**
   * The most that a node's log may grow during an attack. This is enough for a node that logs each
   * kind of fault only occasionally for each peer.
   */
  public static final long LOG_BYTES_MAX = 1 << 20;

  /**
   * The most that a node's data folder may grow during an attack. This leaves space for database
   * files that have been written but not yet compacted.
   */
  public static final long DISK_BYTES_MAX = 256 << 20;

  private static final int SLOWDOWN_FACTOR_MAX = 2;

  public AttackResult {
    nodes = List.copyOf(nodes);
    errors = List.copyOf(errors);
  }

  /**
   * Returns a description of each crash, exceeded resource limit and failure to recover; empty if
   * the nodes withstood the attack.
   */
  public List<String> nodeFailures() {
    List<String> failures = new ArrayList<>();
    for (Impact node : nodes) {
      String name = node.node();
      check(failures, node.alive(), name + " exited");
      check(failures, node.rssMiB() < RSS_MIB_MAX, name + " used " + node.rssMiB() + " MiB");
      check(
          failures,
          node.logBytes() <= LOG_BYTES_MAX,
          name + " logged " + (node.logBytes() >> 10) + " KiB");
      check(
          failures,
          node.diskBytes() <= DISK_BYTES_MAX,
          name + " wrote " + (node.diskBytes() >> 20) + " MiB");
    }
    check(failures, recoveredMillis >= 0, "the network did not recover after the attack");
    return failures;
  }

  /**
   * Returns a description of the slowdown if the attack more than doubled the median transfer
   * latency, and otherwise an empty list. Always empty if {@link #paid} is true, because
   * transactions that an attacker pays for may legitimately delay others.
   */
  public List<String> delays() {
    return paid || during.p50() <= SLOWDOWN_FACTOR_MAX * usual.p50()
        ? List.of()
        : List.of("transfers took " + during.p50() + " ms; the baseline is " + usual.p50() + " ms");
  }

  /**
   * Returns a description of each problem: the {@link #nodeFailures}, the {@link #delays} and the
   * {@link #errors}.
   */
  public List<String> findings() {
    List<String> all = new ArrayList<>(nodeFailures());
    all.addAll(delays());
    all.addAll(errors);
    return all;
  }

  /**
   * Returns whether the network withstood the attack: it was carried out, no node crashed or
   * exceeded a resource limit, the network recovered, and {@link #delays} reports no slowdown.
   */
  public boolean isHeld() {
    return findings().isEmpty();
  }

  private static void check(List<String> found, boolean isSatisfied, String finding) {
    if (!isSatisfied) {
      found.add(finding);
    }
  }
}
