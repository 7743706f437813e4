package dev.mallard.chain.cometbft;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.Collections;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * Provides the ABCI application's states, proven against headers that the light client has
 * verified. A header holds the app hash after the previous block, so the newest provable state (the
 * tip) is one block behind the chain. The tip's state records all earlier blocks and app hashes, so
 * the light client never has to verify backwards. Thread-safe.
 */
final class ProvenChain {
  private final RsmId id;
  private final CometNodes nodes;
  private final LightClient lightClient;
  private volatile @Nullable Tip tip;

  /**
   * The newest block whose state is proven.
   *
   * @param validators the validator set that signed the next block
   */
  record Tip(BlockHead head, ProvenState state, ValidatorSet validators) {
    long height() {
      return head.ref().number();
    }
  }

  ProvenChain(RsmId id, CometNodes nodes, LightClient lightClient) {
    this.id = id;
    this.nodes = nodes;
    this.lightClient = lightClient;
  }

  /**
   * Polls the RPC endpoints, and returns the newest block whose state is proven. The result never
   * moves backwards.
   */
  synchronized Tip advance() throws ChainUnavailableException {
    Tip known = tip;
    long heightMin = known == null ? 1 : known.height() + 1;
    VerifiedBlock newest =
        Collections.max(
            nodes.all(rpc -> proveNewest(rpc, heightMin)),
            Comparator.comparingLong(block -> block.header().height()));
    long height = newest.header().height() - 1;
    if (known != null && known.height() == height) {
      return known;
    }
    ProvenState state = new ProvenState(nodes, newest.header().appHash());
    if (known == null && state.get("id").longValue() != id.value()) {
      throw new ChainUnavailableException(
          "chain.trusted-block belongs to chain " + state.get("id") + ", but chain.id is " + id);
    }
    Tip next = new Tip(AbciJson.head(state.get("block/" + height)), state, newest.validators());
    tip = next;
    return next;
  }

  /**
   * Proves an endpoint's newest block or, if that fails, the block before it, but never a block
   * below {@code heightMin}. The newest block's commit may hold barely enough votes. Its proof then
   * fails if one validator uses a signature encoding that CometBFT accepts and this client rejects.
   * The previous block's commit also includes votes that arrived late, so it usually has some to
   * spare.
   */
  private VerifiedBlock proveNewest(CometRpc rpc, long heightMin) throws IOException {
    long height = Math.max(heightMin, rpc.height());
    try {
      return lightClient.prove(rpc, height);
    } catch (IOException unproven) {
      if (height == heightMin) {
        throw unproven;
      }
      return lightClient.prove(rpc, height - 1);
    }
  }

  /** Returns the number and hash of the block at the given height, read from the proven state. */
  BlockRef block(long height) throws ChainUnavailableException {
    Tip known = tipFor(height);
    return (known.height() == height
            ? known.head()
            : AbciJson.head(known.state().get("block/" + height)))
        .ref();
  }

  ProvenState stateAfter(long height) throws ChainUnavailableException {
    Tip known = tipFor(height);
    return known.height() == height
        ? known.state()
        : new ProvenState(
            nodes, AbciJson.bytes(known.state().get("block/" + (height + 1)), "before"));
  }

  ProvenState stateAfter(BlockRef block) throws ChainUnavailableException {
    if (!block(block.number()).equals(block)) {
      throw new ChainUnavailableException("block " + block + " does not belong to chain " + id);
    }
    return stateAfter(block.number());
  }

  private Tip tipFor(long height) throws ChainUnavailableException {
    Tip known = tip;
    return known != null && known.height() >= height ? known : advance();
  }
}
