package dev.mallard.testnet.sim.check;

import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.certify.QuackCertificate;
import dev.mallard.picsou.internal.journal.RecoveredDestination;
import dev.mallard.picsou.internal.journal.RecoveredSource;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.testnet.sim.spec.Clause;
import dev.mallard.testnet.sim.trace.Trace;
import dev.mallard.testnet.sim.world.ChainPair;
import dev.mallard.testnet.sim.world.SimReplica;
import dev.mallard.testnet.sim.world.World;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks the source replicas. Bundles must match the chain ([OUT-2], [OUT-3]); no attestation may
 * conflict with an earlier one or be sent before it is durable ([CERT-1]); and certificates must be
 * valid ([CERT-2]). A replica may record a bundle as quacked only if it is finally executed, or
 * stored by an honest destination replica that does not crash permanently ([QUACK-1], [GC-1]). In
 * runs without validator set changes, the recorded acks must prove the quack ([QUACK-2]).
 */
final class SourceCheck extends PairCheck {
  private final ReceiveCheck receivers;
  private final long[] highWater;
  private final long[] attested;
  private final Map<Long, Attestation> statements = new HashMap<>();

  SourceCheck(ChainPair pair, ReceiveCheck receivers) {
    super(pair);
    this.receivers = receivers;
    this.highWater = new long[plan.nodes()];
    this.attested = new long[plan.nodes()];
  }

  @Override
  public void onDurable(SimReplica replica, StoreWrite write) {
    switch (write) {
      case StoreWrite.Outbound built -> {
        count(Clause.OUT_1);
        count(Clause.OUT_2);
        check(
            Clause.OUT_3,
            pair.bundles(replica.side()).isGenuine(built.header()),
            () -> replica.name() + " built another bundle than the chain: " + built.header());
      }
      case StoreWrite.OutboundCertified certified -> {
        long sequence = certified.certificate().attestation().sequence();
        pair.trace().logForDisplay(Trace.Kind.CERTIFIED, replica.node(), sequence, "");
      }
      case StoreWrite.HighWater mark ->
          highWater[replica.node()] =
              Math.max(highWater[replica.node()], mark.attestation().sequence());
      case StoreWrite.QuackFrontier frontier -> onFrontier(replica, frontier);
      default -> {}
    }
  }

  private void onFrontier(SimReplica replica, StoreWrite.QuackFrontier frontier) {
    long q = frontier.quacked();
    int remote = 1 - replica.side();
    boolean isHeld =
        q <= pair.contracts(remote).inboxFinalized().sequence()
            || plan.nodesOf(remote)
                .filter(node -> pair.replica(node).isHonest() && !plan.isPermanentlyCrashed(node))
                .anyMatch(node -> receivers.heldOf(node).upTo() >= q);
    check(
        Clause.QUACK_1,
        isHeld,
        () -> replica.name() + " drops up to " + q + ", which no correct replica holds");
    count(Clause.GC_1);
    check(
        Clause.QUACK_2,
        !plan.hasFixedValidators() // With epoch changes, a quack's acks may span two epochs.
            || new QuackCertificate(frontier.stream(), q, frontier.acks())
                .isValid(plan.table(remote), pair.ackDigest(replica.side()), pair.world().scheme),
        () -> replica.name() + " cannot show why it drops up to " + q);
    pair.trace().logWithoutText(Trace.Kind.QUACKED, replica.node(), q);
  }

  @Override
  public void onSend(SimReplica from, int to, PeerMessage message) {
    if (message instanceof PeerMessage.AttestationMessage attestation) {
      Attestation statement = attestation.signed().attestation();
      onAttestation(from, inOriginalEpoch(from, statement));
    } else if (message instanceof PeerMessage.CertificateMessage certified) {
      check(
          Clause.CERT_2,
          pair.verifier(1 - from.side()).isValid(certified.certificate()),
          () -> from.name() + " shares an invalid certificate");
    }
  }

  /**
   * Returns the attestation with its epoch replaced by the epoch in which the bundle was finalized.
   * The two differ if the bundle was signed again after its validator set expired; this method
   * checks that the attestation's epoch is then the later one.
   */
  private Attestation inOriginalEpoch(SimReplica from, Attestation renewed) {
    Attestation first = pair.bundles(from.side()).attestation(renewed.sequence());
    if (first == null || renewed.epoch().equals(first.epoch())) {
      return renewed;
    }
    check(
        Clause.EPOCH_8,
        renewed.epoch().compareTo(first.epoch()) > 0,
        () -> from.name() + " signs " + renewed + " for an epoch before the bundle's own");
    count(Clause.EPOCH_8);
    return renewed.withEpoch(first.epoch());
  }

  private void onAttestation(SimReplica from, Attestation attestation) {
    long sequence = attestation.sequence();
    Attestation before = statements.putIfAbsent(((long) from.node() << 40) | sequence, attestation);
    check(
        Clause.CERT_1,
        before == null || before.equals(attestation),
        () -> from.name() + " signs " + attestation + " after " + before);
    check(
        Clause.CERT_1,
        sequence <= highWater[from.node()],
        () ->
            text(
                "%s signs bundle %s, but its durable high-water mark is %s",
                from.name(), sequence, highWater[from.node()]));
    check(
        Clause.G_1,
        attestation.equals(pair.bundles(from.side()).attestation(sequence)),
        () -> from.name() + " attests a bundle that is not on the finalized chain: " + attestation);
    attested[from.node()] = Math.max(attested[from.node()], sequence);
  }

  @Override
  public void onStart(
      SimReplica replica, RecoveredSource source, RecoveredDestination destination) {
    long recovered = source.highWater().map(Attestation::sequence).orElse(0L);
    highWater[replica.node()] = Math.max(highWater[replica.node()], recovered);
    check(
        Clause.CERT_1,
        attested[replica.node()] <= recovered,
        () ->
            text(
                "%s had attested bundle %s, but recovered a high-water mark of %s",
                replica.name(), attested[replica.node()], recovered));
    int pendingMax = 2 * plan.c3b().windowBundles() + World.READING_BUNDLES_MAX;
    check(
        Clause.CATCH_1,
        source.outbound().size() <= pendingMax,
        () -> replica.name() + " loads too many bundles at start-up: " + source.outbound().size());
  }
}
