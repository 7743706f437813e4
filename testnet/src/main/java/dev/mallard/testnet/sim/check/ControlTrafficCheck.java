package dev.mallard.testnet.sim.check;

import dev.mallard.picsou.internal.c3b.ack.LastCrossing;
import dev.mallard.picsou.internal.c3b.ack.PhiList;
import dev.mallard.picsou.internal.c3b.ack.SignedAck;
import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.picsou.internal.c3b.stream.Certificate;
import dev.mallard.picsou.internal.c3b.stream.EncodedEntries;
import dev.mallard.picsou.internal.c3b.stream.OfferedBundle;
import dev.mallard.picsou.internal.c3b.stream.Signature;
import dev.mallard.picsou.internal.certify.SignedAttestation;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.picsou.internal.replica.BridgeReplica;
import dev.mallard.picsou.internal.wire.MessageSize;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.sim.spec.Clause;
import dev.mallard.testnet.sim.world.ChainPair;
import dev.mallard.testnet.sim.world.FinalizedBundles;
import dev.mallard.testnet.sim.world.SimReplica;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import org.apache.tuweni.bytes.Bytes;

/**
 * Checks that control traffic does not grow with time ([G-5]), measured in bytes of the node's own
 * encoding. In every run, each message of a type listed in {@link ControlSizes} must fit that
 * type's maximum size. In a fault-free run, the bytes of acks, announcements, attestations and
 * certificates that one node sends to another are limited too: to that size times a maximum number
 * of messages, such as the one from {@link AckRateBound} or {@link SourceRateBound}.
 */
final class ControlTrafficCheck extends PairCheck {
  /**
   * The traffic from one node to another: the bytes sent per message type, and the counts of
   * messages that entitle the recipient to respond.
   */
  private static final class Link {
    long acks;
    long announcements;
    long attestations;
    long certificates;
    long requests;
    long laggingAcks;
    long repeated;
    final BitSet attested = new BitSet();
  }

  private final int nodes;

  private final ControlSizes[] sizes = new ControlSizes[2];
  private final Link[] links;
  private final AckRateBound[] ackBounds;
  private final SourceRateBound[] sourceBounds;

  ControlTrafficCheck(ChainPair pair) {
    super(pair);
    this.nodes = plan.nodes();
    this.links = new Link[nodes * nodes];
    Arrays.setAll(links, _ -> new Link());
    this.ackBounds = new AckRateBound[nodes];
    this.sourceBounds = new SourceRateBound[nodes];
    for (int side = 0; side < 2; side++) {
      int signers = plan.table(side).size();
      sizes[side] = ControlSizes.of(pair.bundles(side).stream(), plan.c3b().phiBits(), signers);
    }
    for (int node = 0; node < nodes; node++) {
      int sources = plan.table(1 - plan.sideOf(node)).size();
      ackBounds[node] = new AckRateBound(plan.c3b(), sources);
      sourceBounds[node] = new SourceRateBound(plan.c3b(), connectedBy);
    }
  }

  private Link link(int from, int to) {
    return links[from * nodes + to];
  }

  @Override
  public void onSend(SimReplica from, int to, PeerMessage message) {
    switch (message) {
      case PeerMessage.AckMessage ack ->
          link(from.node(), to).acks += checkSize(from, ack, sizes[1 - from.side()].ack(), 0);
      case PeerMessage.AnnounceMessage announce ->
          link(from.node(), to).announcements +=
              checkSize(from, announce, sizes[from.side()].announcement(), 0);
      case PeerMessage.AttestationMessage attestation ->
          link(from.node(), to).attestations +=
              checkSize(from, attestation, sizes[from.side()].attestation(), 0);
      case PeerMessage.CertificateMessage certificate ->
          link(from.node(), to).certificates +=
              checkSize(from, certificate, sizes[from.side()].certificate(), 0);
      case PeerMessage.BundleMessage bundle -> {
        int source = from.isLocal(to) ? 1 - from.side() : from.side();
        checkSize(from, bundle, sizes[source].envelope(), bundle.bundle().body().sizeBytes());
      }
      default -> {}
    }
  }

  /**
   * Checks that a message's encoded size, minus {@code payloadBytes}, is at most {@code bytesMax},
   * and returns that reduced size.
   */
  private int checkSize(SimReplica from, PeerMessage message, int bytesMax, int payloadBytes) {
    int bytes = MessageSize.bytes(message) - payloadBytes;
    check(
        Clause.G_5,
        bytes <= bytesMax,
        () -> from.name() + " sends " + bytes + " bytes, limit " + bytesMax + ": " + message);
    return bytes;
  }

  @Override
  public void onArrival(int from, SimReplica to, PeerMessage message) {
    if (!plan.isFaultless()) {
      return;
    }
    switch (message) {
      case PeerMessage.BundleMessage bundle when !to.isLocal(from) ->
          link(from, to.node()).requests++;
      case PeerMessage.AnnounceMessage announce -> link(from, to.node()).requests++;
      case PeerMessage.AckMessage ack -> onAck(from, to, ack);
      case PeerMessage.AttestationMessage attestation -> {
        Link link = link(from, to.node());
        int sequence = (int) attestation.signed().attestation().sequence();
        link.repeated += link.attested.get(sequence) ? 1 : 0;
        link.attested.set(sequence);
      }
      default -> {}
    }
  }

  private void onAck(int from, SimReplica to, PeerMessage.AckMessage ack) {
    BridgeReplica running = to.replica();
    if (running != null && ack.ack().cumulative() < running.source().core().quacked()) {
      link(from, to.node()).laggingAcks++;
    }
  }

  @Override
  public void onDurable(SimReplica replica, StoreWrite write) {
    if (plan.isFaultless()) {
      sourceBounds[replica.node()].onDurable(write, now());
    }
  }

  @Override
  public void onStep(SimReplica replica, BridgeReplica running) {
    if (!plan.isFaultless()) {
      return;
    }
    int node = replica.node();
    long now = now();
    FinalizedBundles remote = pair.bundles(1 - replica.side());
    ackBounds[node].onStep(running.destination().core().held(), remote, now);
    sourceBounds[node].onStep(
        running.source().core().top(), running.source().core().quacked(), now);
  }

  @Override
  public void onEnd() {
    if (!plan.isFaultless()) {
      return;
    }
    for (int from = 0; from < nodes; from++) {
      for (int to = 0; to < nodes; to++) {
        checkLink(from, to);
      }
    }
  }

  private void checkLink(int from, int to) {
    int side = plan.sideOf(from);
    long now = now();
    Link sent = link(from, to);
    Link received = link(to, from);
    ControlSizes own = sizes[side];
    long acks = ackBounds[from].acksMax(received.requests, now) * sizes[1 - side].ack();
    long announcements = sourceBounds[from].announcementsMax(received.laggingAcks, now);
    long attestations = sourceBounds[from].attestationsMax(pair.bundles(side).count());
    checkWithin(from, to, sent.acks, acks, "acks");
    checkWithin(from, to, sent.announcements, announcements * own.announcement(), "announcements");
    checkWithin(from, to, sent.attestations, attestations * own.attestation(), "attestations");
    long shared = plan.hasCollectors(side) ? pair.bundles(side).count() : 0;
    checkWithin(
        from,
        to,
        sent.certificates,
        (received.repeated + shared) * own.certificate(),
        "certificates");
  }

  private void checkWithin(int from, int to, long sent, long limit, String messageType) {
    check(
        Clause.G_5,
        sent <= limit,
        () ->
            text(
                "%s sent too much to %s: %s bytes of %s, limit %s",
                plan.nameOf(from), plan.nameOf(to), sent, messageType, limit));
  }

  /**
   * An upper bound on the number of acks that one destination replica may send to each source
   * replica ([ACK-2]), derived from the run's history. A sweep is a series of acks that reaches
   * every source replica once. Each source replica may get:
   *
   * <ul>
   *   <li>a fixed allowance of two acks, and one each time the cumulative ack grows;
   *   <li>one when a bundle is first missing, and one per sweep while it stays missing. A sweep is
   *       sent in at most eight batches, one ack interval apart, and is followed by a pause of two
   *       intervals;
   *   <li>one in response to a message which shows that the source replica has missed an ack, up to
   *       {@link #responsesMax};
   *   <li>its share of the heartbeats.
   * </ul>
   *
   * <p>A bundle counts as missing from the moment the source chain finalizes it, so the bound does
   * not depend on measurements by the code under test.
   */
  static final class AckRateBound {
    /**
     * The maximum number of batches in which a replica sends one ack to every source replica, as in
     * {@code AckSchedule}.
     */
    private static final int SWEEP_STEPS_MAX = 8;

    private final int sources;
    private final long ackIntervalMillis;
    private final long heartbeatMillis;
    private final long sweepMillis;
    private long held;
    private long grownAt;
    private long growths;
    private long sweeps;

    AckRateBound(C3bParameters c3b, int sources) {
      this.sources = sources;
      this.ackIntervalMillis = c3b.ackIntervalMillis();
      this.heartbeatMillis = c3b.heartbeatMillis();
      int stepReplicas = (sources + SWEEP_STEPS_MAX - 1) / SWEEP_STEPS_MAX;
      int steps = (sources + stepReplicas - 1) / stepReplicas;
      this.sweepMillis = (steps + 1) * ackIntervalMillis;
    }

    /**
     * Updates the bound after the destination replica has handled an event.
     *
     * @param nowHeld the bundle up to which the replica now holds all bundles
     */
    void onStep(long nowHeld, FinalizedBundles source, long now) {
      if (nowHeld == held) {
        return;
      }
      long since = source.finalizedAt(held + 1);
      if (since > grownAt) {
        sweeps++; // A newly missing bundle triggers an ack to every source replica.
      }
      sweeps += (now - Math.max(since, grownAt)) / sweepMillis;
      growths++;
      grownAt = now;
      held = nowHeld;
    }

    /**
     * Returns the maximum number of acks to one source replica up to the given time.
     *
     * @param requests the number of bundles and announcements received from that source replica,
     *     each of which may prompt an ack in response
     */
    long acksMax(long requests, long now) {
      long heartbeats = now / heartbeatMillis / sources + 1;
      return 2 + growths + sweeps + Math.min(requests, responsesMax(now)) + heartbeats;
    }

    /**
     * Returns the maximum number of acks, up to the given time, that respond to one source
     * replica's bundles and announcements. The minimum pause between such acks starts at two ack
     * intervals and doubles up to the heartbeat interval. It resets whenever the cumulative ack
     * grows.
     */
    private long responsesMax(long now) {
      long doublings = 64L - Long.numberOfLeadingZeros(heartbeatMillis / (2 * ackIntervalMillis));
      return (growths + 1) * (1 + doublings) + now / heartbeatMillis;
    }
  }

  /**
   * The maximum encoded sizes, in bytes, of the main control messages of one stream ([G-5]). Each
   * is the node's own encoding of the largest message that the parameters allow, and so is
   * independent of the stream's history.
   *
   * @param ack the size of an ack with a phi-list of φ bits
   * @param certificate the size of a certificate signed by every source replica
   * @param envelope the size of a bundle message without its entries
   */
  record ControlSizes(int ack, int announcement, int attestation, int certificate, int envelope) {
    private static final Signature SIGNATURE = new Signature(Bytes.wrap(new byte[Signature.BYTES]));

    private static final EncodedEntries NO_ENTRIES = new EncodedEntries(Bytes.EMPTY);

    /**
     * Computes the sizes for a stream.
     *
     * @param signers the number of source replicas
     */
    static ControlSizes of(StreamId stream, int phiBits, int signers) {
      Attestation attestation =
          new Attestation(stream, Epoch.FIRST, 1, 1, Hash32.ZERO, Hash32.ZERO);
      BitSet all = new BitSet();
      all.set(0, signers);
      Certificate full = new Certificate(attestation, all, Collections.nCopies(signers, SIGNATURE));
      BundleHeader header =
          new BundleHeader(stream, 1, Epoch.FIRST, 1, Hash32.ZERO, 1, 1, Hash32.ZERO, Hash32.ZERO);
      PhiList phi = PhiList.of(new long[(phiBits + Long.SIZE - 1) / Long.SIZE], phiBits);
      SignedAck ack = new SignedAck(stream, Epoch.FIRST, 1, SIGNATURE);
      return new ControlSizes(
          MessageSize.bytes(new PeerMessage.AckMessage(ack, phi, LastCrossing.NONE)),
          MessageSize.bytes(new PeerMessage.AnnounceMessage(stream, 1, 1)),
          MessageSize.bytes(
              new PeerMessage.AttestationMessage(new SignedAttestation(attestation, SIGNATURE))),
          MessageSize.bytes(new PeerMessage.CertificateMessage(full)),
          MessageSize.bytes(
              new PeerMessage.BundleMessage(new OfferedBundle(header, NO_ENTRIES, full), 1, 1)));
    }
  }
}
