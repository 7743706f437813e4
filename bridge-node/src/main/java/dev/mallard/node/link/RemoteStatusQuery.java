package dev.mallard.node.link;

import dev.mallard.chain.EntryFact;
import dev.mallard.chain.EntryFact.Refund;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.model.UnixTime;
import dev.mallard.node.store.index.MessageIndex;
import dev.mallard.node.store.index.MessageOutcome;
import dev.mallard.node.store.index.MessageRecord;
import dev.mallard.node.store.index.MessageStage;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.net.PeerTransport;
import dev.mallard.picsou.internal.replica.BridgeReplica;
import dev.mallard.picsou.internal.replica.port.ReplicaPorts;
import dev.mallard.picsou.internal.replica.port.StatusPort;
import dev.mallard.picsou.internal.replica.port.Workers;
import dev.mallard.picsou.internal.replica.source.SourceStream;
import dev.mallard.picsou.internal.replica.stream.Topology;
import dev.mallard.picsou.internal.wire.PeerMessage.StatusRequest;
import dev.mallard.picsou.internal.wire.PeerMessage.StatusResponse;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Asks other nodes for the part of a message's status that this node cannot read, when a client
 * reads the message, and serves their requests in turn. The remote chain's nodes report that
 * chain's facts. Siblings, the other nodes of the local chain, report the facts of pruned local
 * blocks. {@link StatusRequests} decides which responses to accept. The result is for display only.
 * Thread-safe.
 */
public final class RemoteStatusQuery implements StatusPort {
  /**
   * The maximum number of requests served per second for each replica. It exceeds the sending rate
   * because delayed requests may arrive together.
   */
  static final int RESPONSES_PER_SECOND_MAX = 2 * StatusRequests.REQUESTS_PER_SECOND_MAX;

  /**
   * The stages of a message that the source chain's nodes report, in the order in which a status
   * response lists them.
   */
  private static final List<MessageStage> AT_SOURCE =
      List.of(MessageStage.SENT, MessageStage.RECEIPT);

  private static final List<MessageStage> AT_DESTINATION = List.of(MessageStage.EXECUTED);

  private final Topology topology;
  private final MessageIndex index;
  private final PeerTransport peers;
  private final Workers workers;
  private final LongSupplier quacked;
  private final LongSupplier clockMillis;

  private final StatusRequests remote;
  private final StatusRequests siblings;
  private final StatusQuota served = new StatusQuota();
  private final Map<StreamId, Long> countsAtStart = new ConcurrentHashMap<>();

  private volatile LocalFacts local;
  private volatile long executedTo;
  private volatile int answeredBytesMax = Integer.MAX_VALUE;

  /**
   * Creates the query service.
   *
   * @param quacked the highest quacked bundle of the outgoing stream
   * @param clockMillis a monotonic clock
   */
  RemoteStatusQuery(
      Topology topology,
      MessageIndex index,
      PeerTransport peers,
      Workers workers,
      LongSupplier quacked,
      LongSupplier clockMillis) {
    this.quacked = quacked;
    this.topology = topology;
    this.index = index;
    this.peers = peers;
    this.workers = workers;
    this.clockMillis = clockMillis;
    this.remote = new StatusRequests(topology.self(), topology::remoteTable, clockMillis);
    this.siblings = new StatusRequests(topology.self(), topology::localTable, clockMillis);
    this.local = new LocalFacts(topology.self().rsm(), index, LocalHistory.COMPLETE);
  }

  /** Creates the query service of a replica, and routes its peers' status messages to it. */
  public static RemoteStatusQuery attach(
      BridgeReplica replica, ReplicaPorts ports, MessageIndex index) {
    SourceStream source = replica.source();
    RemoteStatusQuery query =
        new RemoteStatusQuery(
            replica.topology(),
            index,
            ports.peers(),
            ports.workers(),
            () -> source.status().quacked(),
            source.loop()::nowMillis);
    replica.useStatus(query);
    return query;
  }

  /** Sets the source of the index's gaps. Call it before any peer's message arrives. */
  public void useHistory(LocalHistory history) {
    local = new LocalFacts(topology.self().rsm(), index, history);
  }

  /**
   * Sets the longest payload for which the local Inbox sends a failure response to the sending
   * contract. The sender of a longer message must claim its cancellation instead ([AVM-4]).
   */
  public void setAnsweredBytesMax(int bytes) {
    answeredBytesMax = bytes;
  }

  // --- Outgoing requests ---

  /**
   * Requests the status of a message that a client has read, if other nodes may know more about it.
   * The message must belong to this pair of chains.
   */
  public void onRead(MessageRecord message) {
    MessageId id = new MessageId(message.stream(), message.index());
    boolean isKnownRemotely =
        message.stream().destination().equals(local.chain())
            || message.status().outcome().isPresent();
    boolean isRoute = message.isOfListedRoute();
    if (isIncomplete(message)
        && remote.add(id, isKnownRemotely || local.hasLostEvents(message), isRoute)) {
      send(id, topology.remoteTable().replicas());
    }
    if (local.mayBeLost(message) && siblings.add(id, /* needsResponse= */ false, isRoute)) {
      send(id, topology.localPeers());
    }
  }

  /**
   * Requests a message's status from the remote chain's nodes, as soon as the rate limit and the
   * back-off allow.
   */
  public void request(MessageId message) {
    if (remote.add(message, /* needsResponse= */ false, /* isRoute= */ false)) {
      send(message, topology.remoteTable().replicas());
    }
  }

  /**
   * Returns whether the remote chain's nodes were asked repeatedly, and have neither reported a
   * message's current status nor confirmed that it is pending.
   */
  public boolean isUnanswered(MessageId message) {
    return remote.isUnanswered(message);
  }

  /**
   * Returns whether the remote chain's nodes have yet to say what became of a message that predates
   * this node's start, or that may have changed on their chain since their last response.
   */
  public boolean isAwaited(MessageRecord message) {
    MessageId id = new MessageId(message.stream(), message.index());
    if (mayChangeRemotely(message) && remote.current(id).isEmpty()) {
      return !remote.hasTimedOut(id);
    }
    if (!predatesStart(message) || !isIncomplete(message)) {
      return false;
    }
    boolean isOutgoing = message.stream().source().equals(local.chain());
    // The caller's record may predate the peers' response. Count the stages that the record has, so
    // that a response which it does not show yet still counts as awaited.
    long knownFacts =
        (isOutgoing ? AT_DESTINATION : AT_SOURCE).stream().filter(message.status()::has).count();
    return !remote.wasAnswered(id, knownFacts) && !remote.hasTimedOut(id);
  }

  private boolean predatesStart(MessageRecord message) {
    return message.index() <= countAtStart(message.stream());
  }

  /**
   * Returns the stream's entry count when this node first read it from the local chain, or {@code
   * Long.MAX_VALUE} before that read.
   */
  private long countAtStart(StreamId stream) {
    if (!countsAtStart.containsKey(stream)) {
      local.history().count(stream).ifPresent(count -> countsAtStart.putIfAbsent(stream, count));
    }
    return countsAtStart.getOrDefault(stream, Long.MAX_VALUE);
  }

  /**
   * Returns whether other nodes of the local chain, with complete histories, have recently reported
   * the same status that the record shows. If so, the blocks that this node lacks hide nothing
   * about the message.
   */
  public boolean isConfirmedBySiblings(MessageRecord message) {
    // Compare the record with the other nodes' report, because the caller may have read the record
    // before that report was written to the index.
    return siblings
        .current(new MessageId(message.stream(), message.index()))
        .filter(agreed -> local.isShownBy(message, agreed))
        .isPresent();
  }

  /**
   * Returns the newest outgoing entry that the remote chain's nodes have reported as executed, or 0
   * if there is none.
   */
  public long executedTo() {
    return executedTo;
  }

  private boolean isIncomplete(MessageRecord message) {
    RsmId chain = topology.remoteTable().rsm();
    MessageOutcome outcome = message.status();
    boolean isChanging = mayChangeRemotely(message);
    return message.stream().destination().equals(chain)
        ? mayHaveArrived(message) && (outcome.deliveryTransaction().isEmpty() || isChanging)
        : message.sourceTransaction().isEmpty()
            || isChanging
            || (outcome.has(MessageStage.EXECUTED)
                && message.isAnswered()
                && !outcome.has(MessageStage.RECEIPT));
  }

  /**
   * Returns whether a transaction on the remote chain may still change the status: the release of
   * delayed tokens, a retry, or a request for a refund.
   */
  private boolean mayChangeRemotely(MessageRecord message) {
    RsmId chain = topology.remoteTable().rsm();
    return message.delayedOn().equals(Optional.of(chain))
        || (message.stream().destination().equals(chain)
            ? message.isRetryable() || LocalFacts.lacksPayout(message)
            : awaitsHolder(message));
  }

  /**
   * Returns whether the message waits for a user's transaction on the source chain: a retry of its
   * response, or a request for its refund.
   */
  private boolean awaitsHolder(MessageRecord incoming) {
    MessageOutcome outcome = incoming.status();
    boolean isOversized =
        incoming.transfer().isPresent() && incoming.payloadBytes() > answeredBytesMax;
    boolean needsClaim =
        (isOversized || incoming.isOfListedRoute())
            && outcome.outcome().isPresent()
            && !outcome.isExecuted();
    return outcome.untakenAnswer().isPresent()
        || incoming.awaitsClaim()
        || (needsClaim && outcome.refund() != Refund.PAID);
  }

  private boolean mayHaveArrived(MessageRecord outgoing) {
    // A message that was indexed from past blocks may lack the stages that this node did not
    // witness, so also check its bundle number and whether it predates this node's start.
    return outgoing.status().has(MessageStage.QUACKED)
        || outgoing.status().has(MessageStage.RECEIPT)
        || outgoing.sequence() <= quacked.getAsLong()
        || predatesStart(outgoing);
  }

  /**
   * Sends the queued requests that are due, because a client may be watching their messages. Call
   * periodically.
   */
  public void retryDue() {
    // Record the streams' initial entry counts as early as possible, so that messages sent after
    // this node's start are not taken to predate it.
    StreamId outgoing = new StreamId(local.chain(), topology.remoteTable().rsm());
    long _ = countAtStart(outgoing);
    long _ = countAtStart(outgoing.reverse());
    remote.takeDue().forEach(message -> send(message, topology.remoteTable().replicas()));
    siblings.takeDue().forEach(message -> send(message, topology.localPeers()));
  }

  private void send(MessageId message, List<ReplicaId> replicas) {
    for (ReplicaId peer : replicas) {
      peers.send(peer, new StatusRequest(message.stream(), message.index()));
    }
  }

  private boolean isSibling(ReplicaId peer) {
    return peer.rsm().equals(local.chain());
  }

  /**
   * Records a replica's report of a message's status, and writes the status to the message index
   * once enough stake agrees on it. Ignores a malformed or unrequested response.
   */
  @Override
  public void onResponse(ReplicaId from, StatusResponse response) {
    List<MessageStage> stages =
        response.stream().destination().equals(from.rsm()) ? AT_DESTINATION : AT_SOURCE;
    if (!isWellFormed(response.facts(), stages, isSibling(from))) {
      return;
    }
    if (isSibling(from)) {
      siblings.onResponse(from, response, local::store);
      return;
    }
    if (stages.equals(AT_SOURCE)) {
      remote.onRefundReport(from, response, this::storeRefund);
    }
    StatusResponse factsOnly =
        new StatusResponse(
            response.stream(), response.index(), response.facts(), response.isComplete());
    remote.onResponse(from, factsOnly, agreed -> storeRemote(agreed, stages));
  }

  private boolean storeRefund(StatusResponse agreed) {
    return index.offer(writer ->
        writer.onRefund(agreed.stream(), agreed.index(), agreed.refund(), agreed.unhandledEntry()));
  }

  private boolean storeRemote(StatusResponse agreed, List<MessageStage> stages) {
    if (stages.equals(AT_DESTINATION)) {
      executedTo = Math.max(executedTo, agreed.index());
    }
    return index.offer(writer -> {
      for (int i = 0; i < agreed.facts().size(); i++) {
        writer.onFact(agreed.stream(), agreed.index(), stages.get(i), agreed.facts().get(i));
      }
    });
  }

  private static boolean isWellFormed(
      List<EntryFact> facts, List<MessageStage> stages, boolean isFromSibling) {
    if (facts.size() > stages.size()) {
      return false;
    }
    for (int i = 0; i < facts.size(); i++) {
      boolean hasOutcome =
          stages.get(i) == MessageStage.EXECUTED
              || (isFromSibling && stages.get(i) == MessageStage.RECEIPT);
      if (facts.get(i).outcome().isPresent() != hasOutcome || !hasValidTimes(facts.get(i))) {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns whether the timestamps that a peer reported are no later than the year 9999, since not
   * every client can format later years.
   */
  private static boolean hasValidTimes(EntryFact fact) {
    long seconds =
        fact.delay().map(delay -> TimeUnit.MILLISECONDS.toSeconds(delay.untilMillis())).orElse(0L);
    return Math.max(fact.seconds(), seconds) <= UnixTime.SECONDS_MAX;
  }

  // --- Incoming requests ---

  /** Sends a peer the finalized status of a message, unless the peer exceeds the rate limit. */
  @Override
  public synchronized void onRequest(ReplicaId from, StatusRequest request) {
    MessageId message = new MessageId(request.stream(), request.index());
    if (!served.tryAcquire(from, RESPONSES_PER_SECOND_MAX, clockMillis.getAsLong())) {
      return;
    }
    boolean _ =
        workers.offer(() -> {
          try {
            boolean predatesStart = message.index() <= countAtStart(message.stream());
            peers.send(from, local.read(message, isSibling(from), predatesStart));
          } catch (StoreException unreadable) {
            // Safe to ignore: other replicas will respond to the peer, and the REST API reports
            // disk errors when it reads the index.
          }
        });
  }
}
