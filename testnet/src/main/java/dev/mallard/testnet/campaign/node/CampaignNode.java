package dev.mallard.testnet.campaign.node;

import dev.mallard.chain.EntryFact;
import dev.mallard.chain.Outcome;
import dev.mallard.keys.BridgeKey;
import dev.mallard.node.store.index.MessageStage;
import dev.mallard.node.store.index.NoOpIndex;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.campaign.chain.ModelChain;
import dev.mallard.testnet.campaign.rpc.ModelEndpoint;
import dev.mallard.testnet.campaign.schedule.Fault;
import dev.mallard.testnet.sim.disk.CrashOutcome;
import dev.mallard.testnet.sim.disk.VirtualDisk;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * One simulated validator in a run of the fault campaign. Its key, disk and RPC endpoints persist
 * across restarts of its node process.
 */
public final class CampaignNode {

  private final CampaignWorld world;
  private final int side;
  private final int position;
  private final BridgeKey key;
  private final VirtualDisk disk;
  private final ExecutionIndex index = new ExecutionIndex();
  private final List<ModelEndpoint> endpoints = new ArrayList<>();
  private final List<Fault> clockFaults;
  private @Nullable NodeProcess process;

  CampaignNode(CampaignWorld world, int side, int position) {
    this.world = world;
    this.side = side;
    this.position = position;
    this.key = CampaignWorld.key(side, position);
    this.disk = new VirtualDisk(name());
    this.clockFaults =
        world.schedule().faults().stream().filter(it -> has(it, Fault.Part.CLOCK)).toList();
    for (int i = 0; i < chain().spec().nodes().get(position).endpoints().size(); i++) {
      ModelEndpoint endpoint =
          new ModelEndpoint(
              world.schedule(), side, position, i, chain(), world.time(), world.fibers());
      int number = i;
      endpoint.onOffer(transaction -> world.observer().onOffer(this, number, transaction));
      endpoint.onTrace(
          line -> world.trace(name() + "/" + number + " receives a transaction: " + line));
      endpoints.add(endpoint);
    }
  }

  /**
   * Kills the node's process if a {@code RESTART} fault is active now, and otherwise starts it if
   * it is down. {@code crashOutcome} decides whether disk writes in progress survive a kill.
   */
  void followSchedule(CrashOutcome crashOutcome) {
    long now = world.time().now();
    boolean isDown = world.schedule().any(now, now, fault -> has(fault, Fault.Part.RESTART));
    if (isDown && process != null) {
      process.kill(crashOutcome);
      process = null;
    } else if (!isDown && process == null) {
      process = new NodeProcess(this, world);
    }
  }

  /**
   * Returns whether the fault concerns the given part and affects this node, one of its endpoints,
   * or its whole chain.
   */
  public boolean has(Fault fault, Fault.Part part) {
    return fault.part() == part && isAffectedBy(fault);
  }

  /** Returns whether the fault affects this node, one of its endpoints, or its whole chain. */
  public boolean isAffectedBy(Fault fault) {
    return fault.side() == side && (fault.part().isOfChain() || fault.node() == position);
  }

  long clockErrorMillis() {
    long now = world.time().now();
    return clockFaults.stream().filter(it -> it.overlaps(now, now)).mapToLong(Fault::amount).sum();
  }

  /** Returns the running process, or empty while the node is down. */
  public Optional<NodeProcess> process() {
    return Optional.ofNullable(process);
  }

  /**
   * Returns the chain's letter followed by the node's position, such as {@code a0} or {@code b3}.
   */
  public String name() {
    return (char) ('a' + side) + Integer.toString(position);
  }

  /** Returns the index of this node's chain, 0 or 1. */
  public int side() {
    return side;
  }

  /** Returns this node's index in its chain's validator set. */
  public int position() {
    return position;
  }

  public ModelChain chain() {
    return world.chain(side);
  }

  /** Returns this node's RPC endpoints, in order of preference. */
  public List<ModelEndpoint> endpoints() {
    return endpoints;
  }

  /** Returns this node's {@code chain.rpc-quorum} setting. */
  public int quorum() {
    return chain().spec().nodes().get(position).quorum();
  }

  ReplicaId id() {
    return chain().validators().replica(position);
  }

  BridgeKey key() {
    return key;
  }

  VirtualDisk disk() {
    return disk;
  }

  ExecutionIndex index() {
    return index;
  }

  /**
   * A message index that records only which incoming entries were executed in a finalized block.
   */
  static final class ExecutionIndex extends NoOpIndex {

    private static final EntryFact EXECUTED =
        new EntryFact(Hash32.ZERO, 0, Optional.of(Outcome.EXECUTED), Bytes.EMPTY, Optional.empty());

    private final BitSet executed = new BitSet();

    @Override
    public void onFinal(
        StreamId stream,
        long firstIndex,
        List<Outcome> outcomes,
        MessageStage stage,
        Hash32 transaction,
        long chainMillis) {
      if (stage == MessageStage.EXECUTED) {
        executed.set((int) firstIndex, (int) firstIndex + outcomes.size());
      }
    }

    @Override
    public List<EntryFact> facts(StreamId stream, long index) {
      return executed.get((int) index) ? List.of(EXECUTED) : List.of();
    }
  }
}
