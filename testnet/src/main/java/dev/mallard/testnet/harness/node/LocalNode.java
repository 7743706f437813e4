package dev.mallard.testnet.harness.node;

import dev.mallard.cli.common.ExitHook;
import dev.mallard.cli.node.NodeCommand;
import dev.mallard.config.NodeConfig;
import dev.mallard.node.MallardNode;
import dev.mallard.node.NodeEnvironment;
import dev.mallard.operations.family.chain.ChainNames;
import io.netty.channel.Channel;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * The main class of a local network's bridge nodes: the regular {@code mallard node} command, with
 * a {@link PeerSwitch} that can drop its peer connections.
 */
final class LocalNode {
  private LocalNode() {}

  /** Runs a node with the given command line. The working directory must be the node's folder. */
  public static void main(String[] arguments) {
    NodeCommand node = new NodeCommand(LocalNode::start, ExitHook.ofProcess());
    CommandLine line = new CommandLine(CommandSpec.create()).addSubcommand(node);
    System.exit(ChainNames.newScope().call(() -> line.execute(arguments)));
  }

  private static AutoCloseable start(NodeConfig config) throws IOException {
    PeerSwitch peers = PeerSwitch.watching(Partition.in(Path.of("")));
    return MallardNode.start(
        config,
        new NodeEnvironment() {
          @Override
          public void onPeerSocket(Channel socket) {
            peers.onSocket(socket);
          }
        });
  }
}
