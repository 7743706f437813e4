package dev.mallard.chain.evm;

import dev.mallard.chain.ChainHealth;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;

/**
 * What the pool remembers of one endpoint: whether it serves the right chain, and how it fared
 * lately. Whatever follows a failure may be another node: its chain id is asked again.
 */
final class EndpointState {
  /** Two endpoints that fail in turn would fill the log. */
  private static final Duration LOG_PAUSE = Duration.ofMinutes(10);

  private final RpcEndpoint endpoint;
  private final RsmId chain;
  private final RpcLimits limits;

  private volatile boolean chainChecked;
  private int failuresInARow;
  private long failures;
  private String lastError = "";
  private Instant restsUntil = Instant.MIN;
  private Instant quietUntil = Instant.MIN;

  EndpointState(RpcEndpoint endpoint, RsmId chain, RpcLimits limits) {
    this.endpoint = endpoint;
    this.chain = chain;
    this.limits = limits;
  }

  String name() {
    return endpoint.name();
  }

  <T> T read(RpcPool.Reading<T> reading) throws EndpointFaultException {
    if (!chainChecked) {
      checkChain();
    }
    return reading.from(endpoint);
  }

  private void checkChain() throws EndpointFaultException {
    BigInteger served = endpoint.ask(RpcCall.chainId()).object("the chain id").asQuantity();
    if (!served.equals(BigInteger.valueOf(chain.value()))) {
      throw new EndpointFaultException(
          "serves chain " + served + ", not " + chain + ": correct this RPC URL");
    }
    chainChecked = true;
  }

  synchronized boolean isRested(Instant now) {
    return !now.isBefore(restsUntil);
  }

  synchronized void onSuccess() {
    failuresInARow = 0;
    lastError = "";
    restsUntil = Instant.MIN;
  }

  synchronized void onFailure(EndpointFaultException fault, Instant now) {
    restsUntil = now.plus(limits.backoff(failuresInARow));
    chainChecked = false;
    failuresInARow++;
    failures++;
    lastError = String.valueOf(fault.getMessage());
  }

  /** Why it failed last. */
  synchronized String lastError() {
    return lastError;
  }

  /** Whether it is worth a line that another endpoint is asked in its place. */
  synchronized boolean isNews(Instant now) {
    boolean isNews = !now.isBefore(quietUntil);
    quietUntil = isNews ? now.plus(LOG_PAUSE) : quietUntil;
    return isNews;
  }

  synchronized ChainHealth.Endpoint row(boolean active) {
    return new ChainHealth.Endpoint(name(), active, failures, lastError);
  }
}
