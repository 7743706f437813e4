package dev.mallard.operations.evm.admin;

import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.RefusedException;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.web3j.crypto.Hash;

/**
 * Recognizes tokens whose balances change without a transfer. An escrow records fixed amounts, so
 * such a token's gains could never be withdrawn, and its losses would fall on the last holders.
 * ERC-20 has no standard way to detect rebasing, so a token of an unknown design is not recognized.
 */
public final class RebasingTokens {
  /** Views that convert between balances and the shares behind them. */
  private static final List<String> VIEWS =
      List.of(
          "sharesOf(address)", // Lido's stETH, and tokens modelled on it
          "scaledBalanceOf(address)", // Aave's aTokens, Ampleforth
          "rebasingCreditsPerToken()", // Origin's OUSD and OETH
          "gonsForBalance(uint256)", // Olympus's sOHM
          "tokenFromReflection(uint256)", // reflection tokens
          "baseIndexScale()"); // Compound III

  private static final String ZERO_WORD = "0".repeat(64);

  private RebasingTokens() {}

  /** Returns why a token cannot be held in escrow, as a phrase that follows its name. */
  public static Optional<String> objection(ChainClient chain, BridgeAddress token)
      throws IOException {
    for (String view : VIEWS) {
      // A fallback function can answer any call, so the view counts only if a made-up function
      // returns nothing of the same form.
      if (returnsWord(chain, token, view)
          && !returnsWord(chain, token, "mallardUnknownFunction()")) {
        return Optional.of(
            ("is a rebasing token (it implements " + view + "), whose changes of balance")
                + " an escrow cannot follow: bridge a wrapper with fixed balances, such as wstETH for stETH");
      }
    }
    return Optional.empty();
  }

  private static boolean returnsWord(ChainClient chain, BridgeAddress token, String view)
      throws IOException {
    String data = Hash.sha3String(view).substring(0, 10) + (view.endsWith("()") ? "" : ZERO_WORD);
    try {
      return String.valueOf(chain.call(token.toHex(), data)).matches("0x\\p{XDigit}{64}");
    } catch (RefusedException notImplemented) {
      return false;
    }
  }
}
