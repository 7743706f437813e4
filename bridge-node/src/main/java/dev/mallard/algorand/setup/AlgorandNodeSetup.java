package dev.mallard.algorand.setup;

import dev.mallard.algorand.client.AlgorandChainFile;
import dev.mallard.chain.algorand.internal.algod.BlockHistory;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.family.setup.NodeSetup;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The Algorand operations for writing a new node's configuration. */
public final class AlgorandNodeSetup implements NodeSetup {
  @Override
  public String urlsKey() {
    return "algod-urls";
  }

  @Override
  public boolean takesRpcToken() {
    return true;
  }

  @Override
  public String chainKeys(ChainDescriptor chain, URI rpc) {
    AlgorandChainFile file = (AlgorandChainFile) chain;
    return String.format(
        Locale.ROOT,
        """
        id = %d
        family = "%s"
        # For an API token, write http://token:TOKEN@HOST:PORT, or set algod-token-file.
        algod-urls = ["%s"]
        genesis-hash = "%s"
        outbox-app = %d
        inbox-app = %d
        registry-app = %d
        deployment-block = %d
        """,
        file.id().value(),
        file.family(),
        rpc,
        file.genesisHash().toBase64String(),
        file.apps().outbox().id(),
        file.apps().inbox().id(),
        file.apps().registry().id(),
        file.deploymentBlock());
  }

  @Override
  public String remoteKeys(ChainDescriptor chain) {
    AlgorandChainFile file = (AlgorandChainFile) chain;
    return String.format(
        Locale.ROOT,
        """
        id = %d
        family = "%s"
        inbox = "%d"
        registry = "%d"
        # For an API token, write http://token:TOKEN@HOST:PORT.
        rpc-urls = ["%s"]
        """,
        file.id().value(),
        file.family(),
        file.apps().inbox().id(),
        file.apps().registry().id(),
        file.rpc());
  }

  @Override
  public List<String> nextSteps() {
    return List.of(
        "Your algod must keep old blocks: " + BlockHistory.REMEDY + ".",
        "Next: mallard validator join --bond ALGO --fund ALGO --key OWNER.json");
  }

  @Override
  public Optional<String> keyWarning() {
    return Optional.of(
        "Use this key on no other Algorand network: a signature made there could get it slashed.");
  }
}
