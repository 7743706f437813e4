package dev.mallard.chain.evm.internal.rpc;

import dev.mallard.chain.ChainHealth;
import dev.mallard.chain.EndpointStatus;
import dev.mallard.chain.EndpointStatus.State;
import dev.mallard.chain.OutboxRead;
import dev.mallard.chain.evm.RpcLimits;
import dev.mallard.chain.evm.internal.read.EndpointCheck;
import dev.mallard.stake.RsmId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the health of one endpoint. Endpoint selection, failover and status reports all derive
 * from its {@link State}.
 *
 * <p>A read that proves a fault sets the state immediately. Any other failed read only schedules an
 * {@link EndpointCheck}, whose result decides. Only a passed check makes a faulty endpoint healthy
 * again. Checks continue in every state, so an endpoint can recover from any fault. Thread-safe.
 */
public final class EndpointState {

  /** The time between two health checks of an endpoint that has no fault. */
  static final Duration CHECK_INTERVAL = Duration.ofSeconds(20);

  /** The longest time between two checks of a healthy endpoint while the node is idle. */
  private static final Duration IDLE_CHECK_INTERVAL = Duration.ofSeconds(60);

  private static final Duration FIRST_CHECK_DELAY = Duration.ofSeconds(5);

  /**
   * How long an endpoint counts as faulty after a quorum has contradicted it, or after it has
   * refused a transaction that another endpoint accepted. Health checks cannot detect these faults,
   * so passing a check does not end this time early.
   */
  private static final Duration FAULT_HOLD_TIME = Duration.ofSeconds(30);

  /**
   * The minimum time between two logged faults, so that a flapping endpoint does not fill the log.
   */
  private static final Duration FAULT_LOG_INTERVAL = Duration.ofMinutes(10);

  private static final Logger LOG = LoggerFactory.getLogger(EndpointState.class);

  private final RpcEndpoint endpoint;
  private final RsmId chain;
  private final RpcLimits limits;
  private final InstantSource clock;

  private volatile boolean isChainIdChecked;
  private State state = State.UNCHECKED;
  private String detail = "";
  private Instant faultyUntil = Instant.MIN;
  private Instant checkDueAt;
  private boolean isChecking;

  /**
   * The time until which a routine health check may be postponed while the node is idle. Any sign
   * of a fault ends the postponement.
   */
  private Instant mayWaitUntil = Instant.MIN;

  /**
   * The number of recent faults, which sets the back-off between health checks. It is reset when an
   * endpoint that is already healthy passes a check.
   */
  private int faultsInARow;

  private long failures;
  private long timesFaulty;
  private String lastError = "";
  private Instant nextFaultLogAt = Instant.MIN;
  private boolean isFaultLogged;
  private OutboxRead.@Nullable FinalityBroken fork;
  private boolean isForkOverruled;

  EndpointState(RpcEndpoint endpoint, RsmId chain, RpcLimits limits, InstantSource clock) {
    this.endpoint = endpoint;
    this.chain = chain;
    this.limits = limits;
    this.clock = clock;
    this.checkDueAt = clock.instant().plus(FIRST_CHECK_DELAY);
  }

  public String name() {
    return endpoint.name();
  }

  public boolean isOf(RpcEndpoint other) {
    return endpoint.equals(other);
  }

  /** Returns a number that rises with every failed read and every failed check. */
  public synchronized long faults() {
    return failures + timesFaulty;
  }

  /**
   * Runs a read at this endpoint, after verifying the chain id if necessary. A URL may start to
   * serve another chain at any time, so a forked, stale or inconsistent response causes the chain
   * id to be verified again.
   */
  public <T> T read(RpcPool.Reading<T> reading) throws EndpointFaultException {
    if (!isChainIdChecked) {
      requireChainId(endpoint);
    }
    try {
      return reading.from(endpoint);
    } catch (EndpointFaultException.Forked
        | EndpointFaultException.Behind
        | EndpointFaultException.Suspect fault) {
      requireChainId(endpoint);
      if (fault instanceof EndpointFaultException.Forked forked) {
        onFork(forked.fork());
      }
      throw fault;
    }
  }

  private void requireChainId(RpcEndpoint rpc) throws EndpointFaultException {
    isChainIdChecked = false;
    RpcEndpoint.requireChainId(rpc.send(RpcCall.chainId()), chain);
    isChainIdChecked = true;
  }

  /**
   * Returns whether the endpoint is on a fork or on another chain, which makes all its responses
   * unusable.
   */
  synchronized boolean isForeign() {
    return state == State.FORKED || state == State.WRONG_CHAIN;
  }

  /**
   * Records that the {@code confirming} endpoints report a new finalized block on the chain that
   * the node follows. If this endpoint reports a fork and is not among them, its report counts as
   * overruled. Only a new block can overrule a fork, because after a real reorg a stalled endpoint
   * would still confirm the old blocks.
   */
  public synchronized void onFinalityAdvanced(Set<RpcEndpoint> confirming) {
    isForkOverruled = !confirming.contains(endpoint) && (isForkOverruled || state == State.FORKED);
  }

  /**
   * Returns whether other endpoints have finalized further blocks on the node's chain since this
   * endpoint reported its fork.
   */
  synchronized boolean isForkOverruled() {
    return isForkOverruled;
  }

  /**
   * Records that this endpoint reports a finalized block as replaced. If it now names a different
   * replacement for the same block, that is a new fork, so other endpoints' progress on the node's
   * chain no longer counts as evidence against the report.
   */
  private synchronized void onFork(OutboxRead.FinalityBroken reported) {
    if (fork != null && fork.expected().equals(reported.expected()) && !fork.equals(reported)) {
      isForkOverruled = false;
    }
    fork = reported;
  }

  /**
   * Returns whether the endpoint is fit for reads, so that they try it before the faulty endpoints.
   */
  public synchronized boolean servesReads() {
    return state.isSound() || state == State.REFUSING;
  }

  synchronized boolean hasFailedLast() {
    return !lastError.isEmpty();
  }

  // --- outcomes of reads and of sent transactions ---

  synchronized void onSuccess() {
    lastError = "";
    if (state == State.UNCHECKED) {
      state = State.HEALTHY;
    }
  }

  /** Records that a read has failed at this endpoint, after any retries. */
  synchronized void onFailure(EndpointFaultException fault) {
    isChainIdChecked = false;
    failures++;
    lastError = String.valueOf(fault.getMessage());
    if (!servesReads()) {
      return; // It is already marked as faulty, and its next health check updates the state.
    }
    if (fault.isConclusive()) {
      onFault(fault.state(), lastError);
    } else {
      checkSoon();
    }
  }

  /** Schedules the next health check early, because a fault is suspected. */
  public synchronized void checkSoon() {
    mayWaitUntil = Instant.MIN;
    Instant soon = clock.instant().plus(limits.backoffMin());
    checkDueAt = soon.isBefore(checkDueAt) ? soon : checkDueAt;
  }

  /**
   * Marks the endpoint as inconsistent, because its response differs from that of a quorum of
   * endpoints. Does nothing if it is already marked as being on a fork or on another chain.
   */
  synchronized void onOutvoted(String description) {
    if (!isForeign()) {
      onFault(State.INCONSISTENT, "a quorum of endpoints disagrees with it on " + description);
      faultyUntil = clock.instant().plus(FAULT_HOLD_TIME);
    }
  }

  /** Records that the endpoint refused a transaction that another endpoint accepted. */
  public synchronized void onRefusal(String response) {
    if (servesReads()) {
      enter(State.REFUSING, "it refused a transaction that another endpoint accepted: " + response);
      faultyUntil = clock.instant().plus(FAULT_HOLD_TIME);
    }
  }

  // --- health checks ---

  /**
   * If a health check is due and none is running, marks one as running and returns true. The caller
   * must then perform the check and call {@link #onChecked}.
   *
   * @param mayWait whether a routine check of a healthy endpoint may wait for {@link
   *     #IDLE_CHECK_INTERVAL}
   */
  public synchronized boolean beginCheck(boolean mayWait) {
    Instant now = clock.instant();
    if (isChecking || now.isBefore(checkDueAt) || (mayWait && now.isBefore(mayWaitUntil))) {
      return false;
    }
    mayWaitUntil = state.isSound() ? now.plus(IDLE_CHECK_INTERVAL) : Instant.MIN;
    isChecking = true;
    isChainIdChecked = false;
    return true;
  }

  public synchronized void onChecked(Optional<EndpointFaultException> fault) {
    isChecking = false;
    Instant now = clock.instant();
    if (fault.isPresent()) {
      onFault(fault.get().state(), String.valueOf(fault.get().getMessage()));
    } else if (now.isBefore(faultyUntil)) {
      checkDueAt = faultyUntil;
    } else {
      faultsInARow = state.isSound() ? 0 : faultsInARow;
      lastError = "";
      enter(State.HEALTHY, "");
      checkDueAt = now.plus(CHECK_INTERVAL);
    }
  }

  private void onFault(State next, String reason) {
    timesFaulty++;
    enter(next, reason);
    faultyUntil = Instant.MIN;
    checkDueAt = clock.instant().plus(RpcBackoff.delay(limits, faultsInARow++));
  }

  private void enter(State next, String reason) {
    Instant now = clock.instant();
    if (next.isSound() && isFaultLogged) {
      isFaultLogged = false;
      LOG.info("chain {}: {} has recovered", chain, name());
    } else if (!next.isSound() && next != state && !now.isBefore(nextFaultLogAt)) {
      isFaultLogged = true;
      nextFaultLogAt = now.plus(FAULT_LOG_INTERVAL);
      LOG.info("chain {}: {} has a fault: {}", chain, name(), reason);
    }
    isForkOverruled &= !next.isSound();
    mayWaitUntil = next.isSound() ? mayWaitUntil : Instant.MIN;
    state = next;
    detail = reason;
  }

  // --- status reports ---

  synchronized ChainHealth.Endpoint health(boolean isInUse) {
    return new ChainHealth.Endpoint(name(), isInUse, failures, lastError);
  }

  synchronized EndpointStatus status(boolean isInUse) {
    return new EndpointStatus(name(), state, isInUse, detail);
  }
}
