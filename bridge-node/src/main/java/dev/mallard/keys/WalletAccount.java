package dev.mallard.keys;

import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.util.Map;

/**
 * An EVM account whose key is in an external wallet, such as Clef or Frame.
 *
 * @param wallets the wallets by chain id, because one instance of Clef signs for only one chain
 */
public record WalletAccount(BridgeAddress evmAddress, Map<Long, WalletRpc> wallets)
    implements ExternalAccount {
  /**
   * The key in {@code wallets} of the wallet that signs for all chains without one of their own.
   */
  public static final long ANY_CHAIN = 0;

  public WalletAccount {
    wallets = Map.copyOf(wallets);
  }

  /** Returns the wallet that signs for a chain. */
  public WalletRpc on(long chain) throws IOException {
    WalletRpc wallet = wallets.get(wallets.containsKey(chain) ? chain : ANY_CHAIN);
    if (wallet == null) {
      throw new IOException(
          "no wallet signs for chain " + chain + ": add --wallet " + chain + "=URL");
    }
    return wallet;
  }
}
