package dev.mallard.cli.route;

import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.ChainName;
import dev.mallard.cli.common.TransactionOptions;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code mallard gas-pool pause} command. */
@Command(
    name = "pause",
    description = "Stop the sales, payouts and refunds of the sponsor's pools.")
final class PoolPauseCommand extends BaseCommand implements TransactionOptions.Urgent {
  static final String AT_HELP = "Only the pool on this chain, by name or ID.";

  @Option(names = "--at", paramLabel = "CHAIN", converter = ChainName.class, description = AT_HELP)
  private @Nullable Long at;

  @Mixin private PoolOptions pools = new PoolOptions();

  @Override
  public Integer call() throws IOException {
    return pools.pause(at);
  }
}
