package dev.mallard.picsou.internal.replica;

import dev.mallard.chain.PeerChannel;
import dev.mallard.picsou.internal.c3b.base.PeerFault;
import dev.mallard.picsou.internal.c3b.stream.OfferedBundle;
import dev.mallard.picsou.internal.net.PeerTransport;
import dev.mallard.picsou.internal.net.connection.PeerListener;
import dev.mallard.picsou.internal.replica.destination.DestinationStream;
import dev.mallard.picsou.internal.replica.source.SourceStream;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.apache.tuweni.bytes.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * Routes peer messages to their stream, for all chains that this node serves. Each message type may
 * come only from local peers, only from remote peers, or from both, and a remote peer may refer
 * only to its own chain's streams. A peer that breaks these rules is reported for misbehaviour.
 */
public final class PeerRouter implements PeerListener {
  private final RsmId local;
  private final Set<RsmId> served = ConcurrentHashMap.newKeySet();
  private final Map<RsmId, BridgeReplica> replicas = new ConcurrentHashMap<>();
  private @Nullable PeerTransport peers;
  private volatile Optional<PeerChannel.Receiver> connector = Optional.empty();

  /**
   * Creates the router for a node of the {@code local} RSM. Call {@link #bind} next.
   *
   * @param served the remote RSMs; messages for those whose streams have not started are ignored
   */
  public PeerRouter(RsmId local, Set<RsmId> served) {
    this.local = local;
    this.served.addAll(served);
  }

  /**
   * Sets the transport to which misbehaving peers are reported. Call once, before any message
   * arrives.
   */
  public void bind(PeerTransport transport) {
    peers = transport;
  }

  /**
   * Lets this node's chain connector exchange messages with the connectors of local peers. {@code
   * chain} is given the channel for sending, and returns the receiver of incoming messages, if any.
   * Call before any message arrives.
   */
  public void attach(
      Function<PeerChannel, Optional<PeerChannel.Receiver>> chain, PeerTransport transport) {
    connector =
        chain.apply((peer, message) ->
            transport.send(new ReplicaId(local, peer), new PeerMessage.ConnectorMessage(message)));
  }

  /**
   * Routes the messages of a replica's two streams to that replica from now on. Messages that
   * arrived earlier were dropped.
   */
  public void add(BridgeReplica replica) {
    replicas.put(replica.source().stream().destination(), replica);
  }

  /** Lets peers send messages about further remote RSMs. */
  public void serve(Set<RsmId> remotes) {
    served.addAll(remotes);
  }

  /** Ignores the messages about a remote RSM from now on. Peers may not know that yet. */
  public void remove(RsmId remote) {
    replicas.remove(remote);
  }

  @Override
  public void onMessages(ReplicaId from, List<PeerMessage> messages, Runnable processed) {
    AtomicInteger pending = new AtomicInteger(messages.size() + 1);
    Runnable done =
        () -> {
          if (pending.decrementAndGet() == 0) {
            processed.run();
          }
        };
    for (PeerMessage message : messages) {
      if (!onMessage(from, message, done)) {
        done.run();
      }
    }
    done.run();
  }

  /**
   * Routes one message, and returns whether it was accepted for processing. If so, {@code done}
   * runs once it has been processed.
   */
  private boolean onMessage(ReplicaId from, PeerMessage message, Runnable done) {
    if (message instanceof PeerMessage.ConnectorMessage(var content)) {
      return toConnector(from, content, done);
    }
    StreamId stream = message.subject().orElse(null);
    if (stream == null) {
      return false; // A ping belongs to no stream.
    }
    RsmId remote = stream.source().equals(local) ? stream.destination() : stream.source();
    boolean isFromLocal = from.rsm().equals(local);
    if (!served.contains(remote) || !(isFromLocal || from.rsm().equals(remote))) {
      return refuse(from);
    }
    BridgeReplica replica = replicas.get(remote);
    if (replica == null) {
      return false;
    }
    return replica.topology().isValidator(from)
        && onMessage(replica, from, isFromLocal, message, done);
  }

  private boolean onMessage(
      BridgeReplica replica,
      ReplicaId from,
      boolean isFromLocal,
      PeerMessage message,
      Runnable done) {
    SourceStream source = replica.source();
    DestinationStream destination = replica.destination();
    boolean isOutgoing = message.subject().orElseThrow().equals(source.stream());
    return switch (message) {
      case PeerMessage.AttestationMessage m when isFromLocal && isOutgoing ->
          source.certification().onAttestation(from, m.signed(), done);
      case PeerMessage.CertificateMessage m when isFromLocal && isOutgoing ->
          source.certification().onCertificate(from, m.certificate(), done);
      case PeerMessage.ConflictMessage m when isFromLocal && isOutgoing ->
          source.certification().onConflict(from, m, done);
      case PeerMessage.RenewMessage m when !isFromLocal && isOutgoing ->
          source.onRenewal(from, m, done);
      case PeerMessage.AttestationMessage m when !isFromLocal && !isOutgoing ->
          destination.onAttestation(from, m.signed(), done);
      case PeerMessage.AckMessage m when !isFromLocal && isOutgoing -> source.onAck(from, m, done);
      case PeerMessage.QuackMessage m when isFromLocal && isOutgoing ->
          source.onQuack(from, m, done);
      case PeerMessage.BundleMessage m when !isOutgoing ->
          !replica.pastBundles(destination.stream()).onResponse(from, m.bundle())
              && destination.onBundle(from, m, done);
      case PeerMessage.AnnounceMessage m when !isFromLocal && !isOutgoing ->
          destination.onAnnounce(from, m.top(), m.quacked(), done);
      case PeerMessage.FetchMessage m when isFromLocal && !isOutgoing ->
          destination.onFetch(from, m.from(), m.count(), done);
      case PeerMessage.FetchMessage m when !isFromLocal && isOutgoing ->
          source.onFetch(from, m.from(), m.count(), done);
      case PeerMessage.BundleMessage m when !isFromLocal ->
          onOwnBundle(replica, from, m.bundle(), done);
      case PeerMessage.AskMessage m
          when !isFromLocal && !isOutgoing && CheckpointExchange.isRequest(m) ->
          replica.checkpoints().onRequest(from, m);
      // A node of release 0.5.0 may send this at the start of a connection, so it is no fault.
      case PeerMessage.AskMessage _ when !isFromLocal -> false;
      case PeerMessage.StatusRequest m ->
          handledAtOnce(() -> replica.statusPort().onRequest(from, m));
      case PeerMessage.StatusResponse m ->
          handledAtOnce(() -> replica.statusPort().onResponse(from, m));
      default -> refuse(from);
    };
  }

  /** Runs a handler that has no completion callback, so that the transport need not wait. */
  private static boolean handledAtOnce(Runnable handler) {
    handler.run();
    return false;
  }

  /** Routes an outgoing bundle, which the destination returns only on request. */
  private boolean onOwnBundle(
      BridgeReplica replica, ReplicaId from, OfferedBundle bundle, Runnable done) {
    PastBundles past = replica.pastBundles(replica.source().stream());
    boolean _ = past.onResponse(from, bundle);
    if (replica.checkpoints().isResponse(bundle)) {
      return replica.checkpoints().onResponse(from, bundle, done);
    }
    return !past.mayBeResponse(bundle) && refuse(from);
  }

  private boolean toConnector(ReplicaId from, Bytes content, Runnable done) {
    Optional<PeerChannel.Receiver> receiver = connector;
    if (receiver.isEmpty() || !from.rsm().equals(local)) {
      return refuse(from);
    }
    receiver.get().onMessage(from.key(), content, done);
    return true;
  }

  private boolean refuse(ReplicaId from) {
    if (peers != null) {
      peers.onFault(from, PeerFault.UNKNOWN_STREAM);
    }
    return false;
  }

  @Override
  public void onConnected(ReplicaId peer) {
    if (peer.rsm().equals(local)) {
      for (BridgeReplica replica : replicas.values()) {
        if (replica.topology().isValidator(peer)) {
          replica.source().onLocalPeerConnected(peer);
        }
      }
    }
  }

  @Override
  public void onDisconnected(ReplicaId peer) {
    // The protocol polls the transport for connection state, so it needs no notification.
  }
}
