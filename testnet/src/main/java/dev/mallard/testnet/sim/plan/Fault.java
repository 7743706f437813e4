package dev.mallard.testnet.sim.plan;

import dev.mallard.testnet.sim.chain.RpcFault;
import java.util.Set;

/**
 * A fault that is injected into a run for a period. Times are in milliseconds since the start of
 * the run.
 */
public sealed interface Fault {
  /** Returns the time at which the fault begins. */
  long from();

  /** Returns the time at which the fault ends, or {@link #FOREVER} if it is permanent. */
  long to();

  /** Returns the affected nodes, or an empty set if the fault affects a chain. */
  default Set<Integer> nodes() {
    return switch (this) {
      case Crash crash -> Set.of(crash.node());
      case Partition cut -> cut.group();
      case SlowLinks slow -> Set.of(slow.node());
      case Rpc rpc -> Set.of(rpc.node());
      case DiskFull full -> Set.of(full.node());
      case DiskReads reads -> Set.of(reads.node());
      case Overload load -> Set.of();
      case ChainHalt halt -> Set.of();
      case TablesEnd end -> Set.of();
      case NewEpoch next -> Set.of();
    };
  }

  /** Returns a copy of this fault that ends at the given time. */
  default Fault until(long to) {
    return Altered.of(this, "to", to);
  }

  /** The end time of a permanent fault. */
  long FOREVER = Long.MAX_VALUE;

  /** A node's process is killed, and restarted when the fault ends. */
  record Crash(int node, long from, long to) implements Fault {}

  /**
   * A network partition: messages from the nodes in {@code group} to all other nodes are lost.
   *
   * @param isOneWay whether messages to the group still arrive
   */
  record Partition(Set<Integer> group, boolean isOneWay, long from, long to) implements Fault {
    public Partition {
      group = Set.copyOf(group);
    }
  }

  /** Messages to and from a node are delayed by {@code extraMillis}. */
  record SlowLinks(int node, int extraMillis, long from, long to) implements Fault {}

  /**
   * All nodes have a finite capacity, so that messages wait in queues. None is lost.
   *
   * @param bytesPerSecond the bandwidth of each node in each direction
   * @param signatureMicros the time that a node needs for each signature that it receives
   */
  record Overload(int bytesPerSecond, int signatureMicros, long from, long to) implements Fault {
    public Overload {
      if (bytesPerSecond < 1 || signatureMicros < 0) {
        throw new IllegalArgumentException(
            "bytesPerSecond must be 1 or more, and signatureMicros 0 or more");
      }
    }
  }

  /** A node's chain RPC misbehaves. */
  record Rpc(int node, RpcFault kind, long from, long to) implements Fault {}

  /** A chain produces no blocks. */
  record ChainHalt(int side, long from, long to) implements Fault {}

  /**
   * A chain's Inbox no longer trusts any remote validator set, because their trusting periods have
   * expired ([EPOCH-5]). When the fault ends, the chain's council installs the current sets
   * ([EPOCH-8]).
   */
  record TablesEnd(int side, long from, long to) implements Fault {}

  /**
   * A chain ends its epoch, and the stakes rotate among its validators.
   *
   * @param places the number of positions by which the stakes rotate
   * @param away the nodes that are not in the new validator set
   * @param to the time from which validators that have left this chain's set stop their nodes as
   *     soon as that is safe, or {@link #FOREVER} if their nodes keep running
   */
  record NewEpoch(int side, int places, Set<Integer> away, long from, long to) implements Fault {
    public NewEpoch {
      away = Set.copyOf(away);
    }
  }

  /** A node's disk rejects writes. The process is restarted when the fault ends. */
  record DiskFull(int node, long from, long to) implements Fault {}

  /** A node's disk fails all reads. The process is restarted when the fault ends. */
  record DiskReads(int node, long from, long to) implements Fault {}
}
