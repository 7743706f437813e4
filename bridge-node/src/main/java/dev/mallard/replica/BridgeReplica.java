package dev.mallard.replica;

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
    this.values = values;
    Topology topology = values.topology();
    loadStakes(values.outgoing(), topology.locals(), ports);
    loadStakes(values.incoming(), topology.remotes(), ports);
    this.recovered = ports.journal().loadSource(values.outgoing());
    RecoveredDestination held = ports.journal().loadDestination(values.incoming());
    this.source = new SourceStream(values, ports, machines, recovered);
    this.destination = new DestinationStream(values, ports, machines, held);
    StreamLoop loop = source.loop();
    this.facts =
        new RemoteStatusQuery(
            topology, ports.index(), ports.peers(), ports.workers(), loop::nowMillis);
    this.checkpoints =
        new CheckpointExchange(values, ports, loop, machines.localVerifier(values, ports.scheme()));
  }

  private static void loadStakes(StreamId stream, EpochTables tables, ReplicaPorts ports)
      throws StoreException {
    ports
        .journal()
        .loadStakes(stream)
        .forEach(new EpochTransitions(stream, tables, ports)::onStream);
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
