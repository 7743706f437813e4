package dev.mallard.keys;

import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.util.Map;

/**
 * An EVM account in a wallet.
 *
 * @param wallets the wallets by chain id, because one Clef signs for one chain
 */
public record WalletAccount(BridgeAddress evmAddress, Map<Long, WalletRpc> wallets)
    implements ExternalAccount {
  /** Stands for every chain that has no wallet of its own. */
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
