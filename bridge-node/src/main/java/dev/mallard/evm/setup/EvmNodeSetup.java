package dev.mallard.evm.setup;

import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.family.setup.NodeSetup;
import java.net.URI;
import java.util.List;
import java.util.Locale;

/** The EVM operations for writing a new node's configuration. */
public final class EvmNodeSetup implements NodeSetup {
  @Override
  public String urlsKey() {
    return "rpc-urls";
  }

  @Override
  public boolean takesRpcToken() {
    return false;
  }

  @Override
  public String chainKeys(ChainDescriptor chain, URI rpc) {
    ChainFile file = (ChainFile) chain;
    return String.format(
            Locale.ROOT,
            """
            id = %d
            rpc-urls = ["%s"]
            outbox = "%s"
            inbox = "%s"
            registry = "%s"
            bridge = "%s"
            deployment-block = %d
            """,
            file.id().value(),
            rpc,
            file.outbox().toHex(),
            file.inbox().toHex(),
            file.registry().toHex(),
            file.bridge().toHex(),
            file.deploymentBlock())
        + file.profile().toToml();
  }

  @Override
  public String remoteKeys(ChainDescriptor chain) {
    ChainFile file = (ChainFile) chain;
    return String.format(
        Locale.ROOT,
        """
        id = %d
        inbox = "%s"
        bridge = "%s"
        registry = "%s"
        rpc-urls = ["%s"]
        """,
        file.id().value(),
        file.inbox().toHex(),
        file.bridge().toHex(),
        file.registry().toHex(),
        file.rpc());
  }

  @Override
  public List<String> nextSteps() {
    return List.of(
        "Next: mallard validator join --bond AMOUNT --key OWNER.json",
        "      (without --bond where the chain's own stake counts; on Sonic and QBFT chains with"
            + " --authorization)");
  }
}
