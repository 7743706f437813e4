package dev.mallard.picsou.internal.replica;

import dev.mallard.picsou.internal.bundle.EpochEnd;
import dev.mallard.picsou.internal.c3b.Effect;
import dev.mallard.picsou.internal.c3b.base.PeerFault;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.picsou.internal.c3b.stream.Certificate;
import dev.mallard.picsou.internal.c3b.stream.OfferedBundle;
import dev.mallard.picsou.internal.certify.CertificateVerifier;
import dev.mallard.picsou.internal.replica.port.ReplicaPorts;
import dev.mallard.picsou.internal.replica.port.StreamLoop;
import dev.mallard.picsou.internal.replica.stream.BundleServer;
import dev.mallard.picsou.internal.replica.stream.ReplicaValues;
import dev.mallard.picsou.internal.replica.stream.Topology;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.EpochStart;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Requests checkpoints of the outgoing stream from the remote chain's nodes, and serves their
 * requests ([CATCH-2]). A request is an {@code AskMessage} that encodes a bundle number as an entry
 * index too large for any real entry; the response is that bundle. Thread-safe.
 */
public final class CheckpointExchange {
  /**
   * The offset that marks a checkpoint request: an {@code AskMessage} with the entry index {@code
   * REQUEST_BASE + k} requests bundle k.
   */
  static final long REQUEST_BASE = PeerMessage.AskMessage.CHECKPOINT_BASE;

  /** The period in which each peer is served at most one bundle ([G-4]). */
  private static final long SERVE_MILLIS = 1_000;

  private final StreamId outgoing;
  private final Topology topology;
  private final ReplicaPorts ports;
  private final StreamLoop loop;
  private final CertificateVerifier verifier;
  private final BundleServer server;
  private final Set<ReplicaId> served = new HashSet<>();
  private final Set<ReplicaId> awaited = new HashSet<>();
  private final Map<ReplicaId, Offer> offers = new LinkedHashMap<>();
  private long servedUntilMillis = Long.MIN_VALUE;
  private long requested;

  /**
   * A checkpoint response that is self-consistent, but whose signatures have not been verified.
   *
   * @param next the validator set that the bundle's last entry announces, if any
   */
  public record Offer(
      ReplicaId peer, BundleHeader header, Certificate certificate, Optional<EpochStart> next) {}

  CheckpointExchange(
      ReplicaValues values, ReplicaPorts ports, StreamLoop loop, CertificateVerifier verifier) {
    this.outgoing = values.outgoing();
    this.topology = values.topology();
    this.ports = ports;
    this.loop = loop;
    this.verifier = verifier;
    this.server =
        new BundleServer(outgoing.reverse(), loop, ports.peers(), ports.journal()::readInbound);
  }

  static boolean isRequest(PeerMessage.AskMessage message) {
    return message.index() > REQUEST_BASE;
  }

  /**
   * Sends a peer the checkpoint bundle that it requests, unless the peer exceeds the rate limit.
   * Always returns false, which tells the transport not to wait for a completion callback.
   */
  synchronized boolean onRequest(ReplicaId peer, PeerMessage.AskMessage message) {
    long now = loop.nowMillis();
    if (now >= servedUntilMillis) {
      served.clear();
      servedUntilMillis = now + SERVE_MILLIS;
    }
    if (served.add(peer)) {
      Effect.ServeBundles serve = new Effect.ServeBundles(peer, message.index() - REQUEST_BASE, 1);
      boolean _ = ports.workers().offer(() -> server.serve(serve));
    }
    return false;
  }

  /**
   * Requests the given bundle, as a checkpoint, from all remote validators. Only one response from
   * each is accepted per request.
   */
  public void request(long sequence) {
    List<ReplicaId> remotes = topology.remoteTable().replicas();
    synchronized (this) {
      if (sequence != requested) {
        offers.clear();
      }
      offers.keySet().retainAll(remotes);
      requested = sequence;
      awaited.clear();
      awaited.addAll(remotes);
    }
    PeerMessage request = new PeerMessage.AskMessage(outgoing, REQUEST_BASE + sequence);
    remotes.forEach(peer -> ports.peers().send(peer, request));
  }

  /**
   * Returns whether a bundle may be a checkpoint response, including a late response to an earlier
   * request.
   */
  synchronized boolean isResponse(OfferedBundle bundle) {
    return bundle.header().sequence() <= requested;
  }

  /**
   * Returns whether a peer's response to the checkpoint request was accepted for checking. If so,
   * {@code done} runs after the check.
   */
  synchronized boolean onResponse(ReplicaId peer, OfferedBundle bundle, Runnable done) {
    return bundle.header().sequence() == requested
        && awaited.remove(peer)
        && ports
            .workers()
            .offer(
                () -> {
                  check(peer, bundle);
                  done.run();
                },
                done);
  }

  private void check(ReplicaId peer, OfferedBundle bundle) {
    BundleHeader header = bundle.header();
    verifier
        .consistentEntries(bundle)
        .ifPresentOrElse(
            entries ->
                addOffer(new Offer(peer, header, bundle.proof(), EpochEnd.of(header, entries))),
            () -> ports.peers().onFault(peer, PeerFault.BROKEN_HASH_CHAIN));
  }

  private synchronized void addOffer(Offer offer) {
    if (offer.header().sequence() == requested) {
      offers.put(offer.peer(), offer);
    }
  }

  public synchronized List<Offer> offers() {
    return List.copyOf(offers.values());
  }

  /**
   * Returns whether {@code signers} certified the checkpoint that a peer sent. If not, discards the
   * checkpoint and reports the peer for misbehaviour.
   */
  public boolean verify(Offer offer, StakeTable signers) {
    if (verifier.trusting(signers).isValid(offer.certificate())) {
      return true;
    }
    synchronized (this) {
      offers.remove(offer.peer(), offer);
    }
    ports.peers().onFault(offer.peer(), PeerFault.BAD_CERTIFICATE);
    return false;
  }
}
