package dev.mallard.testnet.sim.check;

import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.picsou.internal.replica.BridgeReplica;
import dev.mallard.picsou.internal.wire.MessageSize;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.testnet.sim.spec.Clause;
import dev.mallard.testnet.sim.world.ChainPair;
import dev.mallard.testnet.sim.world.FinalizedBundles;
import dev.mallard.testnet.sim.world.SimReplica;
import java.util.Arrays;
import java.util.BitSet;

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
}
