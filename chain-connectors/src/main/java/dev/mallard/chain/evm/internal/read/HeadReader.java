package dev.mallard.chain.evm.internal.read;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.FinalityProof;
import dev.mallard.chain.evm.ChainProfile;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcEndpoint;
import dev.mallard.chain.evm.internal.rpc.RpcPool;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Reads the newest and the finalized block. The finalized head never moves backwards, because an
 * endpoint is skipped if its chain lacks the newest finalized block seen so far ({@link
 * FinalizedAnchor}). If the endpoints have replaced that block, or have not reached the one in the
 * node's database, their heads are still returned, but for display only. Thread-safe.
 */
public final class HeadReader {

  private final RpcPool pool;
  private final HeadStateCache stateCache;
  private final FinalityProof finality;
  private final HeadFailover failover;
  private final ChainProfile profile;
  private final FinalizedAnchor anchor = new FinalizedAnchor();
  private volatile boolean isAvalanche;
  private volatile Optional<BlockHead> latestHead = Optional.empty();

  public HeadReader(
      RpcPool pool,
      HeadStateCache stateCache,
      FinalityProof finality,
      HeadFailover failover,
      ChainProfile profile) {
    this.pool = pool;
    this.stateCache = stateCache;
    this.finality = finality;
    this.failover = failover;
    this.profile = profile;
  }

  /**
   * Polls the endpoints for their heads, and records the finalized head in the {@link
   * FinalizedAnchor}. If the endpoints have replaced a finalized block, or have not reached the one
   * in the node's database, their heads are returned without being recorded, so that an operator
   * can see them.
   */
  public ChainHeads read() throws ChainUnavailableException {
    HeadView.Known known = known();
    try {
      Set<RpcEndpoint> confirming = new HashSet<>();
      HeadView view = pool.tip().readFresh(() -> select(known, confirming::add));
      anchor.onConfirmed(known.anchor(), view.anchor());
      if (known
          .anchor()
          .filter(block -> block.ref().number() < view.finalizedNumber())
          .isPresent()) {
        pool.endpoints().forEach(endpoint -> endpoint.onFinalityAdvanced(confirming));
      }
      pool.tip().raise(view.latestNumber());
      return view.heads();
    } catch (ChainUnavailableException e) {
      if (e.getCause() instanceof EndpointFaultException.Forked forked) {
        anchor.onFork(forked.fork());
      } else if (!(e.getCause() instanceof EndpointFaultException.Behind
          && anchor.onShorterChain())) {
        throw e;
      }
      HeadView.Known withoutAnchor = new HeadView.Known(Optional.empty(), latest(), false);
      return pool.tip().readFresh(() -> select(withoutAnchor, _ -> {})).heads();
    }
  }

  /**
   * Returns the finalized block and the newest block that this node already knows, against which
   * the next heads from an endpoint are checked.
   */
  HeadView.Known known() {
    return new HeadView.Known(anchor.block(), latest(), anchor.fork().isPresent());
  }

  public FinalizedAnchor anchor() {
    return anchor;
  }

  /** Returns the newest block of the last successful poll. */
  Optional<BlockRef> latest() {
    return latestHead.map(BlockHead::ref);
  }

  /**
   * Returns whether the chain produces empty blocks. Unless the profile says otherwise, all chains
   * but Avalanche are assumed to.
   */
  public boolean hasEmptyBlocks() {
    return profile.hasEmptyBlocks().orElse(!isAvalanche);
  }

  /**
   * Polls the endpoints and selects the heads to use, by failover or by quorum.
   *
   * @param onPassed receives each endpoint whose heads are consistent with the blocks in {@code
   *     known}
   */
  private HeadView select(HeadView.Known known, Consumer<RpcEndpoint> onPassed)
      throws ChainUnavailableException {
    boolean isSingle = pool.quorum() == 1;
    Optional<HeadStateCache.Query> expected =
        isSingle ? stateCache.prefetchQuery() : Optional.empty();
    List<RpcCall> extras = expected.map(HeadStateCache.Query::calls).orElse(List.of());
    HeadView view =
        pool.collectAnywhere(
            "the newest blocks",
            endpoint -> {
              HeadView own = view(endpoint, known, extras);
              onPassed.accept(endpoint);
              if (isSingle) {
                pool.tip().requireNotBehind(own.latestNumber());
              }
              return own;
            },
            isSingle ? failover.collector() : new HeadQuorum(pool.quorum(), latestHead));
    BlockRef newest = view.heads().latest().ref();
    expected.ifPresent(query -> stateCache.put(query, newest, view.extras()));
    isAvalanche = view.isAvalanche();
    latestHead = Optional.of(view.heads().latest());
    return view;
  }

  /**
   * Reads one endpoint's heads and checks them against the blocks in {@code known}. The calls in
   * {@code extras} are sent in the same batch.
   */
  HeadView view(RpcEndpoint endpoint, HeadView.Known known, List<RpcCall> extras)
      throws EndpointFaultException {
    return HeadView.read(endpoint, known, finality, extras);
  }
}
