package dev.mallard.testnet.sim.plan;

import dev.mallard.testnet.sim.chain.RpcFault;
import java.util.Set;

/** Something that goes wrong for a while; times are milliseconds since the run began. */
public sealed interface Fault {
  /** When it begins. */
  long from();

  /** When it is over; {@link #FOR_EVER} if never. */
  long to();

  /** Whom it befalls; empty if that is a chain. */
  default Set<Integer> nodes() {
    return switch (this) {
      case Crash crash -> Set.of(crash.node());
      case Partition cut -> cut.group();
      case SlowLinks slow -> Set.of(slow.node());
      case Rpc rpc -> Set.of(rpc.node());
      case DiskFull full -> Set.of(full.node());
      case DiskReads reads -> Set.of(reads.node());
      case ChainHalt halt -> Set.of();
      case TablesEnd end -> Set.of();
      case NewEpoch next -> Set.of();
    };
  }

  /** The same fault with another end. */
  default Fault until(long to) {
    return Altered.of(this, "to", to);
  }

  /** Past any run. */
  long FOR_EVER = Long.MAX_VALUE;

  /** A process is killed, and started again at the end. */
  record Crash(int node, long from, long to) implements Fault {}

  /**
   * Messages from one group of nodes to the other are lost.
   *
   * @param isOneWay whether answers still arrive
   */
  record Partition(Set<Integer> group, boolean isOneWay, long from, long to) implements Fault {
    public Partition {
      group = Set.copyOf(group);
    }
  }

  /** Messages to and from a node take longer. */
  record SlowLinks(int node, int extraMillis, long from, long to) implements Fault {}

  /** A node's chain RPC misbehaves. */
  record Rpc(int node, RpcFault kind, long from, long to) implements Fault {}

  /** A chain makes no blocks. */
  record ChainHalt(int side, long from, long to) implements Fault {}

  /**
   * A chain has heard of no newer validators of the others for so long that it trusts no validator
   * set ([EPOCH-5]); at the end its council names who validates there now ([EPOCH-8]).
   */
  record TablesEnd(int side, long from, long to) implements Fault {}

  /**
   * A chain ends its epoch: from there on each validator has the stake that another one had.
   *
   * @param places by which stakes move on
   * @param away who does not validate then
   * @param to from when on those of this side who have left are ended as soon as they may be;
   *     {@link #FOR_EVER} if their processes run on
   */
  record NewEpoch(int side, int places, Set<Integer> away, long from, long to) implements Fault {
    public NewEpoch {
      away = Set.copyOf(away);
    }
  }

  /** A node's disk takes no writes; the process is restarted at the end. */
  record DiskFull(int node, long from, long to) implements Fault {}

  /** A node's disk answers reads with errors; the process is restarted at the end. */
  record DiskReads(int node, long from, long to) implements Fault {}
}
