package dev.mallard.chain.evm;

import dev.mallard.chain.ChainHealth;
import dev.mallard.chain.EndpointStatus;
import dev.mallard.chain.EndpointStatus.State;
import dev.mallard.chain.OutboxRead;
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
 * The one record of how an endpoint behaves. Selection, failover and status all derive from its
 * {@link State}.
 *
 * <p>A read that proves a fault sets the state at once. Any other failed read only makes a check
 * due ({@link EndpointCheck}), which decides. Only a passed check makes a faulty endpoint healthy
 * again, and checks never stop, so no state outlasts its cause. Thread-safe.
 */
final class EndpointState {

  /** The time between two checks of a healthy endpoint. */
  static final Duration CHECK_INTERVAL = Duration.ofSeconds(20);

  private static final Duration FIRST_CHECK_DELAY = Duration.ofSeconds(5);

  /** How long a fault is shown that a check cannot reproduce, unless it recurs. */
  private static final Duration HOLD = Duration.ofSeconds(30);

  /** An endpoint whose state alternates would fill the log. */
  private static final Duration LOG_PAUSE = Duration.ofMinutes(10);

  private static final Logger LOG = LoggerFactory.getLogger(EndpointState.class);

  private final RpcEndpoint endpoint;
  private final RsmId chain;
  private final RpcLimits limits;
  private final InstantSource clock;

  private volatile boolean isChainIdChecked;
  private State state = State.UNCHECKED;
  private String detail = "";
  private Instant heldUntil = Instant.MIN;
  private Instant checkDueAt;
  private boolean isChecking;

  /** Faults since it last stayed healthy from one check to the next; they space out the checks. */
  private int faultsInARow;

  private long failures;
  private String lastError = "";
  private Instant quietUntil = Instant.MIN;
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

  String name() {
    return endpoint.name();
  }

  /** A URL may lead to another chain at any time, so every surprise checks the chain id again. */
  <T> T read(RpcPool.Reading<T> reading) throws EndpointFaultException {
    if (!isChainIdChecked) {
      requireChainId(endpoint);
    }
    try {
      return reading.from(endpoint);
    } catch (EndpointFaultException.Forked
        | EndpointFaultException.Behind
        | EndpointFaultException.Suspect surprise) {
      requireChainId(endpoint);
      if (surprise instanceof EndpointFaultException.Forked forked) {
        onFork(forked.fork());
      }
      throw surprise;
    }
  }

  private void requireChainId(RpcEndpoint rpc) throws EndpointFaultException {
    isChainIdChecked = false;
    RpcEndpoint.requireChainId(rpc.ask(RpcCall.chainId()), chain);
    isChainIdChecked = true;
  }

  synchronized State state() {
    return state;
  }

  /** Whether it is on another chain, so that nothing it says is of use. */
  synchronized boolean isForeign() {
    return state == State.FORKED || state == State.WRONG_CHAIN;
  }

  /**
   * Endpoints have finalized a further block on the node's chain, which speaks against a fork that
   * this one reports. Repeating an old block would not: a stalled endpoint does that after a reorg.
   */
  synchronized void onFinalityAdvanced(Set<RpcEndpoint> confirming) {
    isForkOverruled = !confirming.contains(endpoint) && (isForkOverruled || state == State.FORKED);
  }

  /** Whether the node's chain has gone on at other endpoints since this one reported its fork. */
  synchronized boolean isForkOverruled() {
    return isForkOverruled;
  }

  /** Another block at the same height is a new fork, which no endpoint has contradicted yet. */
  private synchronized void onFork(OutboxRead.FinalityBroken reported) {
    if (fork != null && fork.expected().equals(reported.expected()) && !fork.equals(reported)) {
      isForkOverruled = false;
    }
    fork = reported;
  }

  /** Whether reads prefer it to the faulty endpoints. */
  synchronized boolean servesReads() {
    return state.isSound() || state == State.REFUSING;
  }

  synchronized boolean hasFailedLast() {
    return !lastError.isEmpty();
  }

  // --- reads and transactions ---

  synchronized void onSuccess() {
    lastError = "";
    if (state == State.UNCHECKED) {
      state = State.HEALTHY;
    }
  }

  /** A read has given up on this endpoint. */
  synchronized void onFailure(EndpointFaultException fault) {
    isChainIdChecked = false;
    failures++;
    lastError = String.valueOf(fault.getMessage());
    if (!servesReads()) {
      return; // its checks are due already, and know more
    }
    if (fault.isConclusive()) {
      onFault(fault.state(), lastError);
    } else {
      checkSoon();
    }
  }

  /** Something suggests a fault. */
  synchronized void checkSoon() {
    Instant soon = clock.instant().plus(limits.backoffMin());
    checkDueAt = soon.isBefore(checkDueAt) ? soon : checkDueAt;
  }

  /** Its response differs from one that a quorum of endpoints gave. */
  synchronized void onOutvoted(String what) {
    if (!isForeign()) {
      onFault(State.INCONSISTENT, "a quorum of endpoints contradicts it about " + what);
      heldUntil = clock.instant().plus(HOLD);
    }
  }

  /** It refused a transaction that another endpoint accepted. */
  synchronized void onRefusal(String response) {
    if (servesReads()) {
      enter(State.REFUSING, "it refused a transaction that another endpoint accepted: " + response);
      heldUntil = clock.instant().plus(HOLD);
    }
  }

  // --- checks ---

  /** Returns true if a check is due; the caller then owes {@link #onChecked}. */
  synchronized boolean beginCheck() {
    if (isChecking || clock.instant().isBefore(checkDueAt)) {
      return false;
    }
    isChecking = true;
    isChainIdChecked = false;
    return true;
  }

  synchronized void onChecked(Optional<EndpointFaultException> fault) {
    isChecking = false;
    Instant now = clock.instant();
    if (fault.isPresent()) {
      onFault(fault.get().state(), String.valueOf(fault.get().getMessage()));
    } else if (now.isBefore(heldUntil)) {
      checkDueAt = heldUntil;
    } else {
      faultsInARow = state.isSound() ? 0 : faultsInARow;
      lastError = "";
      enter(State.HEALTHY, "");
      checkDueAt = now.plus(CHECK_INTERVAL);
    }
  }

  private void onFault(State next, String why) {
    enter(next, why);
    heldUntil = Instant.MIN;
    checkDueAt = clock.instant().plus(limits.backoff(faultsInARow++));
  }

  private void enter(State next, String why) {
    Instant now = clock.instant();
    if (next.isSound() && isFaultLogged) {
      isFaultLogged = false;
      LOG.info("chain {}: {} has recovered", chain, name());
    } else if (!next.isSound() && next != state && !now.isBefore(quietUntil)) {
      isFaultLogged = true;
      quietUntil = now.plus(LOG_PAUSE);
      LOG.info("chain {}: {} has a fault: {}", chain, name(), why);
    }
    isForkOverruled &= !next.isSound();
    state = next;
    detail = why;
  }

  // --- views ---

  synchronized ChainHealth.Endpoint row(boolean isInUse) {
    return new ChainHealth.Endpoint(name(), isInUse, failures, lastError);
  }

  synchronized EndpointStatus status(boolean isInUse) {
    return new EndpointStatus(name(), state, isInUse, detail);
  }
}
