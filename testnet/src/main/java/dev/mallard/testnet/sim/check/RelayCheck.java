package dev.mallard.testnet.sim.check;

import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.certify.CollectorOrder;
import dev.mallard.picsou.internal.certify.Collectors;
import dev.mallard.picsou.internal.certify.SignedAttestation;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.sim.plan.Misbehaviour;
import dev.mallard.testnet.sim.spec.Clause;
import dev.mallard.testnet.sim.world.ChainPair;
import dev.mallard.testnet.sim.world.SimReplica;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Checks that a replica forwards an attestation that contradicts the chain to the bundle's
 * collectors, the replicas that gather its attestations. Evidence of equivocation must then reach
 * every honest local peer ([CERT-5]). It applies only to chains that use collectors, in runs in
 * which no forwarded message can be lost.
 */
final class RelayCheck extends PairCheck {
  /**
   * The time allowed for relaying a false attestation or storing evidence. If either becomes due
   * less than this long before the run ends, it is not required.
   */
  private static final long GRACE_MILLIS = 2_000;

  private record Evidence(int node, int byzantine) {}

  private record ReceivedStatement(int node, int byzantine, long sequence) {}

  private final List<CollectorOrder> orders;
  private final boolean isLossless;
  private final Map<Integer, Long> attested = new HashMap<>();
  private final Set<ReceivedStatement> received = new HashSet<>();
  private final Set<Evidence> relayed = new HashSet<>();
  private final Set<Evidence> stored = new HashSet<>();

  /**
   * The false attestations that a node has received but not yet relayed, each with its arrival
   * time.
   */
  private final Map<ReceivedStatement, Long> unrelayed = new HashMap<>();

  /** The evidence that each node must store, with the time at which it became due. */
  private final Map<Evidence, Long> expectedEvidence = new HashMap<>();

  RelayCheck(ChainPair pair) {
    super(pair);
    this.orders = CollectorCheck.orders(plan);
    this.isLossless =
        plan.faults().isEmpty()
            && plan.isLosslessAndUnthrottled()
            && plan.byzantine().values().stream()
                .noneMatch(misbehaviours -> misbehaviours.contains(Misbehaviour.FLOODS));
  }

  private boolean isChecked(SimReplica replica) {
    return isLossless && plan.hasCollectors(replica.side()) && now() > connectedBy;
  }

  @Override
  public void onSend(SimReplica from, int to, PeerMessage message) {
    if (message instanceof PeerMessage.AttestationMessage(var signed)) {
      attested.merge(from.node(), signed.attestation().sequence(), Math::max);
    } else if (message instanceof PeerMessage.ConflictMessage(var signer, var statements)) {
      long sequence = statements.getFirst().attestation().sequence();
      nodesOf(from, signer)
          .forEach(byzantine ->
              unrelayed.remove(new ReceivedStatement(from.node(), byzantine, sequence)));
    }
  }

  private IntStream nodesOf(SimReplica local, BridgeAddress key) {
    return plan.nodesOf(local.side()).filter(node -> plan.replicaOf(node).key().equals(key));
  }

  @Override
  public void onArrival(int from, SimReplica to, PeerMessage message) {
    if (message instanceof PeerMessage.ConflictMessage(var signer, var statements)) {
      if (statements.size() == 2) {
        nodesOf(to, signer).forEach(byzantine -> relayed.add(new Evidence(to.node(), byzantine)));
      }
    } else if (message instanceof PeerMessage.AttestationMessage(var signed)
        && isLossless
        && to.isLocal(from)
        && !pair.replica(from).isHonest()
        && pair.isSigned(from, signed)) {
      onStatement(from, to, signed);
    }
  }

  /**
   * Records an attestation that {@code to} received from a Byzantine replica. If it contradicts the
   * chain and is for the highest bundle that {@code to} has attested, {@code to} is expected to
   * relay it. This requires an honest, connected peer among the first two replicas that gather the
   * bundle's attestations. A second attestation of that bundle by the same sender cancels the
   * expectation.
   */
  private void onStatement(int byzantine, SimReplica to, SignedAttestation signed) {
    Attestation attestation = signed.attestation();
    long sequence = attestation.sequence();
    ReceivedStatement statement = new ReceivedStatement(to.node(), byzantine, sequence);
    if (!received.add(statement)) {
      unrelayed.remove(statement);
    } else if (isChecked(to)
        && attested.getOrDefault(to.node(), 0L) == sequence
        && !attestation.equals(pair.bundles(to.side()).attestation(sequence))
        && orders.get(to.side()).of(sequence).stream()
            .limit(Collectors.FIRST_STAGE_SIZE)
            .map(pair::nodeOf)
            .anyMatch(peer -> peer != to.node() && pair.replica(peer).isHonest())) {
      unrelayed.put(statement, now());
    }
  }

  @Override
  public void onDurable(SimReplica replica, StoreWrite write) {
    if (write instanceof StoreWrite.Evidence evidence) {
      onEvidence(replica, pair.nodeOf(evidence.replica()));
    }
  }

  private void onEvidence(SimReplica replica, int byzantine) {
    Evidence own = new Evidence(replica.node(), byzantine);
    stored.add(own);
    boolean wasConnected = now() > connectedBy + GRACE_MILLIS;
    if (isChecked(replica) && wasConnected && !relayed.contains(own)) {
      plan.nodesOf(replica.side())
          .filter(peer -> pair.replica(peer).isHonest())
          .forEach(peer -> expectedEvidence.putIfAbsent(new Evidence(peer, byzantine), now()));
    }
  }

  @Override
  public void onEnd() {
    unrelayed.forEach((statement, since) ->
        check(
            Clause.CERT_5,
            since > now() - GRACE_MILLIS,
            () ->
                text(
                    "%s did not relay the false attestation by %s of bundle %s",
                    plan.nameOf(statement.node()),
                    plan.nameOf(statement.byzantine()),
                    statement.sequence())));
    expectedEvidence.forEach((evidence, since) ->
        check(
            Clause.CERT_5,
            stored.contains(evidence) || since > now() - GRACE_MILLIS,
            () ->
                plan.nameOf(evidence.node())
                    + " has no evidence against "
                    + plan.nameOf(evidence.byzantine())));
  }
}
