package dev.mallard.replica;

import dev.mallard.chain.EntryFact;
import dev.mallard.chain.MessageId;
import dev.mallard.limit.BoundedMap;
import dev.mallard.net.PeerTransport;
import dev.mallard.replica.port.Workers;
import dev.mallard.replica.stream.Topology;
import dev.mallard.stake.Quorum;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StakeTally;
import dev.mallard.stake.internal.Backoff;
import dev.mallard.store.index.MessageIndex;
import dev.mallard.store.index.MessageOutcome;
import dev.mallard.store.index.MessageRecord;
import dev.mallard.store.index.MessageStage;
import dev.mallard.store.kv.StoreException;
import dev.mallard.wire.PeerMessage;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Asks the remote chain's nodes for the part of a message's status that only they know, when a
 * client reads the message, and serves their requests in turn. A response is accepted once replicas
 * with at least r + 1 stake agree on it. One of them must be correct, so Byzantine replicas cannot
 * forge a status. The result is for display only. Thread-safe.
 */
public final class RemoteStatusQuery {
  /** The maximum number of pending requests; the newest are kept ([G-4]). */
  static final int PENDING_MAX = 32;

  /**
   * The maximum number of message status requests that this replica sends per second, regardless of
   * the load from API clients. Each request goes to all remote replicas.
   */
  static final int REQUESTS_PER_SECOND_MAX = 8;

  /**
   * The maximum number of requests served per second for each replica. It exceeds the sending rate
   * because delayed requests may arrive together.
   */
  static final int RESPONSES_PER_SECOND_MAX = 2 * REQUESTS_PER_SECOND_MAX;

  /** The initial timeout before an unanswered request is repeated. It doubles with each attempt. */
  static final int TIMEOUT_MILLIS = 2_000;

  static final int TIMEOUT_MILLIS_MAX = 30_000;

  /**
   * The maximum number of answered requests that are remembered so that they are not repeated too
   * soon. The oldest are evicted first ([G-4]).
   */
  private static final int COMPLETED_MAX = 1_024;

  /**
   * How long an unanswered request for a message's status is retried, counted from the last call of
   * {@link #request(MessageId)} for that message. This is long enough for chains that take 15
   * minutes to finalize.
   */
  static final int EXPIRY_MILLIS = 30 * 60_000;

  private static final int SECOND_MILLIS = 1_000;

  /** The end of the year 9999, in Unix seconds. */
  private static final long SECONDS_MAX = 253_402_300_799L;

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
  private final LongSupplier clockMillis;

  private final Map<MessageId, Request> pending = BoundedMap.fifo(PENDING_MAX);

  /**
   * The status requests that have been answered, with their back-off state. A request may be
   * repeated later, because a delayed payout or an outstanding receipt can still change the
   * message's status.
   */
  private final Map<MessageId, Request> completed = BoundedMap.fifo(COMPLETED_MAX);

  /**
   * The number of status requests that each replica has made in the current second, for rate
   * limiting. This replica's own entry counts its outgoing requests.
   */
  private final Map<ReplicaId, Integer> counts = new HashMap<>();

  private volatile long executedTo;

  private long secondEndsAtMillis = Long.MIN_VALUE;

  /**
   * A request for a message's status, with each remote replica's latest response. A newer response
   * replaces the replica's earlier one, so that a replica that lags behind its chain can agree with
   * the others once it has caught up.
   */
  private static final class Request {
    private final Map<ReplicaId, List<EntryFact>> responses = new HashMap<>();
    private long readAtMillis;
    private long retryAtMillis = Long.MIN_VALUE;
    private int timeoutMillis = TIMEOUT_MILLIS;
  }

  /** Creates the query service; {@code clockMillis} must be monotonic. */
  RemoteStatusQuery(
      Topology topology,
      MessageIndex index,
      PeerTransport peers,
      Workers workers,
      LongSupplier clockMillis) {
    this.topology = topology;
    this.index = index;
    this.peers = peers;
    this.workers = workers;
    this.clockMillis = clockMillis;
  }

  // --- Outgoing requests ---

  /**
   * Requests the remote status of a message that a client has read, if the remote chain may know
   * more about it. The message must belong to this pair of chains.
   */
  public void onRead(MessageRecord message) {
    if (isIncomplete(message)) {
      request(new MessageId(message.stream(), message.index()));
    }
  }

  /**
   * Requests a message's status from the remote chain's nodes, unless it was requested recently.
   */
  public void request(MessageId message) {
    request(register(message));
  }

  /**
   * Returns the newest outgoing entry that the remote chain's nodes have reported as executed, or 0
   * if there is none.
   */
  public long executedTo() {
    return executedTo;
  }

  private boolean isIncomplete(MessageRecord message) {
    RsmId remote = topology.remoteTable().rsm();
    MessageOutcome outcome = message.status();
    boolean isChanging = message.delayedOn().equals(Optional.of(remote));
    return message.stream().destination().equals(remote)
        ? (outcome.has(MessageStage.QUACKED) || outcome.has(MessageStage.RECEIPT))
            && (outcome.deliveryTransaction().isEmpty() || message.isRetryable() || isChanging)
        : message.sourceTransaction().isEmpty()
            || isChanging
            || (outcome.has(MessageStage.EXECUTED)
                && message.isAnswered()
                && !outcome.has(MessageStage.RECEIPT));
  }

  /**
   * Repeats the unanswered requests that are due, because a client may be watching their messages.
   * Call periodically.
   */
  public void retryDue() {
    request(due());
  }

  /**
   * Sends the requests. Must be called without holding this object's lock, because the transport
   * takes its own lock and nesting the two could deadlock.
   */
  private void request(Map<MessageId, List<ReplicaId>> requests) {
    requests.forEach((message, replicas) -> {
      PeerMessage request = new PeerMessage.AskMessage(message.stream(), message.index());
      replicas.forEach(replica -> peers.send(replica, request));
    });
  }

  private synchronized Map<MessageId, List<ReplicaId>> register(MessageId message) {
    long now = clockMillis.getAsLong();
    Request before = completed.get(message);
    Request request = before == null ? pending.getOrDefault(message, new Request()) : before;
    request.readAtMillis = now;
    if (before == null) {
      request.timeoutMillis = TIMEOUT_MILLIS;
    }
    List<ReplicaId> replicas = recipientsIfDue(request, now);
    if (!replicas.isEmpty()) {
      completed.remove(message);
      pending.put(message, request);
    }
    return Map.of(message, replicas);
  }

  private synchronized Map<MessageId, List<ReplicaId>> due() {
    long now = clockMillis.getAsLong();
    pending.values().removeIf(request -> now - request.readAtMillis > EXPIRY_MILLIS);
    Map<MessageId, List<ReplicaId>> requests = new LinkedHashMap<>();
    pending.forEach((message, requested) -> requests.put(message, recipientsIfDue(requested, now)));
    return requests;
  }

  /**
   * Returns the replicas to which the request should be sent now. If it is due and the rate limit
   * allows it, these are all remote replicas, and the next attempt is scheduled with a longer
   * timeout. Otherwise the list is empty.
   */
  private List<ReplicaId> recipientsIfDue(Request request, long now) {
    if (now < request.retryAtMillis || !tryAcquire(topology.self(), REQUESTS_PER_SECOND_MAX, now)) {
      return List.of();
    }
    request.retryAtMillis = now + request.timeoutMillis;
    request.timeoutMillis = Backoff.next(request.timeoutMillis, TIMEOUT_MILLIS_MAX);
    return topology.remoteTable().replicas();
  }

  /**
   * Records a remote replica's report of a message's status, and writes the status to the message
   * index once enough stake agrees on it. Ignores a malformed or unrequested response. Always
   * returns false, which tells the transport not to wait for a completion callback.
   */
  synchronized boolean onResponse(ReplicaId from, PeerMessage.FactMessage response) {
    MessageId message = new MessageId(response.stream(), response.index());
    List<MessageStage> stages =
        response.stream().destination().equals(from.rsm()) ? AT_DESTINATION : AT_SOURCE;
    Request request = pending.get(message);
    if (request != null && isWellFormed(response.facts(), stages)) {
      request.responses.put(from, response.facts());
      if (isCorroborated(response.facts(), request)) {
        request.responses.clear();
        pending.remove(message);
        completed.put(message, request);
        if (stages.equals(AT_DESTINATION)) {
          executedTo = Math.max(executedTo, response.index());
        }
        for (int i = 0; i < response.facts().size(); i++) {
          index.onFact(response.stream(), response.index(), stages.get(i), response.facts().get(i));
        }
      }
    }
    return false;
  }

  private static boolean isWellFormed(List<EntryFact> facts, List<MessageStage> stages) {
    boolean isDestination = stages.equals(AT_DESTINATION);
    return !facts.isEmpty()
        && facts.size() <= stages.size()
        && facts.stream()
            .allMatch(fact -> fact.outcome().isPresent() == isDestination && hasValidTimes(fact));
  }

  /**
   * Returns whether the timestamps that a peer reported are no later than the year 9999, since not
   * every client can format later years.
   */
  private static boolean hasValidTimes(EntryFact fact) {
    long seconds =
        fact.delay().map(delay -> TimeUnit.MILLISECONDS.toSeconds(delay.untilMillis())).orElse(0L);
    return Math.max(fact.seconds(), seconds) <= SECONDS_MAX;
  }

  private boolean isCorroborated(List<EntryFact> facts, Request request) {
    StakeTable table = topology.remoteTable();
    StakeTally tally = new StakeTally(table);
    request.responses.forEach((replica, reported) -> {
      if (reported.equals(facts)) {
        table.indexOf(replica).ifPresent(tally::add);
      }
    });
    return new Quorum(table).isFact(tally.stake());
  }

  // --- Incoming requests ---

  /**
   * Sends a peer the finalized status of the message that it asks about, unless the message index
   * has none or the peer exceeds the rate limit. Always returns false, which tells the transport
   * not to wait for a completion callback.
   */
  synchronized boolean onRequest(ReplicaId from, PeerMessage.AskMessage request) {
    if (tryAcquire(from, RESPONSES_PER_SECOND_MAX, clockMillis.getAsLong())) {
      boolean _ = workers.offer(() -> respond(from, request));
    }
    return false;
  }

  private void respond(ReplicaId from, PeerMessage.AskMessage request) {
    try {
      List<EntryFact> facts = index.facts(request.stream(), request.index());
      if (!facts.isEmpty()) {
        peers.send(from, new PeerMessage.FactMessage(request.stream(), request.index(), facts));
      }
    } catch (StoreException unreadable) {
      // Safe to ignore: other replicas will respond to the peer, and the REST API reports disk
      // errors when it reads the index.
    }
  }

  private boolean tryAcquire(ReplicaId replica, int perSecondMax, long now) {
    if (now >= secondEndsAtMillis) {
      counts.clear();
      secondEndsAtMillis = now + SECOND_MILLIS;
    }
    return counts.merge(replica, 1, Integer::sum) <= perSecondMax;
  }
}
