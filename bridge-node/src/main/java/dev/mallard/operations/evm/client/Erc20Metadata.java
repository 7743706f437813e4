package dev.mallard.operations.evm.client;

import dev.mallard.chain.evm.internal.contracts.Erc20Reader;
import dev.mallard.operations.evm.chainfile.NativeToken;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.OptionalInt;

/** Reads the optional metadata of ERC-20 tokens, which may return any data. */
public final class Erc20Metadata {

  private Erc20Metadata() {}

  /** Formats an amount with its symbol and, unless it is the native token, its token's address. */
  public static String describe(DeployedChain deployment, BridgeAddress token, BigInteger units) {
    return token.equals(BridgeAddress.ZERO)
        ? deployment.currency().exact(units)
        : readOrUnknown(deployment, token).format(units, "token " + token.toHex());
  }

  /**
   * Reads a token's metadata for display, and returns unknown metadata if that fails. A faulty
   * token must not block a payout or a recovery.
   */
  public static TokenMetadata readOrUnknown(DeployedChain deployment, BridgeAddress address) {
    try {
      return read(deployment, address);
    } catch (IOException unreadable) {
      return TokenMetadata.UNKNOWN;
    }
  }

  /**
   * Reads the metadata that a token reports. For address zero, returns what is known about the
   * chain's native token.
   *
   * @throws IOException if the RPC request fails
   */
  public static TokenMetadata read(DeployedChain deployment, BridgeAddress address)
      throws IOException {
    if (address.equals(BridgeAddress.ZERO)) {
      return NativeToken.declared(deployment.file());
    }
    Erc20Reader token = new Erc20Reader(address);
    ChainClient chain = deployment.chain();
    return new TokenMetadata(
        TokenMetadata.fit(ContractViews.tryRead(chain, token.name()).orElse("")),
        TokenMetadata.fit(ContractViews.tryRead(chain, token.symbol()).orElse("")),
        ContractViews.tryRead(chain, token.decimals()).orElse(OptionalInt.empty()));
  }
}
