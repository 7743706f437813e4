package dev.mallard.picsou.internal.replica.source;

import dev.mallard.picsou.internal.c3b.Effect;
import dev.mallard.picsou.internal.c3b.Input;
import dev.mallard.picsou.internal.c3b.ack.SignedAck;
import dev.mallard.picsou.internal.c3b.base.PeerFault;
import dev.mallard.picsou.internal.certify.AckDigest;
import dev.mallard.picsou.internal.certify.QuackCertificate;
import dev.mallard.picsou.internal.net.PeerTransport;
import dev.mallard.picsou.internal.replica.port.ReplicaPorts;
import dev.mallard.picsou.internal.replica.stream.Topology;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Quorum;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StakeTally;
import dev.mallard.stake.StreamId;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Shares quacks with local peers, and verifies the quacks that they share ([QUACK-3]). */
final class QuackExchange {
  private final StreamId stream;
  private final Topology topology;
  private final AckDigest digests;
  private final ReplicaPorts ports;
  private final PeerTransport peers;
  private volatile Optional<Epoch> withdrawn = Optional.empty();

  QuackExchange(StreamId stream, Topology topology, AckDigest digests, ReplicaPorts ports) {
    this.stream = stream;
    this.topology = topology;
    this.digests = digests;
    this.ports = ports;
    this.peers = ports.peers();
  }

  /**
   * Records that the destination has rolled back bundles that it had acknowledged ([EPOCH-9]). A
   * local peer could replay the obsolete acks in a quack, so quacks from local peers are ignored
   * for the rest of the destination's current epoch. Acks received directly from the destination
   * still count.
   */
  void onAcksWithdrawn() {
    withdrawn = Optional.of(topology.remoteTable().epoch());
  }

  /**
   * Sends local peers just enough acks of the newest epoch to prove the quack, or nothing if there
   * are too few. Runs on the event loop.
   */
  void share(Effect.ShareQuack quack) {
    StakeTable table = topology.remoteTable();
    Quorum quorum = new Quorum(table);
    StakeTally tally = quorum.newTally();
    Map<ReplicaId, SignedAck> acks = new HashMap<>();
    for (int j = 0; j < table.size() && !tally.reaches(quorum.quack()); j++) {
      SignedAck ack = quack.proofs().get(table.replica(j));
      if (ack != null && ack.epoch().equals(table.epoch())) {
        acks.put(table.replica(j), ack);
        tally.add(j);
      }
    }
    if (tally.reaches(quorum.quack())) {
      PeerMessage message =
          new PeerMessage.QuackMessage(
              table.epoch(), new QuackCertificate(stream, quack.quacked(), acks));
      topology.localPeers().forEach(peer -> peers.send(peer, message));
    }
  }

  /**
   * Verifies a shared quack on a worker, and passes the result to {@code verdict}. Thread-safe.
   *
   * @param quacked the number up to which this replica knows all bundles to be quacked; a quack
   *     that does not exceed it is not verified
   * @return false if the workers refused the task, in which case {@code verdict} is not called
   */
  boolean check(
      ReplicaId peer,
      PeerMessage.QuackMessage message,
      LongSupplier quacked,
      Consumer<Optional<Input.QuackShared>> verdict) {
    return ports
        .workers()
        .offer(
            () -> verdict.accept(verify(peer, message, quacked.getAsLong())),
            () -> verdict.accept(Optional.empty()));
  }

  private Optional<Input.QuackShared> verify(
      ReplicaId peer, PeerMessage.QuackMessage message, long quacked) {
    QuackCertificate proof = message.proof();
    StakeTable table = topology.remoteTable();
    if (proof.quacked() <= quacked) {
      return Optional.of(new Input.QuackShared(proof.quacked(), Map.of()));
    }
    if (!message.epoch().equals(table.epoch())
        || withdrawn.equals(Optional.of(table.epoch()))
        || !peers.acceptsMessagesFrom(peer)) {
      return Optional.empty();
    }
    if (!proof.isValid(table, digests, ports.scheme())) {
      peers.onFault(peer, PeerFault.BAD_SIGNATURE);
      return Optional.empty();
    }
    return Optional.of(new Input.QuackShared(proof.quacked(), proof.acks()));
  }
}
