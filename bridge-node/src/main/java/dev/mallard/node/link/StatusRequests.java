package dev.mallard.node.link;

import dev.mallard.chain.EntryFact.Refund;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.Outcome;
import dev.mallard.picsou.internal.limit.BoundedMap;
import dev.mallard.picsou.internal.replica.Witnesses;
import dev.mallard.picsou.internal.wire.PeerMessage.StatusResponse;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.internal.Backoff;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Schedules the status requests to the nodes of one chain, and tallies their responses. A response
 * is accepted once replicas with r + 1 stake agree on it. One of them must be correct, so Byzantine
 * replicas cannot forge a status. Thread-safe; the caller sends the requests, because the transport
 * takes its own lock and nesting the two could deadlock.
 */
final class StatusRequests {
  /** The maximum number of tracked messages; the most recently used are kept ([G-4]). */
  private static final int TRACKED_MAX = 1_024;

  /**
   * The maximum number of requests per second, regardless of the load from API clients. Each
   * request goes to all of the chain's replicas.
   */
  static final int REQUESTS_PER_SECOND_MAX = 8;

  /**
   * The limit per second for requests that are sent from the queue. It leaves a part of {@link
   * #REQUESTS_PER_SECOND_MAX} for the messages that clients are reading at that moment.
   */
  private static final int QUEUED_PER_SECOND_MAX = 6;

  /** The initial timeout before a request is repeated. It doubles with each attempt. */
  static final int TIMEOUT_MILLIS = 2_000;

  static final int TIMEOUT_MILLIS_MAX = 30_000;

  /**
   * How long an unanswered request is retried after the message's last read. This is long enough
   * for chains that take 15 minutes to finalize.
   */
  static final int EXPIRY_MILLIS = 30 * 60_000;

  /**
   * A message's status request counts as unanswered once this time has passed and {@link
   * #UNANSWERED_ATTEMPTS} attempts have brought no complete response.
   */
  static final int UNANSWERED_MILLIS = 15_000;

  private static final int UNANSWERED_ATTEMPTS = 3;

  /**
   * How long an accepted status counts as up to date, if its senders have declared that their chain
   * has finalized nothing else about the message.
   */
  static final int CURRENT_MILLIS = 2 * TIMEOUT_MILLIS_MAX;

  private final ReplicaId self;
  private final Supplier<StakeTable> validators;
  private final LongSupplier clockMillis;
  private final StatusQuota quota = new StatusQuota();
  private final Map<MessageId, Request> requests = BoundedMap.lru(TRACKED_MAX);

  private static final class Request {
    /**
     * Each replica's latest response, so that a replica that lags behind its chain can agree with
     * the others once it has caught up.
     */
    private final Map<ReplicaId, StatusResponse> responses = new HashMap<>();

    /**
     * Each replica's latest report of the message's refund, which {@link #onRefundReport} tallies
     * separately from the other responses.
     */
    private final Map<ReplicaId, StatusResponse> refundReports = new HashMap<>();

    /** Whether the request is sent when it is due. */
    private boolean isQueued;

    private boolean acceptsResponses;
    private boolean acceptsRefundReports;
    private boolean wasAnswered;
    private boolean needsResponse;

    /**
     * Whether the message is a token route's transfer. Only the replicas that are configured with
     * that route can report its payout.
     */
    private boolean isRoute;

    private long readAtMillis;
    private long retryAtMillis;
    private int timeoutMillis = TIMEOUT_MILLIS;

    /** The number of requests since the last complete response. */
    private int attempts;

    private long firstAttemptMillis;
    private Optional<StatusResponse> stored = Optional.empty();
    private long currentUntilMillis = Long.MIN_VALUE;

    Request(long nowMillis) {
      retryAtMillis = nowMillis;
    }
  }

  StatusRequests(ReplicaId self, Supplier<StakeTable> validators, LongSupplier clockMillis) {
    this.self = self;
    this.validators = validators;
    this.clockMillis = clockMillis;
  }

  /**
   * Queues a request, and returns whether to send it at once.
   *
   * @param needsResponse whether a lack of reported events must not be taken to mean that the
   *     message is pending. This applies if the asked chain is known to have finalized an event of
   *     the message, or if pruned local blocks may show that
   * @param isRoute whether the message is known to be a transfer of a token route that this node
   *     lists
   */
  synchronized boolean add(MessageId message, boolean needsResponse, boolean isRoute) {
    long now = clockMillis.getAsLong();
    Request request = requests.computeIfAbsent(message, _ -> new Request(now));
    request.readAtMillis = now;
    request.isRoute |= isRoute;
    request.isQueued = true;
    if (needsResponse && !request.needsResponse) {
      // Count the attempts from zero, because the earlier requests may have been sent before the
      // asked chain had anything to report.
      request.needsResponse = true;
      request.attempts = 0;
    }
    if (request.stored.isEmpty()) {
      request.timeoutMillis = TIMEOUT_MILLIS;
    }
    return tryAttempt(request, REQUESTS_PER_SECOND_MAX, now);
  }

  /** Returns the queued requests to send now. Those that have been due longest go first. */
  synchronized List<MessageId> takeDue() {
    long now = clockMillis.getAsLong();
    requests.values().removeIf(request -> now - request.readAtMillis > EXPIRY_MILLIS);
    List<Map.Entry<MessageId, Request>> queued =
        requests.entrySet().stream()
            .filter(entry -> entry.getValue().isQueued && entry.getValue().retryAtMillis <= now)
            .sorted(Comparator.comparingLong(entry -> entry.getValue().retryAtMillis))
            .toList();
    List<MessageId> due = new ArrayList<>();
    for (Map.Entry<MessageId, Request> entry : queued) {
      if (!tryAttempt(entry.getValue(), QUEUED_PER_SECOND_MAX, now)) {
        break;
      }
      due.add(entry.getKey());
    }
    return due;
  }

  private boolean tryAttempt(Request request, int perSecondMax, long now) {
    if (now < request.retryAtMillis || !quota.tryAcquire(self, perSecondMax, now)) {
      return false;
    }
    if (request.attempts++ == 0) {
      request.firstAttemptMillis = now;
    }
    request.acceptsResponses = true;
    request.acceptsRefundReports = true;
    request.retryAtMillis = now + request.timeoutMillis;
    request.timeoutMillis = Backoff.next(request.timeoutMillis, TIMEOUT_MILLIS_MAX);
    return true;
  }

  /**
   * Counts a response, unless it was not requested.
   *
   * @param store queues accepted facts for the index without blocking, and returns whether it could
   */
  synchronized void onResponse(
      ReplicaId from, StatusResponse response, Predicate<StatusResponse> store) {
    Request request = requests.get(new MessageId(response.stream(), response.index()));
    if (request == null || !request.acceptsResponses) {
      return;
    }
    request.responses.put(from, response);
    boolean isComplete =
        !lacksPayout(from, request, response)
            && hasQuorum(
                responded(
                    request.responses, other -> other.agreesWith(response) && other.isComplete()));
    request.wasAnswered |= isComplete;
    if (response.facts().isEmpty()) {
      if (isComplete) {
        // Nothing has happened yet, so the request stays queued.
        request.attempts = 0;
        request.responses.values().removeIf(response::agreesWith);
      }
    } else if (hasQuorum(responded(request.responses, response::agreesWith))
        && store.test(response)) {
      onStored(request, response, isComplete);
    }
  }

  /**
   * Returns whether a destination replica reports a token route's transfer as executed, but reports
   * neither the payment nor a delay of its tokens.
   */
  private static boolean lacksPayout(ReplicaId from, Request request, StatusResponse response) {
    return request.isRoute
        && response.stream().destination().equals(from.rsm())
        && response.facts().stream()
            .anyMatch(fact ->
                fact.outcome().equals(Optional.of(Outcome.EXECUTED)) && fact.delay().isEmpty());
  }

  /**
   * Tallies what a response says about the message's refund, and about a failure of the sending
   * contract to handle the outcome. These have their own tally, because replicas that agree on the
   * other events may differ on them, as when only some are configured with a token route.
   */
  synchronized void onRefundReport(
      ReplicaId from, StatusResponse response, Predicate<StatusResponse> store) {
    Request request = requests.get(new MessageId(response.stream(), response.index()));
    // A replica that lacks blocks may have missed a retry or a release, so its report is ignored.
    // The exception is a paid refund, which nothing can change.
    boolean isCurrent = response.isComplete() || response.refund() == Refund.PAID;
    if (request == null || !request.acceptsRefundReports || !isCurrent) {
      return;
    }
    request.refundReports.put(from, response);
    if (hasQuorum(responded(request.refundReports, response::agreesOnRefund))
        && store.test(response)) {
      // Replicas that are not configured with a token route report no refund. If they reach a
      // quorum first, keep accepting the reports of the replicas that do read the route.
      boolean mayBeUnlisted = request.isRoute && response.refund() == Refund.NONE;
      request
          .refundReports
          .values()
          .removeIf(other -> !mayBeUnlisted || other.agreesOnRefund(response));
      request.acceptsRefundReports = mayBeUnlisted;
    }
  }

  private void onStored(Request request, StatusResponse response, boolean isComplete) {
    long now = clockMillis.getAsLong();
    request.isQueued = false;
    if (request.stored.filter(response::agreesWith).isEmpty()) {
      request.stored = Optional.of(response);
      request.currentUntilMillis = Long.MIN_VALUE;
    }
    // Close the request only after a complete response. After an incomplete one, replicas that have
    // read all blocks may still report later events.
    if (isComplete) {
      // Discard the tallied responses. Otherwise a Byzantine replica could later form a quorum by
      // echoing a lagging replica's outdated response. For a token route's transfer without a
      // delay, stay open, because replicas that read the route may still report a delayed refund.
      boolean mayBeUnlisted = request.isRoute && response.facts().getLast().delay().isEmpty();
      request.responses.values().removeIf(other -> !mayBeUnlisted || other.agreesWith(response));
      request.acceptsResponses = mayBeUnlisted;
      request.attempts = 0;
      request.currentUntilMillis = now + CURRENT_MILLIS;
    }
  }

  /**
   * Returns whether the replicas have given a complete response, and the accepted response has at
   * most {@code knownFacts} events, so that the caller's record already shows them.
   */
  synchronized boolean wasAnswered(MessageId message, long knownFacts) {
    Request request = requests.get(message);
    return request != null
        && request.wasAnswered
        && request.stored.map(agreed -> agreed.facts().size()).orElse(0) <= knownFacts;
  }

  /** Returns the recent complete response, if there is one. */
  synchronized Optional<StatusResponse> current(MessageId message) {
    Request request = requests.get(message);
    return request == null || clockMillis.getAsLong() >= request.currentUntilMillis
        ? Optional.empty()
        : request.stored;
  }

  /** Returns whether repeated requests have brought no complete response. */
  synchronized boolean isUnanswered(MessageId message) {
    Request request = requests.get(message);
    if (request == null || !hasTimedOut(message)) {
      return false;
    }
    return request.needsResponse
        || !hasQuorum(responded(request.responses, StatusResponse::isComplete));
  }

  synchronized boolean hasTimedOut(MessageId message) {
    Request request = requests.get(message);
    return request != null
        && request.attempts >= UNANSWERED_ATTEMPTS
        && clockMillis.getAsLong() - request.firstAttemptMillis >= UNANSWERED_MILLIS;
  }

  private static Predicate<ReplicaId> responded(
      Map<ReplicaId, StatusResponse> responses, Predicate<StatusResponse> match) {
    return replica -> Optional.ofNullable(responses.get(replica)).filter(match).isPresent();
  }

  private boolean hasQuorum(Predicate<ReplicaId> isWitness) {
    return Witnesses.suffice(validators.get(), isWitness);
  }
}
