package dev.mallard.testnet.scenarios.demo;

import dev.mallard.cli.common.ExitHook;
import dev.mallard.cli.node.NodeCommand;
import dev.mallard.node.MallardNode;
import dev.mallard.node.NodeEnvironment;
import dev.mallard.picsou.internal.kv.RecordStore;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Runs the unmodified {@code mallard node} command with its journal on a {@link SlowDisk}. */
public final class SlowDiskNode {
  private SlowDiskNode() {}

  /** Starts the node with the usual command-line arguments. */
  public static void main(String[] arguments) {
    NodeCommand node =
        new NodeCommand(
            config ->
                MallardNode.start(
                    config,
                    new NodeEnvironment() {
                      @Override
                      public RecordStore journalDisk(RecordStore disk) {
                        return new SlowDisk(disk);
                      }
                    }),
            ExitHook.ofProcess());
    System.exit(new CommandLine(CommandSpec.create()).addSubcommand(node).execute(arguments));
  }
}
