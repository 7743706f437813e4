package dev.mallard.testnet.bench;

import dev.mallard.c3b.base.C3bParameters;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Between what something is brought across.
 *
 * @param stakes of the replicas of either cluster
 * @param messageBytes of a message
 * @param network between the replicas
 * @param faulty replicas of each cluster, the last ones, that have crashed before it begins, or are
 *     Byzantine
 * @param falseAck what those of the destination say; empty if they have crashed
 * @param phiBits bundles that a phi-list speaks of ([ACK-1])
 */
record Scene(
    List<Long> stakes,
    int messageBytes,
    Network network,
    int faulty,
    Optional<FalseAck> falseAck,
    int phiBits) {
  /** Equal replicas over loopback, all well. */
  static Scene of(int replicas, int messageBytes) {
    return of(Collections.nCopies(replicas, 1L), messageBytes);
  }

  /** With such stakes. */
  static Scene of(List<Long> stakes, int messageBytes) {
    return new Scene(
        stakes,
        messageBytes,
        new Network.Loopback(),
        0,
        Optional.empty(),
        C3bParameters.defaults().phiBits());
  }

  /** The same with other messages. */
  Scene of(int bytes) {
    return new Scene(stakes, bytes, network, faulty, falseAck, phiBits);
  }

  /** The same elsewhere. */
  Scene over(Network other) {
    return new Scene(stakes, messageBytes, other, faulty, falseAck, phiBits);
  }

  /** The same with as many dead as there may be. */
  Scene withThirdDead() {
    return new Scene(stakes, messageBytes, network, third(), Optional.empty(), phiBits);
  }

  /** The same with as many Byzantine replicas as there may be. */
  Scene withThirdByzantine(FalseAck told, int bits) {
    return new Scene(stakes, messageBytes, network, third(), Optional.of(told), bits);
  }

  private int third() {
    return (stakes.size() - 1) / 3;
  }

  /** Replicas of a cluster. */
  int replicas() {
    return stakes.size();
  }

  /** Whether the replica in a place is one of the faulty ones. */
  boolean isFaulty(int index) {
    return index >= stakes.size() - faulty;
  }
}
