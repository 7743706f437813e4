package dev.mallard.node;

import dev.mallard.certify.SigningDomain;
import dev.mallard.replica.BridgeReplica;
import dev.mallard.replica.Topology;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;

/**
 * Another chain that this node serves: the two streams with it, and what they need of their own.
 *
 * @param topology who validates here and there
 * @param inbox the other chain's, as the configuration says: certificates are bound to it
 * @param delivery brings what comes from there to the local chain
 */
record ChainLink(
    Topology topology, SigningDomain inbox, BridgeReplica replica, ThreadWorkers delivery)
    implements AutoCloseable {
  RsmId other() {
    return validators().rsm();
  }

  /** Whether a stream is one of the two. */
  boolean isOn(StreamId stream) {
    return stream.source().equals(other()) || stream.destination().equals(other());
  }

  /** Of the other chain, now. */
  StakeTable validators() {
    return topology.remoteTable();
  }

  /** Whether either Inbox seems to have gone back ([EPOCH-9]). */
  boolean isRewindLikely() {
    return replica.source().withdrawnTo().isPresent() || replica.destination().inbox().isRewound();
  }

  /** Work that waits on its loops, for metrics. */
  int waiting() {
    return replica.source().waiting() + replica.destination().waiting();
  }

  @Override
  public void close() {
    replica.close();
    delivery.close();
  }
}
