package dev.mallard.node;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.Continuity;
import dev.mallard.chain.ValidatorList;
import dev.mallard.node.health.PruningHealth;
import dev.mallard.node.store.BridgeStore;
import dev.mallard.node.store.FinalizedState;
import dev.mallard.stake.BelievedTable;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import dev.mallard.stake.registry.Registry;
import java.io.IOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads and stores the finalized contract state that a node needs to start. The state that an
 * earlier read stored is used instead in two cases ([CATCH-3]). One is that the finalized block is
 * behind the newest block and its state is unreadable, for example because it was pruned. The other
 * is that the RPC endpoints may follow a different chain from the one that the stored state came
 * from. All methods block.
 */
final class StartupState {
  private static final Logger LOG = LoggerFactory.getLogger(StartupState.class);

  private final ChainConnector chain;
  private final ValidatorList registry;
  private final BridgeStore store;
  private final FinalizedState stored;

  StartupState(ChainConnector chain, ValidatorList registry, BridgeStore store) {
    this.chain = chain;
    this.registry = registry;
    this.store = store;
    this.stored = store.finalizedState();
  }

  /** Returns the local chain's validator registry. */
  Registry local() throws IOException {
    if (isChainInDoubt()) {
      return storedOnly(stored.registry());
    }
    try {
      Registry local = registry.read();
      stored.saveRegistry(local);
      return local;
    } catch (ChainUnavailableException e) {
      Registry local = fallBack(stored.registry(), e);
      // Falling back on the stored registry state could hide a wrong registry address in the
      // configuration. This call throws unless the registry exists at the newest block.
      boolean _ = registry.isBonded(local.table().keyOf(0));
      return local;
    }
  }

  /**
   * Returns the initial parameters of the stream to {@code remote}, such as its first validator set
   * and bundle limits.
   */
  FinalizedState.Origin origin(RsmId remote) throws IOException {
    if (isChainInDoubt()) {
      return storedOnly(stored.origin(remote));
    }
    StreamId outgoing = new StreamId(chain.rsm(), remote);
    try {
      // From contracts 2.0 on, this fails until the stream is connected and its first epoch fixed.
      BundleLimits limits = chain.bundleLimits(outgoing);
      FinalizedState.Origin origin =
          new FinalizedState.Origin(
              registry.table(chain.firstEpoch(outgoing)), limits, chain.namedOutboxes(outgoing));
      stored.saveOrigin(remote, origin);
      return origin;
    } catch (ChainUnavailableException e) {
      return fallBack(stored.origin(remote), e);
    }
  }

  /**
   * Returns the validator set of {@code remote} that the local Inbox trusts. The node needs it
   * before it handles any message, so that it does not start by trusting a former set.
   */
  BelievedTable trusted(RsmId remote) throws IOException {
    StreamId incoming = new StreamId(remote, chain.rsm());
    ChainHeads heads = chain.heads();
    if (chain.continuity().isInDoubt()) {
      return storedOnly(stored.trusted(remote));
    }
    try {
      BelievedTable trusted =
          chain.believed(remote, chain.inbox(incoming, heads.finalized().ref()));
      stored.saveTrusted(trusted);
      return trusted;
    } catch (ChainUnavailableException e) {
      BelievedTable trusted = fallBack(stored.trusted(remote), e);
      // Refuse the stored set if the Inbox, at the newest block, has moved to an epoch whose set
      // this node has never stored. That block is not finalized, so no set is adopted from it.
      Epoch newest = chain.inbox(incoming, heads.latest().ref()).epoch();
      if (!newest.equals(trusted.start().table().epoch())
          && store.loadStakes(incoming).stream()
              .noneMatch(start -> start.table().epoch().equals(newest))) {
        throw withoutCopy(e);
      }
      return trusted;
    }
  }

  /**
   * Returns whether the RPC endpoints may follow a different chain from the one that this node's
   * stored data came from. If so, their responses must not overwrite the stored contract state.
   */
  private boolean isChainInDoubt() throws ChainUnavailableException {
    if (chain.continuity() instanceof Continuity.Untracked) {
      return false;
    }
    ChainHeads _ = chain.heads();
    return chain.continuity().isInDoubt();
  }

  private <T> T storedOnly(Optional<T> copy) throws ChainUnavailableException {
    return copy.orElseThrow(() ->
        new ChainUnavailableException(
            chainLabel(chain.rsm())
                + ": no RPC has the finalized block that this node has stored. Wait if the chain"
                + " node is syncing, or correct chain.rpc-urls"));
  }

  private <T> T fallBack(Optional<T> copy, ChainUnavailableException cause)
      throws ChainUnavailableException {
    if (!isFinalityLagging()) {
      throw cause;
    }
    LOG.debug("finalized state is unreadable, trying the stored copy: {}", cause.getMessage());
    return copy.orElseThrow(() -> withoutCopy(cause));
  }

  private boolean isFinalityLagging() {
    try {
      ChainHeads heads = chain.heads();
      return heads.finalized().ref().number() < heads.latest().ref().number();
    } catch (ChainUnavailableException e) {
      return false;
    }
  }

  private static ChainUnavailableException withoutCopy(ChainUnavailableException cause) {
    return new ChainUnavailableException(
        cause.getMessage()
            + ". No current copy of that state is stored; if it is pruned, "
            + PruningHealth.STATE_REMEDY,
        cause);
  }
}
