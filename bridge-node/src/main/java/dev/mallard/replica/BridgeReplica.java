package dev.mallard.replica;

import dev.mallard.bundle.BundleBuilder;
import dev.mallard.c3b.StreamReceiver;
import dev.mallard.certify.AttestationDigest;
import dev.mallard.certify.Certifier;
import dev.mallard.certify.SignerCheck;
import dev.mallard.deliver.DeliveryPlan;
import dev.mallard.stake.EpochTables;
import dev.mallard.stake.StreamId;
import dev.mallard.store.journal.RecoveredDestination;
import dev.mallard.store.journal.RecoveredSource;
import dev.mallard.store.kv.StoreException;

/**
 * One replica of one RSM in its pair of streams: at the source of the outgoing one, at the
 * destination of the incoming one. The constructor wires it to its {@link ReplicaPorts} and takes
 * up what the disk remembers, {@link #start} sets it going.
 */
public final class BridgeReplica implements AutoCloseable {
  private final ReplicaValues values;
  private final ReplicaPorts ports;
  private final StateMachines machines;
  private final RecoveredSource recovered;
  private final SourceStream source;
  private final DestinationStream destination;
  private final RemoteStatusQuery facts;
  private final CheckpointExchange checkpoints;

  /**
   * Reads the disk; blocks.
   *
   * @throws StoreException if it cannot be read
   */
  public BridgeReplica(ReplicaValues values, ReplicaPorts ports) throws StoreException {
    this(values, ports, new StateMachines() {});
  }

  /**
   * With other state machines than a node's.
   *
   * @throws StoreException if the disk cannot be read
   */
  public BridgeReplica(ReplicaValues values, ReplicaPorts ports, StateMachines machines)
      throws StoreException {
    this.machines = machines;
    this.values = values;
    this.ports = ports;
    Topology topology = values.topology();
    loadStakes(values.outgoing(), topology.locals());
    loadStakes(values.incoming(), topology.remotes());
    this.recovered = ports.journal().loadSource(values.outgoing());
    RecoveredDestination held = ports.journal().loadDestination(values.incoming());
    StreamLoop loop = ports.loops().create("out-" + values.outgoing());
    this.source = newSource(values.outgoing(), loop);
    this.destination = newDestination(values.incoming(), held);
    this.facts =
        new RemoteStatusQuery(
            topology, ports.index(), ports.peers(), ports.workers(), loop::nowMillis);
    this.checkpoints =
        new CheckpointExchange(
            values.outgoing(),
            topology,
            ports,
            loop,
            machines.localVerifier(values, ports.scheme()));
  }

  private void loadStakes(StreamId stream, EpochTables tables) throws StoreException {
    EpochTransitions news = new EpochTransitions(stream, tables, ports.peers(), ports.signing());
    ports.journal().loadStakes(stream).forEach(news::onStream);
  }

  private SourceStream newSource(StreamId stream, StreamLoop loop) {
    Topology topology = values.topology();
    SignerCheck signers = new SignerCheck(ports.scheme());
    int window = values.c3b().windowBundles();
    AttestationDigest digests = machines.outgoingDigest(values);
    Certifier certifier =
        machines.certifier(values, recovered.quacked(), machines.routing(values, ports.peers()));
    return new SourceStream(
        stream,
        loop,
        machines.sender(values, recovered.quacked()),
        new BundleIntake(
            stream,
            new BundleBuilder(
                stream,
                topology.locals().at(recovered.lastSequence() + 1).epoch(),
                values.bundleLimits(),
                machines.accumulator()),
            window,
            recovered),
        sink ->
            new Certification(
                stream,
                certifier,
                ports.key(),
                digests,
                signers,
                machines.localVerifier(values, ports.scheme()),
                ports.peers(),
                ports.journal(),
                ports.workers(),
                ports.signing(),
                loop,
                sink),
        new AckCheck(signers, machines.ackDigest(stream.source()), ports.workers(), ports.peers()),
        new QuackExchange(stream, topology, machines.ackDigest(stream.source()), ports),
        new RouteWatch(topology::localTable, values, ports.peers()),
        ports.peers(),
        ports.journal(),
        ports.index(),
        topology,
        new EpochTransitions(stream, topology.locals(), ports.peers(), ports.signing()),
        new RenewalServer(
            stream, ports.journal(), digests, ports.key(), ports.signing(), ports.peers()),
        new SendWindow(values.c3b().windowBytes(), ports.memory().outgoing().open()),
        ports.workers(),
        ports.wakeReader());
  }

  private DestinationStream newDestination(StreamId stream, RecoveredDestination held) {
    Topology topology = values.topology();
    StreamLoop loop = ports.loops().create("in-" + stream);
    StreamReceiver core = machines.receiver(values, held);
    DeliveryPlan plan = machines.plan(values, core.held(), core.highest());
    Renewal renewal =
        new Renewal(
            stream,
            topology.remotes(),
            machines.incomingDigest(values),
            new SignerCheck(ports.scheme()),
            ports.peers(),
            ports.workers(),
            loop);
    return new DestinationStream(
        stream,
        loop,
        core,
        machines.verifier(values, ports.scheme()),
        new AckSigner(stream, topology.locals(), machines.ackDigest(stream.source()), ports.key()),
        new RouteWatch(topology::remoteTable, values, ports.peers()),
        new DeliveryRunner(
            stream,
            loop,
            plan,
            values.delivery(),
            renewal,
            ports.submitter(),
            ports.journal(),
            ports.deliveryWorkers()),
        renewal,
        ports.peers(),
        ports.journal(),
        ports.index(),
        ports.workers(),
        ports.signing(),
        topology,
        new EpochTransitions(stream, topology.remotes(), ports.peers(), ports.signing()),
        new InboxCheck(held.held()),
        ports.memory().incoming().open(),
        values.retentionBundles());
  }

  /** Sets both streams going; what peers say may come from now on. */
  public void start() {
    source.start(recovered);
    destination.start();
  }

  /** Who stands on which side. */
  Topology topology() {
    return values.topology();
  }

  CheckpointExchange checkpoints() {
    return checkpoints;
  }

  /** The outgoing stream. */
  public SourceStream source() {
    return source;
  }

  /** The incoming stream. */
  public DestinationStream destination() {
    return destination;
  }

  /** What only the other chain's nodes know of messages. */
  public RemoteStatusQuery facts() {
    return facts;
  }

  /** What the disk remembered of the outgoing stream: where reading the chain goes on. */
  public RecoveredSource recovered() {
    return recovered;
  }

  @Override
  public void close() {
    destination.close();
    source.close();
  }
}
