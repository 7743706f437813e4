package dev.mallard.testnet.localnet;

import dev.mallard.app.cli.ExitHook;
import dev.mallard.app.cli.NodeCommand;
import dev.mallard.config.NodeConfig;
import dev.mallard.node.MallardNode;
import dev.mallard.node.NodeEnvironment;
import io.netty.channel.Channel;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * The program that the nodes of a local network are: {@code mallard node} as it is, with its
 * connections to peers behind a {@link PeerSwitch}.
 */
final class LocalNode {
  private LocalNode() {}

  /** Takes a node's arguments; runs in the node's folder. */
  public static void main(String[] arguments) {
    NodeCommand node = new NodeCommand(LocalNode::start, ExitHook.ofProcess());
    System.exit(new CommandLine(CommandSpec.create()).addSubcommand(node).execute(arguments));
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
