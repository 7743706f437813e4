package dev.mallard.replica;

import dev.mallard.c3b.StreamReceiver;
import dev.mallard.c3b.StreamSender;
import dev.mallard.certify.AckDigest;
import dev.mallard.certify.AttestationDigest;
import dev.mallard.certify.CertificateVerifier;
import dev.mallard.certify.Certifier;
import dev.mallard.certify.Routing;
import dev.mallard.certify.SignerRecovery;
import dev.mallard.chain.Accumulator;
import dev.mallard.chain.NamedOutboxes;
import dev.mallard.chain.StreamAccumulator;
import dev.mallard.deliver.DeliveryPlan;
import dev.mallard.deliver.DeliveryTurns;
import dev.mallard.net.PeerTransport;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.store.journal.RecoveredDestination;
import dev.mallard.wire.WireFormat;
import java.util.Optional;

/**
 * Makes the state machines of a replica. The defaults are what a node runs; whoever asks what a
 * wrong threshold or schedule would do hands in other ones.
 */
public interface StateMachines {
  /** The hash chain over entries ([OUT-1]). */
  default Accumulator accumulator() {
    return new StreamAccumulator();
  }

  /** What acks of a source's streams are signed over ([ACK-1]). */
  default AckDigest ackDigest(RsmId source) {
    return new AckDigest(source);
  }

  /** What attestations for an Inbox are signed over ([CERT-1]). */
  default AttestationDigest attestationDigest(
      RsmId destination, BridgeAddress inbox, Optional<BridgeAddress> sourceOutbox) {
    return new AttestationDigest(destination, inbox, sourceOutbox);
  }

  /** {@link #attestationDigest} of the outgoing stream. */
  default AttestationDigest outgoingDigest(ReplicaValues values) {
    return attestationDigest(
        values.outgoing().destination(),
        values.remoteInbox(),
        values.outboxes().map(NamedOutboxes::local));
  }

  /** {@link #attestationDigest} of the incoming stream. */
  default AttestationDigest incomingDigest(ReplicaValues values) {
    return attestationDigest(
        values.incoming().destination(),
        values.localInbox(),
        values.outboxes().map(NamedOutboxes::remote));
  }

  /** The source side's core, from the quack frontier on that the disk remembers. */
  default StreamSender sender(ReplicaValues values, long quacked) {
    Topology topology = values.topology();
    return new StreamSender(
        values.outgoing(),
        values.c3b(),
        topology.self(),
        topology.locals(),
        topology.remotes(),
        quacked);
  }

  /** The destination side's core, with what the disk remembers. */
  default StreamReceiver receiver(ReplicaValues values, RecoveredDestination held) {
    Topology topology = values.topology();
    return new StreamReceiver(
        values.incoming(),
        values.c3b(),
        topology.self(),
        topology.remotes(),
        topology.locals(),
        held.executedSequence(),
        held.executedCount(),
        held.held());
  }

  /** Gathers attestations of the local RSM ([CERT-2]). */
  default Certifier certifier(ReplicaValues values, long quacked, Routing routing) {
    Topology topology = values.topology();
    return new Certifier(
        topology.locals(), topology.self(), values.c3b().windowBundles(), quacked, routing);
  }

  /** Where attestations go ([CERT-4]). */
  default Routing routing(ReplicaValues values, PeerTransport peers) {
    return new Routing(
        values.allToAllMax(),
        values.c3b().quantum(),
        peer -> {
          if (peers.wireVersion(peer) >= WireFormat.VERSION_LINEAR) {
            return Routing.Link.COLLECTING;
          }
          return peers.isConnected(peer) ? Routing.Link.DIRECT : Routing.Link.DOWN;
        });
  }

  /** Verifies certificates of the local RSM ([CERT-2]). */
  default CertificateVerifier localVerifier(ReplicaValues values, SignerRecovery scheme) {
    return new CertificateVerifier(
        values.topology().locals(), outgoingDigest(values), scheme, accumulator());
  }

  /** Verifies what the other RSM sends ([RECV-1]). */
  default CertificateVerifier verifier(ReplicaValues values, SignerRecovery scheme) {
    return new CertificateVerifier(
        values.topology().remotes(), incomingDigest(values), scheme, accumulator());
  }

  /** Decides who submits ([DLV-2]), of what the disk remembered without a gap and beyond. */
  default DeliveryPlan plan(ReplicaValues values, long held, long highest) {
    Topology topology = values.topology();
    return new DeliveryPlan(
        new DeliveryTurns(
            topology.locals(), values.c3b().quantum(), values.delivery().turnBundles()),
        values.delivery(),
        topology.self(),
        held,
        highest);
  }
}
