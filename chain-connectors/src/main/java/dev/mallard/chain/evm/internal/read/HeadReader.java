package dev.mallard.chain.evm.internal.read;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.FinalityProof;
import dev.mallard.chain.evm.ChainProfile;
import dev.mallard.chain.evm.internal.rpc.BlockReader;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcEndpoint;
import dev.mallard.chain.evm.internal.rpc.RpcPool;
import dev.mallard.chain.evm.internal.rpc.RpcResponse;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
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
  private volatile boolean isIdle;
  private volatile Optional<BlockHead> latestHead = Optional.empty();

  /** One endpoint's latest block, and the response that it was parsed from. */
  private record Newest(RpcEndpoint endpoint, RpcResponse response, BlockHead head) {
    static Newest read(RpcEndpoint endpoint) throws EndpointFaultException {
      RpcResponse response = endpoint.send(RpcCall.block("latest"));
      return new Newest(endpoint, response, BlockReader.head(response, "latest"));
    }
  }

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
    isIdle = false;
    return read(Optional.empty());
  }

  /**
   * Polls cheaply for an idle node: requests only the latest block, and returns {@code before} if
   * that block is unchanged. Otherwise this method reads and checks the heads as {@link #read()}
   * does. It also makes the full read if several endpoints must be compared, or a new-head
   * notification has arrived.
   */
  public ChainHeads readWhileIdle(ChainHeads before) throws ChainUnavailableException {
    boolean isBackupDue = pool.endpoints().size() > 1 && failover.isOld(before.latest());
    if (pool.quorum() > 1 || failover.isComparing() || isBackupDue || !anchor.isAttached()) {
      return read();
    }
    isIdle = true;
    if (stateCache.isHeadAnnounced()) {
      return read(Optional.empty());
    }
    Newest newest = pool.read("the newest block", Newest::read);
    if (newest.head().equals(before.latest())) {
      return before;
    }
    if (newest.head().ref().number() <= before.latest().ref().number()) {
      return read(Optional.empty());
    }
    stateCache.onNewHead(newest.head().ref().hash());
    return read(Optional.of(newest));
  }

  /**
   * Returns whether the node is idle: the last poll used {@link #readWhileIdle} and only watched
   * for a new block.
   */
  boolean isIdle() {
    return isIdle;
  }

  private ChainHeads read(Optional<Newest> newest) throws ChainUnavailableException {
    HeadView.Known known = known();
    // Only the first attempt reuses the latest block that was already fetched. A retry requests it
    // again, because that response may be what made the attempt fail.
    AtomicReference<Optional<Newest>> unused = new AtomicReference<>(newest);
    try {
      Set<RpcEndpoint> confirming = new HashSet<>();
      HeadView view = pool.tip().readFresh(() -> select(known, unused, confirming::add));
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
      return pool.tip().readFresh(() -> select(withoutAnchor, unused, _ -> {})).heads();
    }
  }

  /**
   * Returns the finalized block and the newest block that this node already knows, against which
   * the next heads from an endpoint are checked.
   */
  HeadView.Known known() {
    return new HeadView.Known(anchor.block(), latest(), anchor.fork().isPresent());
  }

  /**
   * Forgets the latest block that was seen, so that the next poll checks the heads as the first
   * poll after a restart does.
   */
  public void forget() {
    anchor.onRebuilt();
    latestHead = Optional.empty();
    pool.tip().forget();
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
   * @param unused holds a latest block that need not be requested again; emptied by the first
   *     attempt
   * @param onPassed receives each endpoint whose heads are consistent with the blocks in {@code
   *     known}
   */
  private HeadView select(
      HeadView.Known known,
      AtomicReference<Optional<Newest>> unused,
      Consumer<RpcEndpoint> onPassed)
      throws ChainUnavailableException {
    boolean isSingle = pool.quorum() == 1;
    Optional<HeadStateCache.Query> expected =
        isSingle ? stateCache.takePrefetchQuery() : Optional.empty();
    List<RpcCall> extras = expected.map(HeadStateCache.Query::calls).orElse(List.of());
    HeadView view =
        pool.collectAnywhere(
            "the newest blocks",
            endpoint -> {
              Optional<RpcResponse> newest =
                  unused
                      .getAndSet(Optional.empty())
                      .filter(it -> it.endpoint().equals(endpoint))
                      .map(Newest::response);
              HeadView own = readWithState(endpoint, known, extras, newest);
              if (isSingle && needsSecondResponse(own, known, expected)) {
                own.requireStillFinal();
              }
              onPassed.accept(endpoint);
              if (isSingle) {
                pool.tip().requireNotBehind(own.latestNumber());
              }
              return own;
            },
            isSingle ? failover.collector() : new HeadQuorum(pool.quorum(), latestHead));
    BlockRef latest = view.heads().latest().ref();
    expected.ifPresent(query -> stateCache.put(query, latest, view.extras()));
    isAvalanche = view.isAvalanche();
    latestHead = Optional.of(view.heads().latest());
    return view;
  }

  private HeadView readWithState(
      RpcEndpoint endpoint,
      HeadView.Known known,
      List<RpcCall> stateCalls,
      Optional<RpcResponse> newest)
      throws EndpointFaultException {
    return isStateSeparate(known)
        ? HeadView.read(endpoint, known, finality, List.of(), newest, false)
            .withExtras(endpoint.send(stateCalls))
        : HeadView.read(endpoint, known, finality, stateCalls, newest, profile.isFinalityInstant());
  }

  /**
   * Returns whether the contracts' state must be requested separately from the heads. That is so if
   * the chain lacks instant finality, but the last poll's latest block was already final, because
   * the next block may then be final at once. {@link #needsSecondResponse} can rely on that block's
   * state only if it comes from another response than the one that named the block.
   */
  private boolean isStateSeparate(HeadView.Known known) {
    return !profile.isFinalityInstant()
        && known.anchor().map(FinalizedAnchor.Block::ref).equals(known.latest());
  }

  /**
   * Returns whether a new finalized head must be confirmed by a second request. Only the RPC tag
   * {@code finalized} shows that a block is final, so one wrong response must not advance the
   * finalized head ([OUT-5]). An advance by one block that changes no stream is exempt: the node
   * signs and prunes nothing for that block, and an idle node saves the call.
   */
  private boolean needsSecondResponse(
      HeadView view, HeadView.Known known, Optional<HeadStateCache.Query> query) {
    BlockHead finalized = view.heads().finalized();
    Optional<BlockRef> before = known.anchor().map(FinalizedAnchor.Block::ref);
    if (profile.isFinalityInstant() || before.equals(Optional.of(finalized.ref()))) {
      return false;
    }
    BlockRef parent = RecentBlocks.parent(finalized);
    // The contracts' state counts only if it came from another request than the one that reported
    // the block as finalized, so that one wrong response cannot supply both.
    Optional<List<RpcResponse>> state =
        query
            .filter(_ -> isStateSeparate(known))
            .filter(it -> it.block().equals(finalized.ref().hash()))
            .map(_ -> view.extras())
            .or(() -> stateCache.allEvenIfExpired(finalized.ref()));
    return !before.equals(Optional.of(parent))
        || state.isEmpty()
        || !state.equals(stateCache.allEvenIfExpired(parent));
  }

  /** Reads one endpoint's heads and checks them against the blocks in {@code known}. */
  HeadView view(RpcEndpoint endpoint, HeadView.Known known) throws EndpointFaultException {
    return HeadView.read(endpoint, known, finality, List.of(), Optional.empty(), false);
  }
}
