package dev.mallard.testnet.app;

import dev.mallard.bridge.evm.client.Wallet;
import dev.mallard.testnet.localnet.chain.AlgodChain;
import dev.mallard.testnet.localnet.state.NetworkPlan;
import dev.mallard.testnet.localnet.state.NetworkState;
import java.util.ArrayList;
import java.util.List;
import org.web3j.crypto.Credentials;
import org.web3j.utils.Numeric;

/**
 * Formats the URLs, contract addresses and test account that a developer needs to try a dapp on a
 * local network.
 */
final class DappText {
  private DappText() {}

  static List<String> lines(NetworkState state) {
    Credentials user = Wallet.testCredentials(NetworkPlan.USER);
    List<String> lines = new ArrayList<>();
    String page = state.sides().getFirst().nodes().getFirst().restUrl();
    lines.add("In a browser (docs/hold/PAGE.md):  " + page);
    lines.add("For dapps (docs/integrate/DAPPS.md):");
    for (NetworkState.Side side : state.sides()) {
      lines.add("  chain " + side.chainId() + "   " + side.rpcUrl());
      if (side.isAlgorand()) {
        lines.addAll(applications(side));
        continue;
      }
      NetworkState.Contracts contracts = side.deployed();
      lines.add("    outbox       " + contracts.outbox());
      lines.add("    inbox        " + contracts.inbox());
      lines.add("    token bridge " + contracts.bridge());
      lines.add("    test token   " + contracts.token() + "  mint(address,uint256)");
    }
    lines.add("  test account, funded on every chain (its key is public):");
    lines.add("    address      " + user.getAddress());
    if (state.hasAlgorand()) {
      lines.add("    on Algorand  " + AlgodChain.testAccount(NetworkPlan.USER).address());
    }
    lines.add(
        "    key          "
            + Numeric.toHexStringWithPrefixZeroPadded(user.getEcKeyPair().getPrivateKey(), 64));
    return lines;
  }

  private static List<String> applications(NetworkState.Side side) {
    NetworkState.Applications ids = side.applications().orElseThrow();
    return List.of(
        "    API token in " + AlgodChain.tokenFile(side.chainNodeOf(0)),
        "    outbox       " + ids.outbox(),
        "    inbox        " + ids.inbox());
  }
}
