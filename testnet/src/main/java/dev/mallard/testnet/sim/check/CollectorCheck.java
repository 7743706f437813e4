package dev.mallard.testnet.sim.check;

import dev.mallard.picsou.internal.c3b.stream.Certificate;
import dev.mallard.picsou.internal.certify.CollectorOrder;
import dev.mallard.picsou.internal.certify.Collectors;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.picsou.internal.replica.BridgeReplica;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.testnet.sim.plan.Misbehaviour;
import dev.mallard.testnet.sim.plan.SimPlan;
import dev.mallard.testnet.sim.spec.Clause;
import dev.mallard.testnet.sim.world.ChainPair;
import dev.mallard.testnet.sim.world.SimReplica;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Checks certification through collectors, the replicas that gather a bundle's attestations and
 * share the resulting certificate ([CERT-4]). Only valid certificates may be stored. If all
 * connections stay up, a replica must send its attestation at once to the bundle's scheduled
 * sender. In a fault-free run, it may send it to at most two collectors until a timeout expires,
 * and collectors must share the certificates that they assemble. Applies to chains that use
 * collectors, in runs without validator set changes.
 */
final class CollectorCheck extends PairCheck {
  private record Key(int node, int incarnation, long sequence) {
    Key(SimReplica replica, long sequence) {
      this(replica.node(), replica.incarnation(), sequence);
    }
  }

  /** The time at which an attestation was first sent, and its recipients so far. */
  private record Sent(long atMillis, BitSet to) {}

  private final List<CollectorOrder> orders;
  private final boolean hasFixedValidators;

  /**
   * Whether the plan keeps all connections up. Only then can an attestation's first recipients be
   * checked, because a disconnected peer gets the attestation later, when it reconnects.
   */
  private final boolean isConnected;

  private final Map<Key, Sent> attestations = new HashMap<>();
  private final Map<Key, BitSet> shared = new HashMap<>();
  private final Set<Key> received = new HashSet<>();

  /**
   * The attestations that were first sent while handling the current simulator event. Their
   * recipients are checked when that event ends.
   */
  private final Set<Key> firstSentThisStep = new HashSet<>();

  /**
   * The nodes that have sent an attestation at least {@link Collectors#TIMEOUT_MILLIS_MIN} after
   * they first sent it. Their wait for a certificate may have timed out, so from then on they may
   * use any number of collectors.
   */
  private final BitSet widened = new BitSet();

  CollectorCheck(ChainPair pair) {
    super(pair);
    this.orders = orders(plan);
    this.hasFixedValidators = plan.hasFixedValidators();
    this.isConnected =
        plan.faults().isEmpty()
            && plan.byzantine().values().stream()
                .noneMatch(misbehaviours -> misbehaviours.contains(Misbehaviour.HANGS_UP));
  }

  /**
   * Returns, for each chain, the order in which the validators of its first epoch act as a bundle's
   * collectors, which gather its attestations.
   */
  static List<CollectorOrder> orders(SimPlan plan) {
    return plan.sides().stream()
        .map(side -> new CollectorOrder(side.table(), plan.c3b().quantum()))
        .toList();
  }

  private boolean isChecked(SimReplica replica) {
    return hasFixedValidators && plan.hasCollectors(replica.side());
  }

  @Override
  public void onSend(SimReplica from, int to, PeerMessage message) {
    if (!isChecked(from) || !from.isLocal(to)) {
      return;
    }
    if (message instanceof PeerMessage.AttestationMessage(var signed)) {
      onAttestation(from, to, new Key(from, signed.attestation().sequence()));
    } else if (message instanceof PeerMessage.CertificateMessage(var certified)) {
      shared
          .computeIfAbsent(new Key(from, certified.attestation().sequence()), any -> new BitSet())
          .set(to);
    }
  }

  private void onAttestation(SimReplica from, int to, Key key) {
    long now = now();
    if (!attestations.containsKey(key) && isConnected && now > connectedBy) {
      firstSentThisStep.add(key);
    }
    Sent sent = attestations.computeIfAbsent(key, any -> new Sent(now, new BitSet()));
    sent.to().set(to);
    if (now - sent.atMillis() >= Collectors.TIMEOUT_MILLIS_MIN) {
      widened.set(from.node());
    }
    if (plan.isFaultless() && sent.atMillis() > connectedBy && !widened.get(from.node())) {
      int collectors = sent.to().cardinality();
      check(
          Clause.CERT_4,
          collectors <= Collectors.FIRST_STAGE_SIZE,
          () ->
              text(
                  "%s sends its attestation of bundle %s to %s collectors before any timeout",
                  from.name(), key.sequence(), collectors));
    }
  }

  @Override
  public void onStep(SimReplica replica, BridgeReplica running) {
    firstSentThisStep.removeIf(key -> {
      if (key.node() == replica.node()) {
        checkFirstRecipients(replica, key);
      }
      return key.node() == replica.node();
    });
  }

  private void checkFirstRecipients(SimReplica from, Key key) {
    int sender =
        plan.nodeOf(from.side(), pair.schedule(from.side()).firstPair(key.sequence()).sender());
    BitSet reached = Objects.requireNonNull(attestations.get(key)).to();
    if (peers(from).anyMatch(peer -> peer == sender)) {
      check(
          Clause.CERT_4,
          reached.get(sender),
          () ->
              from.name()
                  + " did not send its attestation of bundle "
                  + key.sequence()
                  + " to "
                  + plan.nameOf(sender));
    }
  }

  @Override
  public void onArrival(int from, SimReplica to, PeerMessage message) {
    if (plan.isFaultless() && message instanceof PeerMessage.CertificateMessage(var certified)) {
      received.add(new Key(to, certified.attestation().sequence()));
    }
  }

  @Override
  public void onDurable(SimReplica replica, StoreWrite write) {
    if (write instanceof StoreWrite.OutboundCertified certified && isChecked(replica)) {
      onStored(replica, certified.certificate());
    }
  }

  private void onStored(SimReplica replica, Certificate certificate) {
    long sequence = certificate.attestation().sequence();
    check(
        Clause.CERT_2,
        pair.verifier(1 - replica.side()).isValid(certificate),
        () ->
            replica.name() + " stores a certificate of bundle " + sequence + " that does not hold");
    Key key = new Key(replica, sequence);
    boolean isCollected =
        plan.isFaultless()
            && pair.bundles(replica.side()).finalizedAt(sequence) > connectedBy
            && !received.contains(key)
            && orders.get(replica.side()).of(sequence).contains(plan.replicaOf(replica.node()));
    if (isCollected) {
      BitSet reached = shared.getOrDefault(key, new BitSet());
      check(
          Clause.CERT_4,
          peers(replica).allMatch(reached::get),
          () ->
              text(
                  "%s collects bundle %s and does not share the certificate",
                  replica.name(), sequence));
    }
  }

  private IntStream peers(SimReplica replica) {
    return plan.nodesOf(replica.side()).filter(peer -> peer != replica.node());
  }
}
