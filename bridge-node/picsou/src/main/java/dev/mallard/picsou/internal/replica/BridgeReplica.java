package dev.mallard.picsou.internal.replica;

import dev.mallard.picsou.internal.journal.RecoveredDestination;
import dev.mallard.picsou.internal.journal.RecoveredSource;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.replica.destination.DestinationStream;
import dev.mallard.picsou.internal.replica.port.ReplicaPorts;
import dev.mallard.picsou.internal.replica.port.StatusPort;
import dev.mallard.picsou.internal.replica.port.StreamLoop;
import dev.mallard.picsou.internal.replica.source.SourceStream;
import dev.mallard.picsou.internal.replica.stream.EpochTransitions;
import dev.mallard.picsou.internal.replica.stream.ReplicaValues;
import dev.mallard.picsou.internal.replica.stream.StateMachines;
import dev.mallard.picsou.internal.replica.stream.Topology;
import dev.mallard.stake.EpochTables;
import dev.mallard.stake.StreamId;

/**
 * One replica of an RSM in a pair of streams: it is a source of the outgoing stream and a
 * destination of the incoming stream. The constructor wires it to its {@link ReplicaPorts} and
 * loads the stored state; {@link #start} starts the streams.
 */
public final class BridgeReplica implements AutoCloseable {
  private final ReplicaValues values;
  private final RecoveredSource recovered;
  private final SourceStream source;
  private final DestinationStream destination;
  private final CheckpointExchange checkpoints;
  private final PastBundles pastOutgoing;
  private final PastBundles pastIncoming;
  private volatile StatusPort statusPort = StatusPort.NONE;

  /**
   * Creates a replica from its stored state. Blocks on disk reads.
   *
   * @throws StoreException if the store cannot be read
   */
  public BridgeReplica(ReplicaValues values, ReplicaPorts ports) throws StoreException {
    this(values, ports, new StateMachines() {});
  }

  /**
   * Creates a replica with custom state machines in place of those that a node uses.
   *
   * @throws StoreException if the store cannot be read
   */
  public BridgeReplica(ReplicaValues values, ReplicaPorts ports, StateMachines machines)
      throws StoreException {
    this.values = values;
    Topology topology = values.topology();
    loadStakes(values.outgoing(), topology.locals(), ports);
    loadStakes(values.incoming(), topology.remotes(), ports);
    this.recovered = ports.journal().loadSource(values.outgoing());
    RecoveredDestination held = ports.journal().loadDestination(values.incoming());
    this.source = new SourceStream(values, ports, machines, recovered);
    this.destination = new DestinationStream(values, ports, machines, held);
    StreamLoop loop = source.loop();
    this.checkpoints =
        new CheckpointExchange(values, ports, loop, machines.localVerifier(values, ports.scheme()));
    this.pastOutgoing =
        new PastBundles(
            values.outgoing(),
            topology,
            values.c3b(),
            ports.peers(),
            ports.journal(),
            machines.localVerifier(values, ports.scheme()));
    this.pastIncoming =
        new PastBundles(
            values.incoming(),
            topology,
            values.c3b(),
            ports.peers(),
            ports.journal(),
            machines.verifier(values, ports.scheme()));
  }

  private static void loadStakes(StreamId stream, EpochTables tables, ReplicaPorts ports)
      throws StoreException {
    ports
        .journal()
        .loadStakes(stream)
        .forEach(new EpochTransitions(stream, tables, ports)::onStream);
  }

  /** Starts both streams. Peer messages may be passed to the replica from then on. */
  public void start() {
    source.start(recovered);
    destination.start();
  }

  /** Returns the local and remote validator sets and this replica's position in them. */
  public Topology topology() {
    return values.topology();
  }

  public CheckpointExchange checkpoints() {
    return checkpoints;
  }

  /** Returns the reader of the old bundles of one of this replica's two streams. */
  public PastBundles pastBundles(StreamId stream) {
    return stream.equals(source.stream()) ? pastOutgoing : pastIncoming;
  }

  /** Returns the outgoing stream. */
  public SourceStream source() {
    return source;
  }

  /** Returns the incoming stream. */
  public DestinationStream destination() {
    return destination;
  }

  /** Sets the handler of peers' status messages. Call it before any of them arrives. */
  public void useStatus(StatusPort port) {
    statusPort = port;
  }

  StatusPort statusPort() {
    return statusPort;
  }

  /**
   * Returns the outgoing stream's state as it was loaded from disk at construction. It includes the
   * cursor from which the follower resumes.
   */
  public RecoveredSource recovered() {
    return recovered;
  }

  @Override
  public void close() {
    destination.close();
    source.close();
  }
}
