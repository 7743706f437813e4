package dev.mallard.testnet.sim.world;

import dev.mallard.picsou.internal.c3b.ack.SignedAck;
import dev.mallard.picsou.internal.c3b.schedule.TransmissionSchedule;
import dev.mallard.picsou.internal.certify.AckDigest;
import dev.mallard.picsou.internal.certify.CertificateVerifier;
import dev.mallard.picsou.internal.certify.SignedAttestation;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StakeTables;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.sim.chain.ContractLogic;
import dev.mallard.testnet.sim.chain.SupplyInvariant;
import dev.mallard.testnet.sim.chain.VirtualChain;
import dev.mallard.testnet.sim.chain.VirtualContracts;
import dev.mallard.testnet.sim.plan.Misbehaviour;
import dev.mallard.testnet.sim.plan.SimPlan;
import dev.mallard.testnet.sim.spec.Coverage;
import dev.mallard.testnet.sim.time.Timeline;
import dev.mallard.testnet.sim.trace.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Two chains of a {@link World} and the two streams between them, with their replicas, finalized
 * bundles and checkers. Within a pair, the chains have the indexes 0 and 1, called {@code side},
 * and nodes are numbered consecutively, starting with chain 0.
 *
 * <p>A pair has its own {@link SimPlan} and is checked as if no other chain existed, so faults on
 * other chains must not affect it.
 */
public final class ChainPair {
  private final World world;
  private final SimPlan plan;
  private final int[] sides;
  private final Trace trace;
  private final List<VirtualContracts> contracts = new ArrayList<>();
  private final List<FinalizedBundles> bundles = new ArrayList<>();
  private final List<CertificateVerifier> verifiers = new ArrayList<>();
  private final List<SimReplica> replicas = new ArrayList<>();
  private final List<TransmissionSchedule> schedules = new ArrayList<>();
  private final List<Checker> checkers;
  private final SupplyInvariant supply;

  /**
   * The interval at which a chain's simulated administrator (its council), waiting to replace an
   * expired remote validator set, checks whether the remote chain has a newer set.
   */
  private static final long COUNCIL_POLL_MILLIS = 500;

  private final int[] endedEpochs = new int[2];
  private final long[] epochEndedAt = new long[2];

  /**
   * Connects two of the simulation's chains.
   *
   * @param one the index in {@code world} of the chain that gets index 0 in this pair
   * @param other the index in {@code world} of the chain that gets index 1; it must be greater than
   *     {@code one}
   */
  ChainPair(
      World world,
      int one,
      int other,
      boolean isTraced,
      Function<ChainPair, List<Checker>> checkers) {
    this.world = world;
    this.plan = world.plan.between(one, other);
    this.sides = new int[] {one, other};
    this.trace = new Trace(world.time, plan, isTraced);
    for (int side = 0; side < 2; side++) {
      StakeTable local = plan.table(side);
      StakeTable remote = plan.table(1 - side);
      bundles.add(
          new FinalizedBundles(new StreamId(local.rsm(), remote.rsm()), local, world.accumulator));
      schedules.add(new TransmissionSchedule(local, remote, plan.c3b().quantum()));
      verifiers.add(
          new CertificateVerifier(
              StakeTables.these(plan.tables(1 - side)),
              world.attestationDigest(sides[side]),
              world.scheme,
              world.accumulator));
      ContractLogic logic =
          world.mutant.contracts(ContractLogic.of(verifier(side), world.accumulator));
      contracts.add(chain(side).connect(remote, logic, new ChainCheck(this, side)));
    }
    this.supply = new SupplyInvariant(contracts.get(0), contracts.get(1));
    for (int node = 0; node < plan.nodes(); node++) {
      SimNode process = world.node(worldNodeOf(node));
      SimReplica replica = new SimReplica(this, process, node);
      replicas.add(replica);
      process.add(replica);
    }
    this.checkers = checkers.apply(this);
  }

  // --- accessors ---

  public World world() {
    return world;
  }

  /** Returns the simulation's plan, restricted to this pair's two chains. */
  public SimPlan plan() {
    return plan;
  }

  public Timeline time() {
    return world.time;
  }

  /** Returns the trace of this pair's events. */
  public Trace trace() {
    return trace;
  }

  /**
   * Returns the counts of how often each protocol clause was checked or exercised. All chain pairs
   * of a simulation share them.
   */
  public Coverage coverage() {
    return world.coverage;
  }

  /** Passes an event to all checkers. */
  void observe(Consumer<Checker> event) {
    world.guard(() -> checkers.forEach(event));
  }

  public VirtualChain chain(int side) {
    return world.chain(sides[side]);
  }

  /** Returns the contracts on chain {@code side} (0 or 1) that serve this pair's other chain. */
  public VirtualContracts contracts(int side) {
    return contracts.get(side);
  }

  /**
   * Makes the remote validator sets that one chain's Inbox trusts expire at the block timestamp
   * {@code seconds}. {@code council} is that chain's index among all chains of the simulation.
   */
  void expireTables(int council, long seconds) {
    contracts(sideOf(council)).expireTablesAt(seconds);
  }

  /**
   * Makes one chain's administrator (its council) replace the expired remote validator set in its
   * Inbox, as soon as the remote chain has a newer set. {@code council} is the index of that chain
   * among all chains of the simulation.
   */
  void renewTable(int council) {
    VirtualContracts here = contracts(sideOf(council));
    if (here.trustedUntil(here.inboxLatest().epoch()).isEmpty()) {
      return; // The Inbox already has a validator set that does not expire.
    }
    contracts(1 - sideOf(council))
        .outbox()
        .currentTable()
        .filter(present -> present.epoch().compareTo(here.inboxLatest().epoch()) > 0)
        .ifPresentOrElse(
            here::renewTable, () -> time().after(COUNCIL_POLL_MILLIS, () -> renewTable(council)));
  }

  private int sideOf(int worldSide) {
    return sides[0] == worldSide ? 0 : 1;
  }

  BridgeAddress inboxOf(int side) {
    return World.inboxOf(sides[side]);
  }

  /** Returns the finalized bundles of the stream whose source is chain {@code side} (0 or 1). */
  public FinalizedBundles bundles(int side) {
    return bundles.get(side);
  }

  /**
   * Returns an unmutated verifier for the certificates that chain {@code side} (0 or 1) receives.
   */
  public CertificateVerifier verifier(int side) {
    return verifiers.get(side);
  }

  /**
   * Returns the transmission schedule of the stream whose source is chain {@code side} (0 or 1), as
   * every replica should compute it in the first epoch ([SCHED-5]).
   */
  public TransmissionSchedule schedule(int side) {
    return schedules.get(side);
  }

  SupplyInvariant supply() {
    return supply;
  }

  /** Returns all replicas, indexed by their node number within this pair. */
  List<SimReplica> replicas() {
    return replicas;
  }

  /** Returns the replica with the given node number within this pair. */
  public SimReplica replica(int node) {
    return replicas.get(node);
  }

  /** Returns a replica's node number within this pair. */
  public int nodeOf(ReplicaId id) {
    return nodeOf(world.nodeOf(id));
  }

  /**
   * Converts a node's number within this pair of chains to its number among all nodes of the
   * simulation.
   */
  int worldNodeOf(int node) {
    return world.plan.nodeOf(sides[plan.sideOf(node)], plan.indexOf(node));
  }

  /**
   * Converts a node's number among all nodes of the simulation to its number within this pair of
   * chains; the inverse of {@link #worldNodeOf}.
   */
  int nodeOf(int number) {
    int side = world.plan.sideOf(number) == sides[0] ? 0 : 1;
    return plan.nodeOf(side, world.plan.indexOf(number));
  }

  /**
   * Returns how many epochs of chain {@code side} (0 or 1) the other chain knows to have ended. An
   * epoch counts once the other chain's finalized Inbox has reached a later epoch, and none of the
   * other chain's running nodes still trusts the ended epoch's validator set. Stopped nodes are
   * ignored, because they read the Inbox when they start.
   */
  int endedEpochCount(int side) {
    Epoch present = contracts(1 - side).inboxFinalized().epoch();
    if (present.number() - 1 <= endedEpochs[side]) {
      return endedEpochs[side];
    }
    int before = (int) present.number() - 1;
    boolean isKnown =
        replicas.stream()
            .filter(replica -> replica.side() != side && replica.isUp())
            .noneMatch(
                replica -> replica.values().topology().remotes().isBelieved(new Epoch(before)));
    if (isKnown) {
      endedEpochs[side] = before;
      epochEndedAt[side] = time().now();
    }
    return endedEpochs[side];
  }

  /**
   * Returns the validators of chain {@code side} (0 or 1) whose keys a Byzantine replica may use.
   * They have stopped their nodes permanently, and the other chain knows that their last epoch has
   * ended. The list is empty for {@code 2 * IDLE_TICK_MILLIS} after the other chain learns of an
   * epoch's end. This delay stands in for the unbonding period ([EPOCH-5]).
   */
  List<SimReplica> exitedValidators(int side) {
    int ended = endedEpochCount(side);
    if (time().now() - epochEndedAt[side] < 2 * SimReplica.IDLE_TICK_MILLIS) {
      return List.of();
    }
    List<StakeTable> since = plan.tables(side).subList(ended, plan.tables(side).size());
    return replicas.stream()
        .filter(replica -> replica.side() == side && replica.process().hasLeft())
        .filter(replica ->
            since.stream()
                .allMatch(table -> table.indexOf(plan.replicaOf(replica.node())).isEmpty()))
        .toList();
  }

  // --- messages ---

  /**
   * Delivers a message in the name of a validator that has left the set, as an attacker with its
   * key could.
   */
  void impersonate(SimReplica exited, int to, PeerMessage message) {
    trace.onUnsolicited(message);
    replica(to).process().onMessage(exited.process().number(), message);
  }

  /**
   * Returns whether a chain belongs to this pair. {@code side} is its index among all chains of the
   * simulation.
   */
  boolean has(int side) {
    return side == sides[0] || side == sides[1];
  }

  /** Returns whether a message is about one of this pair's two streams. */
  boolean isAbout(PeerMessage message) {
    return message
        .subject()
        .filter(stream -> bundles.stream().anyMatch(bundles -> bundles.stream().equals(stream)))
        .isPresent();
  }

  boolean isConnected(int one, int other) {
    return world.network.connections().isUp(worldNodeOf(one), worldNodeOf(other));
  }

  /**
   * Returns the last time at which two nodes were disconnected, which is the current time if they
   * still are.
   */
  public long lastDisconnectedAt(int one, int other) {
    return world.network.connections().lastDisconnectedAt(worldNodeOf(one), worldNodeOf(other));
  }

  /** Closes a node's connection to a peer, and lets them reconnect after {@code millis}. */
  void hangUp(int node, int peer, int millis) {
    world.network.hangUp(worldNodeOf(node), worldNodeOf(peer), millis);
  }

  // --- reference values for checkers ---

  /**
   * Returns the function that computes the digest that is signed in acks sent to chain {@code side}
   * (0 or 1).
   */
  public AckDigest ackDigest(int side) {
    return world.ackDigest(sides[side]);
  }

  /** Returns whether the ack bears the given replica's signature. */
  public boolean isSigned(SimReplica signer, SignedAck ack) {
    return world.signers.isSignedBy(
        signer.key().address(),
        ackDigest(1 - signer.side()).of(ack.stream(), ack.epoch(), ack.cumulative()),
        ack.signature());
  }

  /** Returns whether the attestation bears the given node's signature. */
  public boolean isSigned(int signer, SignedAttestation attestation) {
    return world.signers.isSignedBy(
        replica(signer).key().address(),
        world.attestationDigest(sides[1 - plan.sideOf(signer)]).of(attestation.attestation()),
        attestation.signature());
  }

  /**
   * Returns whether the plan rules out any need to resend a bundle ([LOSS-1]). That requires no
   * scheduled faults, a network without loss or duplication, a journal queue of full capacity, and
   * no misbehaviours outside {@link Misbehaviour#HARMLESS}.
   */
  public boolean isLossless() {
    return plan.faults().isEmpty()
        && plan.isLosslessAndUnthrottled()
        && plan.byzantine().values().stream().allMatch(Misbehaviour.HARMLESS::containsAll);
  }
}
