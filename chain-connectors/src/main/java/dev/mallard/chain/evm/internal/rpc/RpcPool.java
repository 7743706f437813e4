package dev.mallard.chain.evm.internal.rpc;

import dev.mallard.chain.ChainHealth;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.EndpointStatus;
import dev.mallard.chain.FailureKind;
import dev.mallard.chain.evm.ChainProfile;
import dev.mallard.chain.evm.RpcEnvironment;
import dev.mallard.chain.evm.RpcLimits;
import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.chain.internal.Agreement;
import dev.mallard.stake.RsmId;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The RPC endpoints of one chain, with failover. Each read runs from start to finish against a
 * single endpoint, and starts over at the next endpoint after a fault. The healthy endpoints are
 * tried first, in their configured order, then the faulty ones. Thread-safe.
 */
public final class RpcPool {

  /**
   * How many times a read tries an endpoint that lags or gives inconsistent responses, since such
   * faults are often transient.
   */
  private static final int ROUNDS_MAX = 4;

  private static final Duration ROUND_PAUSE = Duration.ofMillis(150);
  private static final Logger LOG = LoggerFactory.getLogger(RpcPool.class);

  private final RsmId chain;
  private final int quorum;
  private final RpcEnvironment.Timer timer;
  private final Executor background;
  private final List<EndpointState> endpoints;
  private final ChainTip tip = new ChainTip();
  private final AtomicLong suspectReads = new AtomicLong();
  private volatile EndpointState inUse;
  private volatile Runnable beforeRead = () -> {};

  /** Creates a pool for a command, with a quorum of one and no background threads. */
  public RpcPool(RsmId chain, List<RpcEndpoint> endpoints, RpcLimits limits, InstantSource clock) {
    this(chain, endpoints, limits, clock, 1, RpcEnvironment.Timer.SYSTEM, Runnable::run);
  }

  public RpcPool(
      RsmId chain,
      List<RpcEndpoint> endpoints,
      RpcLimits limits,
      InstantSource clock,
      int quorum,
      RpcEnvironment.Timer timer,
      Executor background) {
    if (quorum < 1 || quorum > endpoints.size()) {
      throw new IllegalArgumentException(
          "a quorum of " + quorum + " is not between 1 and the " + endpoints.size() + " RPC URLs");
    }
    this.chain = chain;
    this.quorum = quorum;
    this.timer = timer;
    this.background = background;
    this.endpoints =
        endpoints.stream().map(rpc -> new EndpointState(rpc, chain, limits, clock)).toList();
    this.inUse = this.endpoints.getFirst();
  }

  /**
   * Returns a pool with default limits and a quorum of one, for code that reads a chain without
   * creating a {@code ChainConnector}.
   */
  public static RpcPool of(RsmId chain, List<URI> rpcUrls, ChainProfile profile) {
    return of(chain, rpcUrls, profile, 1);
  }

  public static RpcPool of(RsmId chain, List<URI> rpcUrls, ChainProfile profile, int quorum) {
    RpcLimits limits = RpcLimits.DEFAULT;
    List<RpcEndpoint> endpoints =
        rpcUrls.stream()
            .map(url -> new HttpEndpoint(url, limits.requestTimeout(), limits.responseBytesMax()))
            .map(http -> new RpcEndpoint(http, new JsonRpcWire(), limits.requestTimeout(), profile))
            .toList();
    return new RpcPool(
        chain,
        endpoints,
        limits,
        InstantSource.system(),
        quorum,
        RpcEnvironment.Timer.SYSTEM,
        Runnable::run);
  }

  public RsmId chain() {
    return chain;
  }

  /** An operation that reads and validates a value at one endpoint. */
  @FunctionalInterface
  public interface Reading<T> {
    T from(RpcEndpoint endpoint) throws EndpointFaultException;
  }

  /** Decodes a value from the result of a contract call. */
  @FunctionalInterface
  public interface Decoder<T> {
    T from(AbiReader words) throws EndpointFaultException;
  }

  /** Derives one result from the responses of several endpoints. */
  @FunctionalInterface
  public interface Collector<T, R> {

    /** Adds one endpoint's response. Returns the result if no further endpoint is needed. */
    Optional<R> add(EndpointState endpoint, T response);

    /**
     * Called after each pass over a group of endpoints (healthy ones first, then faulty ones) in
     * which {@link #add} gave no result. Returns the result if the responses so far are enough.
     */
    default Optional<R> conclude() {
      return Optional.empty();
    }

    /**
     * Returns the endpoint whose response became the result, which the pool then reports as being
     * in use. If this returns empty, the pool reports the first endpoint that responded.
     */
    default Optional<EndpointState> source() {
      return Optional.empty();
    }
  }

  /**
   * Runs a read at one endpoint after another, and returns the first result that {@code reading}
   * does not reject. The result rests on a single endpoint: use {@link #confirmed} for a value that
   * decides what the node attests or prunes.
   *
   * @param description completes the error message "could not read …"
   * @throws ChainUnavailableException if no endpoint gives a result; its cause is the most severe
   *     fault
   */
  public <T> T read(String description, Reading<T> reading) throws ChainUnavailableException {
    return collect(
        description, reading, (Collector<T, T>) (endpoint, response) -> Optional.of(response));
  }

  /**
   * Runs a read until a quorum of endpoints gives equal results ([OUT-5]). It fails as {@link
   * #read} does.
   */
  public <T> T confirmed(String description, Reading<T> reading) throws ChainUnavailableException {
    Agreement<EndpointState, T> agreement = new Agreement<>(quorum, Agreement::ifEqual, _ -> {});
    return collect(description, reading, agreement::add);
  }

  /**
   * Reads a constant on which this node's signatures depend, as {@link #confirmed} does. The caller
   * keeps the value, so a wrong result would never be corrected. With a quorum of one, the endpoint
   * must therefore give the same result twice.
   */
  public <T> T confirmedConstant(String description, Reading<T> reading)
      throws ChainUnavailableException {
    return confirmedChange(description, null, reading);
  }

  /**
   * Like {@link #confirmedConstant}, for a polled value that rarely changes.
   *
   * @param known the previous result; a result that equals it is accepted without a second request
   */
  public <T> T confirmedChange(String description, @Nullable T known, Reading<T> reading)
      throws ChainUnavailableException {
    return confirmed(
        description,
        endpoint -> {
          T result = reading.from(endpoint);
          if (quorum == 1
              && !result.equals(known)
              && !result.equals(readAgain(endpoint, reading))) {
            throw new EndpointFaultException.Suspect(
                "a second request returned a different result");
          }
          return result;
        });
  }

  /**
   * Repeats a read that has just succeeded at this endpoint. The repetition gets several attempts,
   * because a load balancer may send it to another backend, which fails.
   */
  public static <T> T readAgain(RpcEndpoint endpoint, Reading<T> reading)
      throws EndpointFaultException {
    for (int round = 1; ; round++) {
      try {
        return reading.from(endpoint);
      } catch (EndpointFaultException fault) {
        if (round == ROUNDS_MAX || fault.isConclusive()) {
          throw fault;
        }
      }
    }
  }

  /**
   * Runs a read by block hash until a quorum of endpoints agrees. Correct endpoints cannot differ
   * on such a read, so an outvoted endpoint is marked as faulty.
   */
  public <T> T confirmedByHash(String description, Reading<T> reading, Agreement.Merge<T> merge)
      throws ChainUnavailableException {
    Agreement<EndpointState, T> agreement =
        new Agreement<>(quorum, merge, endpoint -> endpoint.onOutvoted(description));
    return collect(description, reading, agreement::add);
  }

  /**
   * Runs a read at one endpoint after another, and passes each response to {@code collector} until
   * that returns a result.
   */
  public <T, R> R collect(String description, Reading<T> reading, Collector<T, R> collector)
      throws ChainUnavailableException {
    return collect(description, reading, collector, groups(false));
  }

  /**
   * Runs a read like {@link #collect}, but as a last resort also tries the endpoints that appear to
   * be on a fork or on another chain.
   */
  public <T, R> R collectAnywhere(String description, Reading<T> reading, Collector<T, R> collector)
      throws ChainUnavailableException {
    return collect(description, reading, collector, groups(true));
  }

  private <T, R> R collect(
      String description,
      Reading<T> reading,
      Collector<T, R> collector,
      List<List<EndpointState>> groups)
      throws ChainUnavailableException {
    beforeRead.run();
    Responses responses = new Responses();
    try {
      for (List<EndpointState> group : groups) {
        List<EndpointState> open = group;
        for (int round = 1; !open.isEmpty(); round++) {
          Optional<R> result = round(open, reading, collector, responses);
          if (result.isPresent()) {
            inUse = collector.source().orElse(responses.served.getFirst());
            return result.get();
          }
          open = open.stream().filter(responses::hasTransientFault).toList();
          open = !open.isEmpty() && round < ROUNDS_MAX && pause(ROUND_PAUSE) ? open : List.of();
        }
      }
      // No group gave a result. As a last resort, retry the endpoints that were healthy before this
      // read but unreachable during it.
      List<EndpointState> unreachable =
          groups.getFirst().stream().filter(responses::wasUnreachable).toList();
      return round(unreachable, reading, collector, responses)
          .orElseThrow(() -> responses.unavailable(description));
    } finally {
      responses.faults.forEach((endpoint, fault) -> onFailure(endpoint, description, fault));
    }
  }

  private <T, R> Optional<R> round(
      List<EndpointState> open,
      Reading<T> reading,
      Collector<T, R> collector,
      Responses responses) {
    for (EndpointState endpoint : open) {
      try {
        T response = endpoint.read(reading);
        endpoint.onSuccess();
        responses.faults.remove(endpoint);
        responses.served.add(endpoint);
        Optional<R> result = collector.add(endpoint, response);
        if (result.isPresent()) {
          return result;
        }
      } catch (EndpointFaultException fault) {
        responses.faults.put(endpoint, fault);
      }
    }
    return collector.conclude();
  }

  /**
   * Returns the endpoints in groups, in the order to try them: healthy ones, faulty ones whose last
   * read succeeded, and faulty ones whose last read failed. A fourth group holds the endpoints on a
   * fork or on another chain. It is empty unless {@code withForeign} is set or the remaining
   * endpoints are too few for a quorum.
   */
  private List<List<EndpointState>> groups(boolean withForeign) {
    List<EndpointState> healthy = new ArrayList<>();
    List<EndpointState> faulty = new ArrayList<>();
    List<EndpointState> failedLast = new ArrayList<>();
    List<EndpointState> foreign = new ArrayList<>();
    for (EndpointState endpoint : endpoints) {
      if (endpoint.servesReads()) {
        healthy.add(endpoint);
      } else if (endpoint.isForeign()) {
        foreign.add(endpoint);
      } else {
        (endpoint.hasFailedLast() ? failedLast : faulty).add(endpoint);
      }
    }
    boolean lacksQuorum = endpoints.size() - foreign.size() < quorum;
    return List.of(healthy, faulty, failedLast, withForeign || lacksQuorum ? foreign : List.of());
  }

  /** Returns the endpoints in the order in which a read tries them. */
  public List<EndpointState> candidates() {
    return groups(false).stream().flatMap(List::stream).toList();
  }

  private void onFailure(EndpointState endpoint, String description, EndpointFaultException fault) {
    if (fault instanceof EndpointFaultException.Suspect
        || fault instanceof EndpointFaultException.Forked) {
      suspectReads.incrementAndGet();
    }
    endpoint.onFailure(fault);
    LOG.debug(
        "chain {}: {} failed to read {}: {}",
        chain,
        endpoint.name(),
        description,
        fault.getMessage());
  }

  /** The endpoints that responded during one read, and the faults of the others. */
  private final class Responses {
    final List<EndpointState> served = new ArrayList<>();
    final Map<EndpointState, EndpointFaultException> faults = new LinkedHashMap<>();

    boolean hasTransientFault(EndpointState endpoint) {
      @Nullable EndpointFaultException fault = faults.get(endpoint);
      return fault != null && fault.isTransient();
    }

    boolean wasUnreachable(EndpointState endpoint) {
      return faults.get(endpoint) instanceof EndpointFaultException.Unreachable;
    }

    ChainUnavailableException unavailable(String description) {
      StringBuilder message =
          new StringBuilder("chain " + chain + ": could not read " + description);
      if (!served.isEmpty()) {
        message.append("; fewer than rpc-quorum = ").append(quorum).append(" endpoints confirm it");
      }
      for (EndpointState endpoint : endpoints) {
        @Nullable EndpointFaultException fault = faults.get(endpoint);
        String problem = fault == null ? endpoint.status(false).detail() : fault.getMessage();
        if (!served.contains(endpoint)) {
          message.append("; ").append(endpoint.name()).append(": ").append(problem);
        } else if (served.size() > 1) {
          message.append("; ").append(endpoint.name()).append(": differs from another endpoint");
        }
      }
      message.append(". Check the chain's node, or add another RPC URL");
      return new ChainUnavailableException(kind(), message.toString(), mostSevereFault());
    }

    /**
     * Returns the missing step of the bridge's set-up that an endpoint has reported, or {@code
     * OTHER} if there is none. One endpoint's report suffices, because an unreachable backup
     * endpoint must not hide it.
     */
    private FailureKind kind() {
      for (EndpointFaultException fault : faults.values()) {
        if (fault instanceof EndpointFaultException.NotSetUp missing
            && missing.kind() != FailureKind.OTHER) {
          return missing.kind();
        }
      }
      return FailureKind.OTHER;
    }

    /**
     * Returns the most severe fault: an inconsistent response first, then a fork that a quorum
     * reports, then a stale or failing endpoint. A fork that fewer endpoints report normally counts
     * as an inconsistent response.
     */
    private EndpointFaultException mostSevereFault() {
      List<EndpointFaultException> all = List.copyOf(faults.values());
      List<EndpointFaultException> forks =
          all.stream().filter(EndpointFaultException.Forked.class::isInstance).toList();
      Optional<EndpointFaultException> suspect =
          all.stream().filter(EndpointFaultException.Suspect.class::isInstance).findFirst();
      if (suspect.isPresent()) {
        return suspect.get();
      }
      // An endpoint's fork report is not credible if other endpoints have finalized more blocks on
      // the node's chain since that report. Otherwise, a backup endpoint stuck on a fork would
      // look like a reorg whenever the good endpoint fails.
      Optional<EndpointFaultException> other =
          all.stream().filter(fault -> !forks.contains(fault)).findFirst();
      List<EndpointFaultException> credible =
          faults.entrySet().stream()
              .filter(it -> forks.contains(it.getValue()) && !it.getKey().isForkOverruled())
              .map(Map.Entry::getValue)
              .toList();
      if (credible.size() >= quorum) {
        return credible.getFirst();
      }
      if (credible.size() < forks.size() && other.isPresent()) {
        return other.get();
      }

      if (forks.size() >= quorum) {
        return forks.getFirst();
      }
      if (!forks.isEmpty() || all.isEmpty()) {
        return new EndpointFaultException.Suspect("the endpoints disagree");
      }
      return all.stream()
          .filter(EndpointFaultException.Behind.class::isInstance)
          .findFirst()
          .orElseGet(all::getLast);
    }
  }

  /** Sleeps for the given duration. Returns false if the thread was interrupted. */
  public boolean pause(Duration duration) {
    try {
      timer.sleep(duration);
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Sets the task that runs at the start of each read. The task must not block. */
  public void beforeEachRead(Runnable task) {
    beforeRead = task;
  }

  public void inBackground(Runnable task) {
    background.execute(task);
  }

  public int quorum() {
    return quorum;
  }

  public ChainTip tip() {
    return tip;
  }

  /** Returns all endpoints in their configured order. */
  public List<EndpointState> endpoints() {
    return endpoints;
  }

  /** Returns the index of the endpoint that served the last read. */
  public int indexInUse() {
    return endpoints.indexOf(inUse);
  }

  public ChainHealth health() {
    EndpointState used = inUse;
    return new ChainHealth(
        endpoints.stream().map(e -> e.health(e == used)).toList(), suspectReads.get());
  }

  public List<EndpointStatus> statuses() {
    EndpointState used = inUse;
    return endpoints.stream().map(e -> e.status(e == used)).toList();
  }
}
