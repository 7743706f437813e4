package dev.mallard.testnet.bench.cluster;

import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.testnet.bench.network.Network;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The conditions of a measurement: clusters, message size, network and faults.
 *
 * @param stakes the stake of each replica, the same in both clusters
 * @param messageBytes the size of each message
 * @param network the network between the replicas
 * @param faulty the number of faulty replicas in a cluster, which are its last ones. Crashes happen
 *     in both clusters before the start; Byzantine replicas exist only in the destination
 * @param falseAck how the faulty destination replicas falsify their acks; empty if the faulty
 *     replicas crash
 * @param phiBits the number of bundles that a phi-list covers ([ACK-1])
 */
public record BenchScenario(
    List<Long> stakes,
    int messageBytes,
    Network network,
    int faulty,
    Optional<FalseAck> falseAck,
    int phiBits) {
  /** Returns a fault-free scenario over loopback, with equal stakes. */
  public static BenchScenario of(int replicas, int messageBytes) {
    return of(Collections.nCopies(replicas, 1L), messageBytes);
  }

  /** Returns a fault-free scenario over loopback, with the given stakes. */
  public static BenchScenario of(List<Long> stakes, int messageBytes) {
    return new BenchScenario(
        stakes,
        messageBytes,
        new Network.Loopback(),
        0,
        Optional.empty(),
        C3bParameters.defaults().phiBits());
  }

  /** Returns a copy with the given message size. */
  public BenchScenario of(int bytes) {
    return new BenchScenario(stakes, bytes, network, faulty, falseAck, phiBits);
  }

  /** Returns a copy with the given network. */
  public BenchScenario over(Network other) {
    return new BenchScenario(stakes, messageBytes, other, faulty, falseAck, phiBits);
  }

  /** Returns a copy in which as many replicas have crashed as each cluster tolerates. */
  public BenchScenario withThirdCrashed() {
    return new BenchScenario(stakes, messageBytes, network, third(), Optional.empty(), phiBits);
  }

  /**
   * Returns a copy with as many Byzantine replicas as the destination tolerates, and the given
   * phi-list length.
   */
  public BenchScenario withThirdByzantine(FalseAck behaviour, int bits) {
    return new BenchScenario(stakes, messageBytes, network, third(), Optional.of(behaviour), bits);
  }

  private int third() {
    return (stakes.size() - 1) / 3;
  }

  /** Returns the number of replicas in each cluster. */
  int replicas() {
    return stakes.size();
  }

  /** Returns whether the replicas with the given index crash before the start. */
  public boolean isCrashed(int index) {
    return falseAck.isEmpty() && isFaulty(index);
  }

  /** Returns whether the replica with the given index is faulty. */
  public boolean isFaulty(int index) {
    return index >= stakes.size() - faulty;
  }
}
