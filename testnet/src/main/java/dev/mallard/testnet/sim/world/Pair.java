package dev.mallard.testnet.sim.world;

import dev.mallard.c3b.ack.SignedAck;
import dev.mallard.c3b.schedule.TransmissionSchedule;
import dev.mallard.certify.AckDigest;
import dev.mallard.certify.CertificateVerifier;
import dev.mallard.certify.SignedAttestation;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StakeTables;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.sim.chain.ContractLogic;
import dev.mallard.testnet.sim.chain.Supply;
import dev.mallard.testnet.sim.chain.VirtualChain;
import dev.mallard.testnet.sim.chain.VirtualContracts;
import dev.mallard.testnet.sim.plan.Misbehaviour;
import dev.mallard.testnet.sim.plan.SimPlan;
import dev.mallard.testnet.sim.spec.Coverage;
import dev.mallard.testnet.sim.time.Timeline;
import dev.mallard.testnet.sim.trace.Trace;
import dev.mallard.wire.PeerMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Two chains of a {@link World} and the streams between them: who takes part, what is true, and
 * whoever checks it. Sides are 0 and 1 here, and nodes are numbered through, those of side 0 first.
 * With its own plan it is judged as if there were no other chains: what goes wrong elsewhere must
 * not show.
 */
public final class Pair {
  private final World world;
  private final SimPlan plan;
  private final int[] sides;
  private final Trace trace;
  private final List<VirtualContracts> contracts = new ArrayList<>();
  private final List<FinalizedBundles> bundles = new ArrayList<>();
  private final List<CertificateVerifier> judges = new ArrayList<>();
  private final List<SimReplica> replicas = new ArrayList<>();
  private final List<TransmissionSchedule> schedules = new ArrayList<>();
  private final List<Checker> checkers;
  private final Supply supply;

  /** A council that waits for another epoch looks this often. */
  private static final long COUNCIL_MILLIS = 500;

  private final int[] over = new int[2];
  private final long[] overSince = new long[2];

  /**
   * @param one side of the world that is side 0 here
   * @param other side of the world that is side 1 here, a later one
   */
  Pair(World world, int one, int other, boolean isTraced, Function<Pair, List<Checker>> checkers) {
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
      judges.add(
          new CertificateVerifier(
              StakeTables.these(plan.tables(1 - side)),
              world.attestationDigest(sides[side]),
              world.scheme,
              world.accumulator));
      ContractLogic logic =
          world.mutant.contracts(ContractLogic.of(judge(side), world.accumulator));
      contracts.add(chain(side).connect(remote, logic, new ChainCheck(this, side)));
    }
    this.supply = new Supply(contracts.get(0), contracts.get(1));
    for (int node = 0; node < plan.nodes(); node++) {
      SimNode process = world.node(numberOf(node));
      SimReplica replica = new SimReplica(this, process, node);
      replicas.add(replica);
      process.add(replica);
    }
    this.checkers = checkers.apply(this);
  }

  // --- what is there ---

  /** The world that it is part of. */
  public World world() {
    return world;
  }

  /** What was decided beforehand, for these two chains alone. */
  public SimPlan plan() {
    return plan;
  }

  /** Virtual time. */
  public Timeline time() {
    return world.time;
  }

  /** What happened between these two. */
  public Trace trace() {
    return trace;
  }

  /** What was checked, of all pairs together. */
  public Coverage coverage() {
    return world.coverage;
  }

  /** Tells all checkers of an event. */
  void observe(Consumer<Checker> event) {
    world.guard(() -> checkers.forEach(event));
  }

  /** A side's chain. */
  public VirtualChain chain(int side) {
    return world.chain(sides[side]);
  }

  /** What a side's chain has for the other one. */
  public VirtualContracts contracts(int side) {
    return contracts.get(side);
  }

  /** The Inbox of one of the world's sides trusts no validator set from a moment on. */
  void endTables(int council, long seconds) {
    contracts(sideOf(council)).endTables(seconds);
  }

  /**
   * The council of one of the world's sides names who validates the other one now, as soon as these
   * are others than those who were trusted before.
   */
  void renewTable(int council) {
    VirtualContracts here = contracts(sideOf(council));
    if (here.believesUntil(here.inboxLatest().epoch()).isEmpty()) {
      return; // the stream was faster
    }
    contracts(1 - sideOf(council))
        .outbox()
        .present()
        .filter(present -> present.epoch().compareTo(here.inboxLatest().epoch()) > 0)
        .ifPresentOrElse(
            here::renewTable, () -> time().after(COUNCIL_MILLIS, () -> renewTable(council)));
  }

  private int sideOf(int worldSide) {
    return sides[0] == worldSide ? 0 : 1;
  }

  BridgeAddress inboxOf(int side) {
    return World.inboxOf(sides[side]);
  }

  /** What a side has transmitted. */
  public FinalizedBundles bundles(int side) {
    return bundles.get(side);
  }

  /** Judges certificates of what arrives at a side. */
  public CertificateVerifier judge(int side) {
    return judges.get(side);
  }

  /** Of the stream from a side, as every replica should compute it ([SCHED-5]). */
  public TransmissionSchedule schedule(int side) {
    return schedules.get(side);
  }

  Supply supply() {
    return supply;
  }

  /** All replicas, by node. */
  List<SimReplica> replicas() {
    return replicas;
  }

  /** A replica by node. */
  public SimReplica replica(int node) {
    return replicas.get(node);
  }

  /** A replica's node number within this pair. */
  public int nodeOf(ReplicaId id) {
    return nodeOf(world.nodeOf(id));
  }

  /** A node's number among those of all chains. */
  int numberOf(int node) {
    return world.plan.nodeOf(sides[plan.sideOf(node)], plan.indexOf(node));
  }

  /** The opposite of {@link #numberOf}. */
  int nodeOf(int number) {
    int side = world.plan.sideOf(number) == sides[0] ? 0 : 1;
    return plan.nodeOf(side, world.plan.indexOf(number));
  }

  /**
   * Epochs of a side that are over, as the other chain has it finally and all its nodes know. Who
   * starts later asks its chain first.
   */
  int epochsOver(int side) {
    Epoch present = contracts(1 - side).inboxFinalized().epoch();
    if (present.number() - 1 <= over[side]) {
      return over[side];
    }
    int before = (int) present.number() - 1;
    boolean isKnown =
        replicas.stream()
            .filter(replica -> replica.side() != side && replica.isUp())
            .noneMatch(
                replica -> replica.values().topology().remotes().isBelieved(new Epoch(before)));
    if (isKnown) {
      over[side] = before;
      overSince[side] = time().now();
    }
    return over[side];
  }

  /**
   * Those of a side who were ended permanently, and whose last epoch everybody has known to be over
   * for a while: their keys are free long after that only ([EPOCH-5]).
   */
  List<SimReplica> leavers(int side) {
    int over = epochsOver(side);
    if (time().now() - overSince[side] < 2 * SimReplica.IDLE_TICK_MILLIS) {
      return List.of();
    }
    List<StakeTable> since = plan.tables(side).subList(over, plan.tables(side).size());
    return replicas.stream()
        .filter(replica -> replica.side() == side && replica.process().hasLeft())
        .filter(replica ->
            since.stream()
                .allMatch(table -> table.indexOf(plan.replicaOf(replica.node())).isEmpty()))
        .toList();
  }

  // --- messages ---

  /** Somebody has the keys of a replica that is no more, and connects in its name. */
  void speakAs(SimReplica gone, int to, PeerMessage message) {
    trace.onMischief(message);
    replica(to).process().onMessage(gone.process().number(), message);
  }

  /** Whether a side of the world is one of the two. */
  boolean has(int side) {
    return side == sides[0] || side == sides[1];
  }

  /** Whether a message is about one of the two streams. */
  boolean isAbout(PeerMessage message) {
    return message
        .subject()
        .filter(stream -> bundles.stream().anyMatch(bundles -> bundles.stream().equals(stream)))
        .isPresent();
  }

  boolean isConnected(int one, int other) {
    return world.network.connections().isUp(numberOf(one), numberOf(other));
  }

  /** When the two last had no connection; now if they have none. */
  public long lastGone(int one, int other) {
    return world.network.connections().lastGone(numberOf(one), numberOf(other));
  }

  /** A node ends a connection, and takes no new one for a while. */
  void hangUp(int node, int peer, int millis) {
    world.network.hangUp(numberOf(node), numberOf(peer), millis);
  }

  // --- what is true ---

  /** What acks are signed over that go to a side. */
  public AckDigest ackDigest(int side) {
    return world.ackDigest(sides[side]);
  }

  /** Whether the ack bears that replica's signature. */
  public boolean isSigned(SimReplica by, SignedAck ack) {
    return world.signers.isSignedBy(
        by.key().address(),
        ackDigest(1 - by.side()).of(ack.stream(), ack.epoch(), ack.cumulative()),
        ack.signature());
  }

  /** Whether the attestation bears that node's signature. */
  public boolean isSigned(int by, SignedAttestation attestation) {
    return world.signers.isSignedBy(
        replica(by).key().address(),
        world.attestationDigest(sides[1 - plan.sideOf(by)]).of(attestation.attestation()),
        attestation.signature());
  }

  /** Whether nothing that crosses can get lost, so that nothing may be resent ([LOSS-1]). */
  public boolean isLossless() {
    return plan.faults().isEmpty()
        && plan.isAllTaken()
        && plan.byzantine().values().stream().allMatch(Misbehaviour.HARMLESS::containsAll);
  }
}
