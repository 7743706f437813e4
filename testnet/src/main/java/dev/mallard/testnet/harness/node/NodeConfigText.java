package dev.mallard.testnet.harness.node;

import dev.mallard.cli.setup.NodeFolder;
import dev.mallard.config.TomlText;
import dev.mallard.stake.registry.Endpoint;
import dev.mallard.testnet.harness.chain.AlgodChain;
import dev.mallard.testnet.harness.chain.CometChain;
import dev.mallard.testnet.harness.chain.EthChain;
import dev.mallard.testnet.harness.state.ChainFamily;
import dev.mallard.testnet.harness.state.NetworkState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Generates the configuration file of a local network's node, leaving most settings at their
 * defaults.
 */
public final class NodeConfigText {
  private NodeConfigText() {}

  /**
   * Returns the configuration as TOML.
   *
   * @param local the node's own chain
   * @param validator the index of the node's validator on that chain
   * @param remotes the connected chains
   * @param chainFiles the chain files of the chains that the node describes to dapps
   */
  public static String of(
      NetworkState.Side local,
      int validator,
      List<Remote> remotes,
      List<Path> chainFiles,
      int peerPort,
      int restPort)
      throws IOException {
    return String.format(
            Locale.ROOT,
            """
            # A node of a local test network, written by `mallard testnet`.
            data-folder = "data"

            [identity]
            keystore = "bridge-key.json"
            password-file = "bridge-key.password"

            [chain]
            id = %d
            %s
            poll-millis = 1000

            [net]
            listen-host = "127.0.0.1"
            port = %d
            endpoint = "127.0.0.1:%d"

            [api]
            host = "127.0.0.1"
            port = %d
            """,
            local.chainId(),
            local.isAlgorand()
                ? algorandSettings(local, validator)
                : chainSettings(local, local.chainNodeOf(validator)),
            peerPort,
            peerPort,
            restPort)
        + (chainFiles.isEmpty() ? "" : dappSettings(chainFiles))
        + (ChainFamily.ETH.containsChainId(local.chainId())
            ? "\n[delivery]\nwait-seconds-max = " + EthChain.WAIT_SECONDS_MAX + "\n"
            : "")
        + remotes.stream().map(NodeConfigText::of).collect(Collectors.joining());
  }

  /**
   * Returns the settings of a node on Algorand, which falls back to the next algod if its own
   * fails.
   */
  private static String algorandSettings(NetworkState.Side local, int validator)
      throws IOException {
    NetworkState.Applications applications = local.applications().orElseThrow();
    return String.format(
        Locale.ROOT,
        """
        family = "algorand"
        algod-urls = ["%s", "%s"]
        algod-token-file = %s
        genesis-hash = "%s"
        outbox-app = %d
        inbox-app = %d
        registry-app = %d
        deployment-block = %d\
        """,
        local.chainNodeOf(validator).rpcUrl(),
        AlgodChain.urlWithToken(local.chainNodeOf(validator + 1)),
        TomlText.quoted(AlgodChain.tokenFile(local.chainNodeOf(validator)).toString()),
        AlgodChain.client(local.chainNodeOf(0)).genesisHash().toBase64String(),
        applications.outbox(),
        applications.inbox(),
        applications.registry(),
        applications.deploymentRound());
  }

  /** Returns the TOML settings that tell the node how to read its own chain. */
  private static String chainSettings(NetworkState.Side local, NetworkState.ChainNode chainNode)
      throws IOException {
    if (local.isComet()) {
      return "abci-urls = [\""
          + chainNode.rpcUrl()
          + "\"]\ntrusted-block = \""
          + CometChain.run(chainNode, "head")
          + '"';
    }
    NetworkState.Contracts contracts = local.deployed();
    return ChainFamily.profile(local.chainId()).toToml()
        + String.format(
            Locale.ROOT,
            """
            rpc-urls = ["%s"]
            web-socket-url = "%s"
            outbox = "%s"
            inbox = "%s"
            registry = "%s"
            bridge = "%s"
            deployment-block = %d\
            """,
            chainNode.rpcUrl(),
            chainNode.webSocketUrl(),
            contracts.outbox(),
            contracts.inbox(),
            contracts.registry(),
            contracts.bridge(),
            contracts.deploymentBlock());
  }

  /**
   * Returns the {@code [api]} settings that dapps need. CORS allows all origins, because a dapp's
   * development server and the node have different origins.
   */
  private static String dappSettings(List<Path> chainFiles) {
    return chainFiles.stream()
        .map(file -> TomlText.quoted(file.toString()))
        .collect(Collectors.joining(", ", "allowed-origins = [\"*\"]\nchain-files = [", "]\n"));
  }

  /**
   * A connected remote chain.
   *
   * @param contact the endpoint of one of its bridge nodes. If the chain has contracts, this is the
   *     only contact that the node is given
   */
  public record Remote(NetworkState.Side chain, Endpoint contact) {}

  private static String of(Remote remote) {
    if (!remote.chain().hasContracts()) {
      return NodeFolder.remoteOf(
          remote.chain().id(),
          remote.chain().nodes().stream().map(NetworkState.Node::endpoint).toList());
    }
    if (remote.chain().isAlgorand()) {
      NetworkState.Applications applications = remote.chain().applications().orElseThrow();
      return String.format(
          Locale.ROOT,
          """

          [[remote]]
          id = %d
          family = "algorand"
          inbox = "%d"
          contacts = ["%s"]
          """,
          remote.chain().chainId(),
          applications.inbox(),
          remote.contact());
    }
    NetworkState.Contracts contracts = remote.chain().deployed();
    return String.format(
        Locale.ROOT,
        """

        [[remote]]
        id = %d
        inbox = "%s"
        bridge = "%s"
        contacts = ["%s"]
        """,
        remote.chain().chainId(),
        contracts.inbox(),
        contracts.bridge(),
        remote.contact());
  }
}
