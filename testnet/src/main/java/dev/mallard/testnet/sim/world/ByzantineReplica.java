package dev.mallard.testnet.sim.world;

import dev.mallard.c3b.ack.PhiList;
import dev.mallard.c3b.receive.ServeBudget;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.Submission;
import dev.mallard.net.PeerTransport;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.sim.forward.ForwardingSubmitter;
import dev.mallard.testnet.sim.forward.ForwardingTransport;
import dev.mallard.testnet.sim.forward.StubSubmitter;
import dev.mallard.testnet.sim.plan.Misbehaviour;
import dev.mallard.wire.PeerMessage;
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
  private static final int REMEMBERED_MAX = 64;
  private static final int FLOOD_MESSAGES = 8;
  private static final int FLOOD_ATTESTATIONS = 256;
  private static final int ATTESTING_ONE_IN = 64;
  private static final int TORRENT_NODES_MAX = 16;
  private static final int TORRENT_ONE_IN = 8;
  private static final int TORRENT_QUEUES = 4;
  private static final int TORRENTS_A_LIFE = 1;
  private static final int FLOOD_FETCHES = 3 * ServeBudget.BURST_REQUESTS;
  private static final long MISCHIEF_MILLIS = 300;
  private static final long SLEEP_MILLIS = 4_000;
  private static final int HANG_UP_MILLIS_MAX = 3_000;

  /** A message that is held back to be sent out of order. */
  private record Late(int to, PeerMessage message) {}

  private final Pair pair;
  private final SimReplica self;
  private final Set<Misbehaviour> acts;
  private final Random random;
  private final Forgery forgery;
  private final List<PeerMessage> heard = new ArrayList<>();
  private final List<Late> keptBack = new ArrayList<>();
  private int torrents;
  private int heardNext;

  ByzantineReplica(Pair pair, SimReplica self, Set<Misbehaviour> acts) {
    this.pair = pair;
    this.self = self;
    this.acts = acts;
    this.random = new Random(pair.plan().seed() * 31 + self.node());
    this.forgery = new Forgery(pair, self, random);
  }

  private boolean does(Misbehaviour act) {
    return acts.contains(act);
  }

  private boolean isAsleep() {
    return does(Misbehaviour.SLEEPS) && pair.time().now() / SLEEP_MILLIS % 2 == 0;
  }

  // --- tampering with the state machines' messages ---

  PeerTransport transport(PeerTransport honest) {
    return new ForwardingTransport(
        honest,
        (to, message) -> {
          @Nullable PeerMessage said = isAsleep() ? null : instead(pair.nodeOf(to), message);
          pair.trace().onSaid(self.node(), pair.nodeOf(to), message, said);
          return said == null || isKeptBack(pair.nodeOf(to), said) || honest.send(to, said);
        });
  }

  private boolean isKeptBack(int to, PeerMessage message) {
    boolean isKept =
        does(Misbehaviour.REORDERS) && keptBack.size() < REMEMBERED_MAX && random.nextBoolean();
    if (isKept) {
      keptBack.add(new Late(to, message));
    }
    return isKept;
  }

  private @Nullable PeerMessage instead(int to, PeerMessage message) {
    PeerMessage said =
        does(Misbehaviour.MUTATES) && random.nextInt(4) == 0 ? forgery.mutated(message) : message;
    return switch (said) {
      case PeerMessage.AckMessage ack -> ack(ack);
      case PeerMessage.BundleMessage bundle -> bundle(to, bundle);
      case PeerMessage.AttestationMessage attestation -> attestation(to, attestation);
      case PeerMessage.CertificateMessage made when pair.plan().hasCollectors(self.side()) ->
          certificate(to, made);
      case PeerMessage.ConflictMessage conflict ->
          does(Misbehaviour.NO_ATTESTATIONS) ? null : conflict;
      case PeerMessage.QuackMessage quack -> quack(to, quack);
      case PeerMessage.AnnounceMessage announce when acts.containsAll(Misbehaviour.SILENCE) -> null;
      case PeerMessage.AnnounceMessage announce ->
          does(Misbehaviour.FALSE_ANNOUNCEMENTS) ? announcement(announce.stream()) : announce;
      default -> said;
    };
  }

  private @Nullable PeerMessage ack(PeerMessage.AckMessage ack) {
    long p = ack.ack().cumulative();
    int bits = Math.min(Long.SIZE, pair.plan().c3b().phiBits());
    if (does(Misbehaviour.NO_ACKS)) {
      return null;
    }
    if (does(Misbehaviour.ACKS_HIGH)) {
      long higher = random.nextInt(10) == 0 ? Long.MAX_VALUE : p + random.nextInt(100);
      return forgery.ack(ack.ack().stream(), higher, PhiList.EMPTY);
    }
    if (does(Misbehaviour.ACKS_LOW)) {
      return forgery.ack(ack.ack().stream(), 0, PhiList.of(new long[1], bits));
    }
    if (does(Misbehaviour.ACKS_RANDOM)) {
      long any = random.nextInt((int) Math.min(p + 10, 1 << 20) + 1);
      return forgery.ack(ack.ack().stream(), any, PhiList.of(new long[] {random.nextLong()}, bits));
    }
    return does(Misbehaviour.PHI_LIES)
        ? new PeerMessage.AckMessage(
            ack.ack(), PhiList.of(new long[] {random.nextLong()}, bits), ack.crossing())
        : ack;
  }

  /**
   * Returns the quack that this replica shares as a collector ([QUACK-3]), or null if it withholds
   * the quack.
   */
  private @Nullable PeerMessage quack(int to, PeerMessage.QuackMessage message) {
    if (does(Misbehaviour.NO_ACKS) || (does(Misbehaviour.SINGLE_BROADCAST) && to % 3 != 0)) {
      return null;
    }
    return does(Misbehaviour.ACKS_HIGH) || does(Misbehaviour.FALSE_ANNOUNCEMENTS)
        ? Forgery.raised(message, 1 + random.nextInt(20))
        : message;
  }

  private @Nullable PeerMessage bundle(int to, PeerMessage.BundleMessage message) {
    if (pair.plan().sideOf(to) != self.side()) {
      return does(Misbehaviour.SILENT_SENDER) ? null : withAnnouncement(message);
    }
    if (does(Misbehaviour.NO_BROADCAST)) {
      return null;
    }
    boolean isChosen = to % 3 == pair.time().now() % 3;
    return does(Misbehaviour.SINGLE_BROADCAST) && !isChosen ? null : message;
  }

  private PeerMessage withAnnouncement(PeerMessage.BundleMessage message) {
    return does(Misbehaviour.FALSE_ANNOUNCEMENTS)
        ? new PeerMessage.BundleMessage(message.bundle(), random.nextLong(1 << 20), 1 << 20)
        : message;
  }

  private @Nullable PeerMessage attestation(int to, PeerMessage.AttestationMessage message) {
    if (does(Misbehaviour.NO_ATTESTATIONS)) {
      return null;
    }
    return does(Misbehaviour.EQUIVOCATES) && (to + random.nextInt(2)) % 2 == 0
        ? forgery.otherAttestation(message.signed().attestation())
        : message;
  }

  /**
   * Returns the certificate that this replica shares as a collector ([CERT-4]), or null if it
   * withholds the certificate.
   */
  private @Nullable PeerMessage certificate(int to, PeerMessage.CertificateMessage message) {
    if (does(Misbehaviour.NO_ATTESTATIONS)
        || (does(Misbehaviour.SINGLE_BROADCAST) && to % 3 != 0)) {
      return null;
    }
    return does(Misbehaviour.SHORT_CERTIFICATES)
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

  void onHeard(PeerMessage message) {
    if (heard.size() < REMEMBERED_MAX) {
      heard.add(message);
    } else {
      heard.set(heardNext++ % REMEMBERED_MAX, message);
    }
  }

  void start(int life) {
    keptBack.clear();
    torrents = TORRENTS_A_LIFE;
    again(life);
  }

  private void again(int life) {
    pair.time()
        .after(
            MISCHIEF_MILLIS,
            () -> {
              if (self.isUp() && self.life() == life) {
                if (!isAsleep()) {
                  mischief();
                }
                again(life);
              }
            });
  }

  private void mischief() {
    Collections.shuffle(keptBack, random);
    keptBack.forEach(late -> self.send(late.to(), late.message()));
    keptBack.clear();
    if (heard.isEmpty()) {
      return;
    }
    if (does(Misbehaviour.REPLAYS)) {
      say(anybody(), heard.get(random.nextInt(heard.size())));
    }
    if (does(Misbehaviour.FLOODS)) {
      flood();
    }
    if (does(Misbehaviour.FALSE_ANNOUNCEMENTS)) {
      say(remote(), announcement(self.values().outgoing()));
    }
    if (does(Misbehaviour.MEDDLES)) {
      meddle(remote());
    }
    if (does(Misbehaviour.FETCH_FLOOD)) {
      fetchFlood();
    }
    if (does(Misbehaviour.HANGS_UP)) {
      hangUp(anybody());
    }
    if (does(Misbehaviour.FORGED_BUNDLES)) {
      forgery.falseCopy(heard).ifPresent(copy -> say(anybody(), copy));
    }
    if (does(Misbehaviour.SHORT_CERTIFICATES)) {
      forgery.shortCertificate().ifPresent(copy -> say(remote(), copy));
    }
    if (does(Misbehaviour.OTHER_EPOCH)) {
      forgery.ofAnotherEpoch().ifPresent(copy -> say(remote(), copy));
      speakForLeavers();
    }
  }

  /**
   * Uses the keys of this side's exited validators to send the same false announcement and ack to
   * one remote peer from each of them.
   */
  private void speakForLeavers() {
    List<SimReplica> leavers = pair.leavers(self.side());
    if (leavers.isEmpty()) {
      return;
    }
    int victim = remote();
    long high = 1L + random.nextInt(500);
    PeerMessage announcement =
        new PeerMessage.AnnounceMessage(self.values().outgoing(), high, high);
    for (SimReplica leaver : leavers) {
      Forgery theirs = new Forgery(pair, leaver, random);
      pair.speakAs(leaver, victim, announcement);
      pair.speakAs(leaver, victim, theirs.ack(self.values().incoming(), high, PhiList.EMPTY));
    }
  }

  /**
   * Sends several copies of a received message. Occasionally it also sends many attestations for
   * future bundles, and at most {@code TORRENTS_A_LIFE} times per process start more announcements
   * than a loop can queue.
   */
  private void flood() {
    repeat(FLOOD_MESSAGES, anybody(), heard.get(random.nextInt(heard.size())));
    if (random.nextInt(ATTESTING_ONE_IN) == 0) {
      int peer = anyNodeOf(self.side());
      for (int i = 0; i < FLOOD_ATTESTATIONS; i++) {
        say(peer, forgery.attestationFarAhead());
      }
    }
    if (torrents > 0
        && random.nextInt(TORRENT_ONE_IN) == 0
        && pair.plan().nodes() <= TORRENT_NODES_MAX) {
      torrents--;
      repeat(
          TORRENT_QUEUES * pair.world().plan.queueMax(),
          remote(),
          new PeerMessage.AnnounceMessage(self.values().outgoing(), 0, 0));
    }
  }

  private void repeat(int times, int to, PeerMessage message) {
    for (int i = 0; i < times; i++) {
      say(to, message);
    }
  }

  private void say(int to, PeerMessage message) {
    pair.trace().onMischief(message);
    self.send(to, message);
  }

  /**
   * Disconnects from a peer, sometimes for long enough that this peer alone suspects the replica to
   * be down ([DLV-5]).
   */
  private void hangUp(int peer) {
    if (peer != self.node()) {
      pair.hangUp(self.node(), peer, random.nextInt(HANG_UP_MILLIS_MAX));
    }
  }

  /**
   * Sends one local peer more fetches than its serving budget allows. Some fetches may also exceed
   * the batch size.
   */
  private void fetchFlood() {
    int victim = anyNodeOf(self.side());
    int batch = self.values().c3b().fetchBatchBundles();
    for (int i = 0; i < FLOOD_FETCHES; i++) {
      long from = 1L + random.nextInt(50);
      int count = random.nextInt(8) == 0 ? 1 + random.nextInt(100) : batch;
      say(victim, new PeerMessage.FetchMessage(self.values().incoming(), from, count));
    }
  }

  /**
   * Sends a remote peer a false announcement or ack about that peer's stream with a third chain.
   */
  private void meddle(int peer) {
    SimNode victim = pair.replica(peer).process();
    if (random.nextBoolean()) {
      say(peer, announcement(victim.otherThan(self.values().outgoing())));
    } else {
      say(peer, forgery.ack(victim.otherThan(self.values().incoming()), 1 << 20, PhiList.EMPTY));
    }
  }

  private int anybody() {
    return random.nextBoolean() ? anyNodeOf(self.side()) : remote();
  }

  private int remote() {
    return anyNodeOf(1 - self.side());
  }

  private int anyNodeOf(int side) {
    return pair.plan().nodeOf(side, random.nextInt(pair.plan().table(side).size()));
  }

  // --- deliveries ---

  DeliverySubmitter submitter(DeliverySubmitter honest) {
    if (does(Misbehaviour.SILENT_SUBMITTER)) {
      Submission withheld = new Submission.CannotPay("a Byzantine replica withholds the delivery");
      return new StubSubmitter(withheld, /* hasEmptyBlocks= */ true);
    }
    if (does(Misbehaviour.RUDE_SUBMITTER)) {
      return rude(honest, forgery::wronglyCertified);
    }
    return does(Misbehaviour.OTHER_EPOCH) ? rude(honest, forgery::ofAnotherEpoch) : honest;
  }

  /**
   * Returns a submitter that submits a falsified delivery first. Unless that transaction is sent,
   * it then submits the genuine delivery twice.
   */
  private static DeliverySubmitter rude(DeliverySubmitter chain, UnaryOperator<Delivery> falsely) {
    return new ForwardingSubmitter(
        chain,
        delivery -> {
          Submission wrong = chain.submit(falsely.apply(delivery));
          if (wrong instanceof Submission.Sent) {
            return wrong; // A further submission would replace the falsified transaction.
          }
          Submission first = chain.submit(delivery);
          Submission _ = chain.submit(delivery);
          return first;
        });
  }
}
