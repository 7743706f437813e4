package dev.mallard.testnet.sim.check;

import dev.mallard.picsou.internal.certify.EquivocationEvidence;
import dev.mallard.picsou.internal.certify.SignedAttestation;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.picsou.internal.replica.BridgeReplica;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.testnet.sim.spec.Clause;
import dev.mallard.testnet.sim.world.ChainPair;
import dev.mallard.testnet.sim.world.SimReplica;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Checks that replicas store evidence only against Byzantine replicas, and that its two
 * attestations contradict each other ([CERT-3]). In a run without injected faults, a replica that
 * sees an equivocation must also store the evidence.
 */
final class EvidenceCheck extends PairCheck {
  private static final long MEMORY_BUNDLES = 100;

  private final Map<String, SignedAttestation> received = new HashMap<>();
  private final Set<String> equivocationsSeen = new HashSet<>();
  private final Set<String> evidenceStored = new HashSet<>();

  EvidenceCheck(ChainPair pair) {
    super(pair);
  }

  @Override
  public void onArrival(int from, SimReplica to, PeerMessage message) {
    if (!(message instanceof PeerMessage.AttestationMessage attestation)
        || pair.replica(from).isHonest()
        || plan.sideOf(from) != to.side()) {
      return;
    }
    SignedAttestation signed = attestation.signed();
    if (!pair.isSigned(from, signed) || !isInMemory(to, signed.attestation().sequence())) {
      return;
    }
    String key = to.node() + "/" + from + "/" + signed.attestation().sequence();
    SignedAttestation before = received.putIfAbsent(key, signed);
    if (before != null
        && EquivocationEvidence.contradict(before.attestation(), signed.attestation())) {
      equivocationsSeen.add(to.node() + "/" + from);
    }
  }

  @Override
  public void onDurable(SimReplica replica, StoreWrite write) {
    if (write instanceof StoreWrite.Evidence evidence) {
      int node = pair.nodeOf(evidence.replica());
      check(
          Clause.CERT_3,
          !pair.replica(node).isHonest()
              && EquivocationEvidence.contradict(
                  evidence.one().attestation(), evidence.other().attestation()),
          () -> replica.name() + " accuses " + plan.nameOf(node) + " falsely");
      evidenceStored.add(replica.node() + "/" + node);
    }
  }

  /**
   * Returns whether the replica is running and is expected to keep its peers' attestations of the
   * given bundle in memory. That is expected only for bundles near its highest certified bundle.
   */
  private boolean isInMemory(SimReplica replica, long sequence) {
    BridgeReplica running = replica.replica();
    if (running == null) {
      return false;
    }
    long top = running.source().core().top();
    return sequence > top - MEMORY_BUNDLES && sequence <= top + plan.c3b().windowBundles();
  }

  /**
   * Checks that every replica that saw an equivocation has stored the evidence. Runs with faults
   * are exempt, because a replica that restarts may forget the first of the two conflicting
   * attestations.
   */
  @Override
  public void onEnd() {
    if (plan.faults().isEmpty()) {
      check(
          Clause.CERT_3,
          evidenceStored.containsAll(equivocationsSeen),
          () ->
              "equivocations seen (observer/signer): "
                  + equivocationsSeen
                  + ", but evidence stored only for "
                  + evidenceStored);
    }
  }
}
