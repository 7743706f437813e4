package dev.mallard.picsou.internal.replica.stream;

import dev.mallard.chain.Accumulator;
import dev.mallard.chain.NamedOutboxes;
import dev.mallard.chain.StreamAccumulator;
import dev.mallard.picsou.internal.bundle.BundleFormat;
import dev.mallard.picsou.internal.c3b.StreamReceiver;
import dev.mallard.picsou.internal.c3b.StreamSender;
import dev.mallard.picsou.internal.certify.AckDigest;
import dev.mallard.picsou.internal.certify.AttestationDigest;
import dev.mallard.picsou.internal.certify.CertificateVerifier;
import dev.mallard.picsou.internal.certify.Certifier;
import dev.mallard.picsou.internal.certify.Routing;
import dev.mallard.picsou.internal.deliver.DeliveryPlan;
import dev.mallard.picsou.internal.deliver.DeliveryTurns;
import dev.mallard.picsou.internal.journal.RecoveredDestination;
import dev.mallard.picsou.internal.net.PeerTransport;
import dev.mallard.picsou.internal.sign.SignerRecovery;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Creates the state machines of a replica. A node runs the defaults. The simulator and benchmarks
 * override them, for example to show the effect of a wrong threshold or schedule.
 */
public interface StateMachines {
  /** Returns the hash chain over entries ([OUT-1]). */
  default Accumulator accumulator() {
    return new StreamAccumulator();
  }

  /** Returns the format of the bundles' bodies. */
  default BundleFormat format() {
    return BundleFormat.chained(accumulator());
  }

  /** Returns the digest that is signed in acks of a source's streams ([ACK-1]). */
  default AckDigest ackDigest(RsmId source) {
    return new AckDigest(source);
  }

  /** Returns the digest that is signed in attestations for an Inbox ([CERT-1]). */
  default AttestationDigest attestationDigest(
      RsmId destination, BridgeAddress inbox, Optional<BridgeAddress> sourceOutbox) {
    return new AttestationDigest(destination, inbox, sourceOutbox);
  }

  /** Returns the {@link #attestationDigest} of the outgoing stream. */
  default AttestationDigest outgoingDigest(ReplicaValues values) {
    return attestationDigest(
        values.outgoing().destination(),
        values.remoteInbox(),
        values.outboxes().map(NamedOutboxes::local));
  }

  /** Returns the {@link #attestationDigest} of the incoming stream. */
  default AttestationDigest incomingDigest(ReplicaValues values) {
    return attestationDigest(
        values.incoming().destination(),
        values.localInbox(),
        values.outboxes().map(NamedOutboxes::remote));
  }

  /**
   * Creates the state machine that sends the outgoing stream's bundles, with all bundles up to
   * {@code quacked} already quacked.
   */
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

  /**
   * Creates the state machine that receives the incoming stream's bundles, from its stored state.
   */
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

  /**
   * Creates the state machine that collects the local RSM's attestations into certificates
   * ([CERT-2]).
   */
  default Certifier certifier(ReplicaValues values, long quacked, Routing routing) {
    Topology topology = values.topology();
    return new Certifier(
        topology.locals(), topology.self(), values.c3b().windowBundles(), quacked, routing);
  }

  /** Creates the routing that decides which peers receive an attestation ([CERT-4]). */
  default Routing routing(ReplicaValues values, PeerTransport peers) {
    return new Routing(values.allToAllMax(), values.c3b().quantum(), peers::isConnected);
  }

  /** Creates the monitor that decides whether acks to a source go to collectors ([ACK-3]). */
  default AckRouteMonitor ackRoutes(Supplier<StakeTable> source, ReplicaValues values) {
    return new AckRouteMonitor(source, values.allToAllMax());
  }

  /** Creates the verifier for the local RSM's certificates ([CERT-2]). */
  default CertificateVerifier localVerifier(ReplicaValues values, SignerRecovery scheme) {
    return new CertificateVerifier(
        values.topology().locals(), outgoingDigest(values), scheme, format());
  }

  /** Creates the verifier for the remote RSM's bundles ([RECV-1]). */
  default CertificateVerifier verifier(ReplicaValues values, SignerRecovery scheme) {
    return new CertificateVerifier(
        values.topology().remotes(), incomingDigest(values), scheme, format());
  }

  /**
   * Creates the plan that decides which replica submits deliveries ([DLV-2]).
   *
   * @param held the number up to which all bundles are stored
   * @param highest the highest stored bundle, which may follow a gap
   */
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
