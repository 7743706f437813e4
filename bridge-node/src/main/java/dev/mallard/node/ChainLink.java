package dev.mallard.node;

import dev.mallard.node.link.RemoteStatusQuery;
import dev.mallard.picsou.internal.host.ThreadWorkers;
import dev.mallard.picsou.internal.replica.BridgeReplica;
import dev.mallard.picsou.internal.replica.stream.Topology;
import dev.mallard.picsou.internal.sign.SigningDomain;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;

/**
 * The components that serve one remote chain: the replica that runs the streams to and from that
 * chain, and its delivery worker.
 *
 * @param topology the local and remote validator sets
 * @param inbox the remote chain's Inbox as configured, to which certificates are bound
 * @param delivery the worker that submits the remote chain's bundles to the local chain
 */
record ChainLink(
    Topology topology,
    SigningDomain inbox,
    BridgeReplica replica,
    RemoteStatusQuery remoteStatus,
    ThreadWorkers delivery)
    implements AutoCloseable {
  RsmId remoteChain() {
    return validators().rsm();
  }

  /**
   * Returns whether the given stream leads to or from the remote chain that these components serve.
   */
  boolean carries(StreamId stream) {
    return stream.source().equals(remoteChain()) || stream.destination().equals(remoteChain());
  }

  /** Returns the remote chain's current validator set. */
  StakeTable validators() {
    return topology.remoteTable();
  }

  /** Returns whether the local or the remote Inbox appears to have been rewound ([EPOCH-9]). */
  boolean isRewindLikely() {
    return replica.source().withdrawnTo().isPresent() || replica.destination().inbox().isRewound();
  }

  /** Returns the number of tasks queued on the event loops of both streams, for metrics. */
  int queuedTasks() {
    return replica.source().waiting() + replica.destination().waiting();
  }

  @Override
  public void close() {
    replica.close();
    delivery.close();
  }
}
