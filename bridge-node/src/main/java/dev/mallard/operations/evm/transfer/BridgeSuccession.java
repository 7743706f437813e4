package dev.mallard.operations.evm.transfer;

import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.chain.evm.internal.contracts.TokenBridgeReader;
import dev.mallard.chain.model.TokenId;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.ContractViews;
import dev.mallard.operations.evm.client.WritableChain;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Optional;

/**
 * A bridge and its successor between the same two chains, as seen by the holder of a wrapped token.
 *
 * @param holder the old bridge on the chain where the wrapped token is held
 * @param origin the old bridge on the token's origin chain
 */
public record BridgeSuccession(
    WritableChain holder, WritableChain origin, ChainFile newHolder, ChainFile newOrigin) {

  /**
   * Checks that the old bridge and its successor are each connected in both directions, and that
   * the successor's contracts have version 2 or later. It also rejects an outdated successor that
   * is older than the old bridge, which suggests that the chain files were swapped.
   */
  public void verify() throws IOException {
    requireSuccessor(holder, newHolder);
    requireSuccessor(origin, newOrigin);
    requirePeer(holder.chain(), holder.file(), origin.file());
    requirePeer(origin.chain(), origin.file(), holder.file());
    requirePeer(holder.chain(), newHolder, newOrigin);
    requirePeer(origin.chain(), newOrigin, newHolder);
  }

  /**
   * Returns the same old bridge and successor with the roles of the two chains swapped, for tokens
   * that originate on the other chain.
   */
  public BridgeSuccession reversed() {
    return new BridgeSuccession(origin, holder, newOrigin, newHolder);
  }

  /**
   * Returns the old bridge's wrapped token, or empty if the holder's chain has no such token.
   *
   * @param token the address of the wrapped token or of the original token; zero for the origin
   *     chain's native token
   */
  public Optional<BridgeAddress> wrapped(BridgeAddress token) throws IOException {
    if (originOf(token).isPresent()) {
      return Optional.of(token);
    }
    return holder.wrapped(origin.number(), token);
  }

  /** Returns the user's balance of a token on the chain where the wrapped tokens are held. */
  public BigInteger balance(BridgeAddress token) throws IOException {
    return holder.balance(token, BridgeAddress.fromHex(holder.wallet().address()));
  }

  /**
   * Returns the original token of one of the old bridge's wrapped tokens, or empty if the token's
   * origin chain is not {@link #origin}.
   */
  Optional<BridgeAddress> originOf(BridgeAddress wrapped) throws IOException {
    return holder
        .read(holder.bridgeReader().homeOf(wrapped))
        .filter(home -> home.chain().equals(origin.id()))
        .map(TokenId::address);
  }

  private static void requireSuccessor(WritableChain old, ChainFile next) throws IOException {
    if (next.bridge().equals(old.file().bridge())) {
      throw new IOException(
          "--successor names the old bridge on " + next.label() + ": give the new one's files");
    }
    ContractsVersion version = old.chain().versionOf(next.outbox());
    if (!version.protectsHolders()) {
      throw new IOException(
          "the successor has no version 2 contracts on " + next.label() + ": check its file");
    }
    if (version.isOutdated() && version.isOlderThan(old.version())) {
      throw new IOException(
          "the successor has older contracts than the old bridge on "
              + next.label()
              + ": check whether the files are swapped");
    }
  }

  private static void requirePeer(ChainClient chain, ChainFile local, ChainFile remote)
      throws IOException {
    ContractViews views = ContractViews.latest(chain);
    TokenBridgeReader bridge = new TokenBridgeReader(local.bridge());
    if (!chain.hasCode(local.bridge().toHex())
        || !views.read(bridge.peers(remote.number())).equals(remote.bridge())
        || !views.read(bridge.outbox()).equals(local.outbox())) {
      throw new IOException(
          "bridge "
              + local.bridge().toHex()
              + " on "
              + local.label()
              + " is not connected to "
              + remote.bridge().toHex()
              + " on "
              + remote.label()
              + ": check the files");
    }
  }
}
