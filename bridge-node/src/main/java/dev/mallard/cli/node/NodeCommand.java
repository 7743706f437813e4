package dev.mallard.cli.node;

import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.ConfigOptions;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.cli.common.ExitHook;
import dev.mallard.config.ConfigFile;
import dev.mallard.config.ConfigResult;
import dev.mallard.config.NodeConfig;
import dev.mallard.node.reload.ReloadSocket;
import dev.mallard.node.reload.Reloadable;
import dev.mallard.operations.family.chain.ChainNames;
import dev.mallard.stake.registry.Endpoint;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code mallard run}: runs one validator's bridge node until the process is asked to shut down.
 */
@Command(
    name = "run",
    aliases = "node",
    description = "Run one validator's bridge node until SIGTERM or Ctrl-C.",
    mixinStandardHelpOptions = true,
    footer = {
      "",
      "mallard init creates node.toml; mallard check --live reports setup problems.",
      "mallard reload applies a changed node.toml to the running node.",
      "Environment variables override the file: MALLARD_NET_PORT sets net.port.",
      "The log goes to standard error; MALLARD_LOG_LEVEL=DEBUG makes it more verbose.",
      "MALLARD_LOG_FORMAT=json writes it as JSON lines.",
      "",
      "Exit codes: 0 stopped, 1 the node could not start, 2 invalid arguments, 78 errors in the",
      "configuration. After a signal, the node shuts down gracefully and exits with 128",
      "plus the signal's number (143 for SIGTERM, 130 for Ctrl-C)."
    })
public final class NodeCommand extends BaseCommand {
  private static final Logger LOG = LoggerFactory.getLogger(NodeCommand.class);

  private final NodeStarter starter;
  private final ExitHook exitHook;
  private final CountDownLatch stopped = new CountDownLatch(1);

  @Mixin private ConfigOptions options = new ConfigOptions();

  @Option(
      names = "--example-config",
      description = "Only print a configuration with every key, its meaning and its default.")
  private boolean isExample;

  public NodeCommand(NodeStarter starter, ExitHook exitHook) {
    this.starter = starter;

    this.exitHook = exitHook;
  }

  @Override
  public Integer call() throws InterruptedException {

    if (isExample) {
      warnOfUnused("with --example-config", "--config", "--set");
      out().print(ConfigFile.example());
      out().flush();
      return ExitCode.OK;
    }

    ConfigResult reading = options.read();
    return options.report(reading).isPresent() && reading instanceof ConfigResult.Valid valid
        ? ChainNames.shareWithProcess(() -> run(valid))
        : ExitCode.CONFIG;
  }

  private int run(ConfigResult.Valid valid) throws InterruptedException {
    NodeConfig config = valid.config();
    AutoCloseable node;
    try {
      node = starter.start(config);
    } catch (IOException cannotStart) {
      LOG.error("The node cannot start: {}", cannotStart.getMessage());
      err().println("mallard: the node cannot start: " + cannotStart.getMessage());

      return ExitCode.FAILED;
    }
    Optional<ReloadSocket> socket = listenForReloads(valid, node);
    exitHook.atExit(new Thread(() -> stop(node, socket), "stop"));
    LOG.info(
        "The node is running; REST on http://{}",
        Endpoint.format(config.api().host(), config.api().port()));
    stopped.await();
    return ExitCode.OK;
  }

  private Optional<ReloadSocket> listenForReloads(ConfigResult.Valid valid, AutoCloseable node) {
    if (!(node instanceof Reloadable reloadable)) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          ReloadSocket.listen(
              valid.config().dataFolder(), new ConfigReload(options, valid, reloadable)::run));
    } catch (IOException | UnsupportedOperationException noSocket) {
      LOG.warn(
          "`mallard reload` will not work, because the data folder takes no socket: {}",
          noSocket.getMessage());
      return Optional.empty();
    }
  }

  private void stop(AutoCloseable node, Optional<ReloadSocket> socket) {
    try {
      LOG.info("Stopping");
      socket.ifPresent(ReloadSocket::close);
      node.close();
      LOG.info("Stopped");
    } catch (Exception failure) {
      LOG.error(
          "The node did not shut down gracefully; it will recover at the next start", failure);
    } finally {
      stopped.countDown();
    }
  }
}
