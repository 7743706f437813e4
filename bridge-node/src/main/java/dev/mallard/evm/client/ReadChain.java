package dev.mallard.evm.client;

import dev.mallard.contracts.BridgedToken;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;

/** A chain that is asked for strangers, and never sent anything. */
public record ReadChain(ChainFile file, ChainClient chain, ContractViews contracts) {
  /** Asks nothing yet. */
  public static ReadChain open(ChainFile file) {
    ChainClient chain = ChainClient.openForStrangers(file.id().value(), file.rpc());
    return new ReadChain(file, chain, ContractViews.of(file, chain));
  }

  /** As the contracts of other chains count it. */
  public BigInteger id() {
    return file.number();
  }

  /** Any ERC-20 token. */
  public BridgedToken token(BridgeAddress address) {
    return chain.load(BridgedToken::load, address.toHex());
  }

  /** What an account has of a token, or of the coin. */
  public BigInteger balance(BridgeAddress token, BridgeAddress account) throws IOException {
    return token.equals(BridgeAddress.ZERO)
        ? chain.balance(account.toHex())
        : ContractViews.ask(token(token).balanceOf(account.toHex()));
  }

  /** Whether it does not answer at all. */
  public boolean isAway() {
    try {
      chain.latestBlock();
      return false;
    } catch (IOException away) {
      return true;
    }
  }
}
