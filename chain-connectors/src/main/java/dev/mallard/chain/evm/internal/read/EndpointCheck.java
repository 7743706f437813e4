package dev.mallard.chain.evm.internal.read;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.EndpointState;
import dev.mallard.chain.evm.internal.rpc.RpcEndpoint;
import dev.mallard.chain.evm.internal.rpc.RpcPool;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Examines each endpoint in the background, when its {@link EndpointState} says that a check is
 * due. A check covers the chain id, the heads, and whether contract state and logs agree with each
 * other and with what the node has read. It thereby finds faults that no read notices, such as
 * state that has stopped moving. Thread-safe.
 */
public final class EndpointCheck {

  /**
   * A fault counts only if it persists through this many attempts, which also tolerates a short
   * lag.
   */
  private static final int ATTEMPTS = 3;

  private static final Duration ATTEMPT_PAUSE = Duration.ofSeconds(1);
  private static final Logger LOG = LoggerFactory.getLogger(EndpointCheck.class);

  private final RpcPool pool;
  private final HeadReader heads;
  private final List<Part> parts;

  /** One part of a check, which examines a contract at the endpoint's own newest block. */
  @FunctionalInterface
  public interface Part {
    void check(RpcEndpoint endpoint, BlockRef latest) throws EndpointFaultException;
  }

  public EndpointCheck(RpcPool pool, HeadReader heads, List<Part> parts) {
    this.pool = pool;
    this.heads = heads;
    this.parts = parts;
  }

  /** Starts the checks that are due, at most one for each endpoint. Never blocks. */
  public void startDue() {
    for (EndpointState endpoint : pool.endpoints()) {
      if (endpoint.beginCheck()) {
        pool.inBackground(() -> endpoint.onChecked(run(endpoint)));
      }
    }
  }

  private Optional<EndpointFaultException> run(EndpointState endpoint) {
    HeadView.Known known = heads.known();
    for (int attempt = 1; ; attempt++) {
      try {
        HeadView _ = endpoint.read(rpc -> check(rpc, known));
        return Optional.empty();
      } catch (EndpointFaultException fault) {
        if (attempt == ATTEMPTS || !pool.pause(ATTEMPT_PAUSE)) {
          return Optional.of(fault);
        }
      } catch (RuntimeException bug) {
        LOG.debug("the check of {} failed", endpoint.name(), bug);
        return Optional.of(new EndpointFaultException("its check failed: " + bug));
      }
    }
  }

  private HeadView check(RpcEndpoint endpoint, HeadView.Known known) throws EndpointFaultException {
    HeadView view = heads.view(endpoint, known, List.of());
    // The lower of the earlier and the current height applies, because the chain may have become
    // shorter or a height may have been wrong.
    long newest =
        Math.min(
            known.latest().map(BlockRef::number).orElse(0L),
            heads.latest().map(BlockRef::number).orElse(0L));
    if (view.latestNumber() < newest) {
      throw new EndpointFaultException.Behind(
          "stale: its newest block is " + view.latestNumber() + ", but " + newest + " exists");
    }
    for (Part part : parts) {
      part.check(endpoint, view.heads().latest().ref());
    }
    return view;
  }
}
