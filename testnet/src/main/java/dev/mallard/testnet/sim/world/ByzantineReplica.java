package dev.mallard.testnet.sim.world;

import dev.mallard.chain.Delivery;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.Submission;
import dev.mallard.picsou.internal.c3b.ack.PhiList;
import dev.mallard.picsou.internal.c3b.receive.ServeBudget;
import dev.mallard.picsou.internal.net.PeerTransport;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.sim.forward.ForwardingSubmitter;
import dev.mallard.testnet.sim.forward.ForwardingTransport;
import dev.mallard.testnet.sim.forward.StubSubmitter;
import dev.mallard.testnet.sim.plan.Misbehaviour;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The faulty behaviour of a Byzantine replica. The replica runs the normal node code, and this
 * class applies its {@link Misbehaviour}s to outgoing messages and deliveries. It can sign with its
 * own key and those of colluding or former validators, but not with an active honest validator's
 * key.
 */
final class ByzantineReplica {
  private static final int BUFFERED_MESSAGES_MAX = 64;
  private static final int FLOOD_MESSAGES = 8;
  private static final int FLOOD_ATTESTATIONS = 256;
  private static final int ATTESTING_ONE_IN = 64;
  private static final int BURST_NODES_MAX = 16;
  private static final int BURST_ONE_IN = 8;
  private static final int BURST_QUEUE_LENGTHS = 4;
  private static final int BURSTS_PER_START = 1;
  private static final int FLOOD_FETCHES = 3 * ServeBudget.BURST_REQUESTS;
  private static final long MISBEHAVE_INTERVAL_MILLIS = 300;
  private static final long SLEEP_MILLIS = 4_000;
  private static final int HANG_UP_MILLIS_MAX = 3_000;

  /** A message that is held back to be sent out of order. */
  private record DelayedMessage(int to, PeerMessage message) {}

  private final ChainPair pair;
  private final SimReplica self;
  private final Set<Misbehaviour> misbehaviours;
  private final Random random;
  private final Forgery forgery;
  private final List<PeerMessage> received = new ArrayList<>();
  private final List<DelayedMessage> delayed = new ArrayList<>();
  private int burstsLeft;
  private int receivedNext;

  ByzantineReplica(ChainPair pair, SimReplica self, Set<Misbehaviour> misbehaviours) {
    this.pair = pair;
    this.self = self;
    this.misbehaviours = misbehaviours;
    this.random = new Random(pair.plan().seed() * 31 + self.node());
    this.forgery = new Forgery(pair, self, random);
  }

  private boolean has(Misbehaviour misbehaviour) {
    return misbehaviours.contains(misbehaviour);
  }

  private boolean isAsleep() {
    return has(Misbehaviour.SLEEPS) && pair.time().now() / SLEEP_MILLIS % 2 == 0;
  }

  // --- tampering with the state machines' messages ---

  PeerTransport transport(PeerTransport honest) {
    return new ForwardingTransport(
        honest,
        (to, message) -> {
          @Nullable PeerMessage outgoing = isAsleep() ? null : tamper(pair.nodeOf(to), message);
          pair.trace().onTampered(self.node(), pair.nodeOf(to), message, outgoing);
          return outgoing == null
              || tryDelay(pair.nodeOf(to), outgoing)
              || honest.send(to, outgoing);
        });
  }

  private boolean tryDelay(int to, PeerMessage message) {
    boolean isDelayed =
        has(Misbehaviour.REORDERS)
            && delayed.size() < BUFFERED_MESSAGES_MAX
            && random.nextBoolean();
    if (isDelayed) {
      delayed.add(new DelayedMessage(to, message));
    }
    return isDelayed;
  }

  private @Nullable PeerMessage tamper(int to, PeerMessage message) {
    PeerMessage outgoing =
        has(Misbehaviour.MUTATES) && random.nextInt(4) == 0 ? forgery.mutated(message) : message;
    return switch (outgoing) {
      case PeerMessage.AckMessage ack -> ack(ack);
      case PeerMessage.BundleMessage bundle -> bundle(to, bundle);
      case PeerMessage.AttestationMessage attestation -> attestation(to, attestation);
      case PeerMessage.CertificateMessage made when pair.plan().hasCollectors(self.side()) ->
          certificate(to, made);
      case PeerMessage.ConflictMessage conflict ->
          has(Misbehaviour.NO_ATTESTATIONS) ? null : conflict;
      case PeerMessage.QuackMessage quack -> quack(to, quack);
      case PeerMessage.AnnounceMessage announce
          when misbehaviours.containsAll(Misbehaviour.SILENCE) ->
          null;
      case PeerMessage.AnnounceMessage announce ->
          has(Misbehaviour.FALSE_ANNOUNCEMENTS) ? announcement(announce.stream()) : announce;
      default -> outgoing;
    };
  }

  private @Nullable PeerMessage ack(PeerMessage.AckMessage ack) {
    long p = ack.ack().cumulative();
    int bits = Math.min(Long.SIZE, pair.plan().c3b().phiBits());
    if (has(Misbehaviour.NO_ACKS)) {
      return null;
    }
    if (has(Misbehaviour.ACKS_HIGH)) {
      long higher = random.nextInt(10) == 0 ? Long.MAX_VALUE : p + random.nextInt(100);
      return forgery.ack(ack.ack().stream(), higher, PhiList.EMPTY);
    }
    if (has(Misbehaviour.ACKS_LOW)) {
      return forgery.ack(ack.ack().stream(), 0, PhiList.of(new long[1], bits));
    }
    if (has(Misbehaviour.ACKS_RANDOM)) {
      long any = random.nextInt((int) Math.min(p + 10, 1 << 20) + 1);
      return forgery.ack(ack.ack().stream(), any, PhiList.of(new long[] {random.nextLong()}, bits));
    }
    return has(Misbehaviour.PHI_LIES)
        ? new PeerMessage.AckMessage(
            ack.ack(), PhiList.of(new long[] {random.nextLong()}, bits), ack.crossing())
        : ack;
  }

  /**
   * Applies this replica's misbehaviours to a quack that it has assembled from acks and shares with
   * a local peer ([QUACK-3]). Returns the original or a falsified message, or null to withhold it.
   */
  private @Nullable PeerMessage quack(int to, PeerMessage.QuackMessage message) {
    if (has(Misbehaviour.NO_ACKS) || (has(Misbehaviour.SINGLE_BROADCAST) && to % 3 != 0)) {
      return null;
    }
    return has(Misbehaviour.ACKS_HIGH) || has(Misbehaviour.FALSE_ANNOUNCEMENTS)
        ? Forgery.raised(message, 1 + random.nextInt(20))
        : message;
  }

  private @Nullable PeerMessage bundle(int to, PeerMessage.BundleMessage message) {
    if (pair.plan().sideOf(to) != self.side()) {
      return has(Misbehaviour.SILENT_SENDER) ? null : withAnnouncement(message);
    }
    if (has(Misbehaviour.NO_BROADCAST)) {
      return null;
    }
    boolean isChosen = to % 3 == pair.time().now() % 3;
    return has(Misbehaviour.SINGLE_BROADCAST) && !isChosen ? null : message;
  }

  private PeerMessage withAnnouncement(PeerMessage.BundleMessage message) {
    return has(Misbehaviour.FALSE_ANNOUNCEMENTS)
        ? new PeerMessage.BundleMessage(message.bundle(), random.nextLong(1 << 20), 1 << 20)
        : message;
  }

  private @Nullable PeerMessage attestation(int to, PeerMessage.AttestationMessage message) {
    if (has(Misbehaviour.NO_ATTESTATIONS)) {
      return null;
    }
    return has(Misbehaviour.EQUIVOCATES) && (to + random.nextInt(2)) % 2 == 0
        ? forgery.conflictingAttestation(message.signed().attestation())
        : message;
  }

  /**
   * Applies this replica's misbehaviours to a certificate that it has assembled from attestations
   * and shares with a local peer ([CERT-4]). Returns the original or a falsified message, or null
   * to withhold it.
   */
  private @Nullable PeerMessage certificate(int to, PeerMessage.CertificateMessage message) {
    if (has(Misbehaviour.NO_ATTESTATIONS) || (has(Misbehaviour.SINGLE_BROADCAST) && to % 3 != 0)) {
      return null;
    }
    return has(Misbehaviour.SHORT_CERTIFICATES)
        ? Forgery.withoutASigner(message.certificate())
        : message;
  }

  private PeerMessage announcement(StreamId stream) {
    return switch (random.nextInt(3)) {
      case 0 -> new PeerMessage.AnnounceMessage(stream, Long.MAX_VALUE, Long.MAX_VALUE);
      case 1 -> new PeerMessage.AnnounceMessage(stream, random.nextInt(500), random.nextInt(500));
      default -> new PeerMessage.AnnounceMessage(stream, 0, 0);
    };
  }

  // --- unsolicited messages ---

  void onReceived(PeerMessage message) {
    if (received.size() < BUFFERED_MESSAGES_MAX) {
      received.add(message);
    } else {
      received.set(receivedNext++ % BUFFERED_MESSAGES_MAX, message);
    }
  }

  void start(int incarnation) {
    delayed.clear();
    burstsLeft = BURSTS_PER_START;
    scheduleMisbehaviour(incarnation);
  }

  private void scheduleMisbehaviour(int incarnation) {
    pair.time()
        .after(
            MISBEHAVE_INTERVAL_MILLIS,
            () -> {
              if (self.isUp() && self.incarnation() == incarnation) {
                if (!isAsleep()) {
                  misbehave();
                }
                scheduleMisbehaviour(incarnation);
              }
            });
  }

  private void misbehave() {
    Collections.shuffle(delayed, random);
    delayed.forEach(pending -> self.send(pending.to(), pending.message()));
    delayed.clear();
    if (received.isEmpty()) {
      return;
    }
    if (has(Misbehaviour.REPLAYS)) {
      sendUnsolicited(randomNode(), received.get(random.nextInt(received.size())));
    }
    if (has(Misbehaviour.FLOODS)) {
      flood();
    }
    if (has(Misbehaviour.FALSE_ANNOUNCEMENTS)) {
      sendUnsolicited(randomRemoteNode(), announcement(self.values().outgoing()));
    }
    if (has(Misbehaviour.MEDDLES)) {
      sendAboutThirdChain(randomRemoteNode());
    }
    if (has(Misbehaviour.FETCH_FLOOD)) {
      fetchFlood();
    }
    if (has(Misbehaviour.HANGS_UP)) {
      hangUp(randomNode());
    }
    if (has(Misbehaviour.FORGED_BUNDLES)) {
      forgery.corruptedCopy(received).ifPresent(copy -> sendUnsolicited(randomNode(), copy));
    }
    if (has(Misbehaviour.SHORT_CERTIFICATES)) {
      forgery.shortCertificate().ifPresent(copy -> sendUnsolicited(randomRemoteNode(), copy));
    }
    if (has(Misbehaviour.OTHER_EPOCH)) {
      forgery.ofAnotherEpoch().ifPresent(copy -> sendUnsolicited(randomRemoteNode(), copy));
      impersonateExitedValidators();
    }
  }

  /**
   * Impersonates each validator that has left this replica's chain and stopped its node. In the
   * name of each, it sends the same false announcement and ack to one random remote peer.
   */
  private void impersonateExitedValidators() {
    List<SimReplica> exitedValidators = pair.exitedValidators(self.side());
    if (exitedValidators.isEmpty()) {
      return;
    }
    int victim = randomRemoteNode();
    long high = 1L + random.nextInt(500);
    PeerMessage announcement =
        new PeerMessage.AnnounceMessage(self.values().outgoing(), high, high);
    for (SimReplica exited : exitedValidators) {
      Forgery exitedForgery = new Forgery(pair, exited, random);
      pair.impersonate(exited, victim, announcement);
      pair.impersonate(
          exited, victim, exitedForgery.ack(self.values().incoming(), high, PhiList.EMPTY));
    }
  }

  /**
   * Sends a random peer several copies of a received message. Occasionally it also sends many
   * attestations for future bundles, or a burst of announcements that overflows a peer's event loop
   * queue. There are at most {@code BURSTS_PER_START} such bursts after each start of the node.
   */
  private void flood() {
    repeat(FLOOD_MESSAGES, randomNode(), received.get(random.nextInt(received.size())));
    if (random.nextInt(ATTESTING_ONE_IN) == 0) {
      int peer = randomNodeOf(self.side());
      for (int i = 0; i < FLOOD_ATTESTATIONS; i++) {
        sendUnsolicited(peer, forgery.attestationFarAhead());
      }
    }
    if (burstsLeft > 0
        && random.nextInt(BURST_ONE_IN) == 0
        && pair.plan().nodes() <= BURST_NODES_MAX) {
      burstsLeft--;
      repeat(
          BURST_QUEUE_LENGTHS * pair.world().plan.queueMax(),
          randomRemoteNode(),
          new PeerMessage.AnnounceMessage(self.values().outgoing(), 0, 0));
    }
  }

  private void repeat(int times, int to, PeerMessage message) {
    for (int i = 0; i < times; i++) {
      sendUnsolicited(to, message);
    }
  }

  private void sendUnsolicited(int to, PeerMessage message) {
    pair.trace().onUnsolicited(message);
    self.send(to, message);
  }

  /**
   * Disconnects from a peer for a random time. If that is long enough, the peer considers this
   * replica down and replaces it in the schedule, while the other peers do not ([DLV-5]).
   */
  private void hangUp(int peer) {
    if (peer != self.node()) {
      pair.hangUp(self.node(), peer, random.nextInt(HANG_UP_MILLIS_MAX));
    }
  }

  /**
   * Sends one local peer more fetch requests than its rate limit allows. Some may also ask for more
   * bundles than one request is allowed to.
   */
  private void fetchFlood() {
    int victim = randomNodeOf(self.side());
    int batch = self.values().c3b().fetchBatchBundles();
    for (int i = 0; i < FLOOD_FETCHES; i++) {
      long from = 1L + random.nextInt(50);
      int count = random.nextInt(8) == 0 ? 1 + random.nextInt(100) : batch;
      sendUnsolicited(victim, new PeerMessage.FetchMessage(self.values().incoming(), from, count));
    }
  }

  /**
   * Sends a remote peer a false announcement or ack about a stream between that peer's chain and a
   * third chain.
   */
  private void sendAboutThirdChain(int peer) {
    SimNode victim = pair.replica(peer).process();
    if (random.nextBoolean()) {
      sendUnsolicited(peer, announcement(victim.otherThan(self.values().outgoing())));
    } else {
      sendUnsolicited(
          peer, forgery.ack(victim.otherThan(self.values().incoming()), 1 << 20, PhiList.EMPTY));
    }
  }

  private int randomNode() {
    return random.nextBoolean() ? randomNodeOf(self.side()) : randomRemoteNode();
  }

  private int randomRemoteNode() {
    return randomNodeOf(1 - self.side());
  }

  private int randomNodeOf(int side) {
    return pair.plan().nodeOf(side, random.nextInt(pair.plan().table(side).size()));
  }

  // --- deliveries ---

  DeliverySubmitter submitter(DeliverySubmitter honest) {
    if (has(Misbehaviour.SILENT_SUBMITTER)) {
      Submission withheld = new Submission.CannotPay("a Byzantine replica withholds the delivery");
      return new StubSubmitter(withheld, /* hasEmptyBlocks= */ true);
    }
    if (has(Misbehaviour.RUDE_SUBMITTER)) {
      return falsifying(honest, forgery::wronglyCertified);
    }
    return has(Misbehaviour.OTHER_EPOCH) ? falsifying(honest, forgery::ofAnotherEpoch) : honest;
  }

  /**
   * Returns a submitter that submits a falsified delivery first. If that produces no transaction,
   * it then submits the genuine delivery twice.
   */
  private static DeliverySubmitter falsifying(
      DeliverySubmitter chain, UnaryOperator<Delivery> falsify) {
    return new ForwardingSubmitter(
        chain,
        delivery -> {
          Submission wrong = chain.submit(falsify.apply(delivery));
          if (wrong instanceof Submission.Sent) {
            return wrong; // A further submission would replace the falsified transaction.
          }
          Submission first = chain.submit(delivery);
          Submission _ = chain.submit(delivery);
          return first;
        });
  }
}
