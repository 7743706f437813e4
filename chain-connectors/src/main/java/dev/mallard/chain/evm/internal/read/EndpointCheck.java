package dev.mallard.chain.evm.internal.read;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.EndpointState;
import dev.mallard.chain.evm.internal.rpc.RpcEndpoint;
import dev.mallard.chain.evm.internal.rpc.RpcPool;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Examines each endpoint in the background, when its {@link EndpointState} says that a check is
 * due. A check covers the chain id, the heads, and whether contract state and logs agree with each
 * other and with what the node has read. It thereby finds faults that no read notices, such as an
 * endpoint that keeps returning an outdated contract state. Thread-safe.
 */
public final class EndpointCheck {

  /**
   * An endpoint fails its health check only if this many attempts in a row fail, so that a brief
   * lag is tolerated.
   */
  private static final int ATTEMPTS = 3;

  private static final Duration ATTEMPT_PAUSE = Duration.ofSeconds(1);

  /**
   * While the node is idle, a routine check of the endpoint in use waits for this many new blocks.
   * The polls already show whether that endpoint responds, and little else can have changed.
   */
  private static final int IDLE_BLOCKS = 6;

  private static final Logger LOG = LoggerFactory.getLogger(EndpointCheck.class);

  private final RpcPool pool;
  private final HeadReader heads;
  private final List<Part> parts;
  private final Map<EndpointState, Long> checkedAtBlock = new ConcurrentHashMap<>();

  /**
   * One step of an RPC endpoint's health check. It verifies what the endpoint reports about one
   * contract at the endpoint's newest block.
   */
  @FunctionalInterface
  public interface Part {
    void check(RpcEndpoint endpoint, BlockRef latest) throws EndpointFaultException;
  }

  public EndpointCheck(RpcPool pool, HeadReader heads, List<Part> parts) {
    this.pool = pool;
    this.heads = heads;
    this.parts = parts;
  }

  /** Starts a background health check of each RPC endpoint that is due for one. Never blocks. */
  public void startDue() {
    long block = heads.latest().map(BlockRef::number).orElse(0L);
    EndpointState inUse = pool.endpoints().get(pool.indexInUse());
    for (EndpointState endpoint : pool.endpoints()) {
      boolean mayWait =
          heads.isIdle()
              && endpoint.equals(inUse)
              && Math.abs(block - checkedAtBlock.getOrDefault(endpoint, 0L)) < IDLE_BLOCKS;
      if (endpoint.beginCheck(mayWait)) {
        checkedAtBlock.put(endpoint, block);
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
    HeadView view = heads.view(endpoint, known);
    // The endpoint must have reached the chain height that the node knew when this check began.
    // If the node now knows a lower height, that one applies: a reorg may have shortened the
    // chain, or the earlier height may have been wrong.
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
