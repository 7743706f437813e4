package dev.mallard.testnet.app;

import dev.mallard.app.cli.ExitCode;
import dev.mallard.client.NodeApi;
import dev.mallard.config.ConfigFile;
import dev.mallard.config.ConfigResult;
import dev.mallard.node.MallardNode;
import dev.mallard.testnet.localnet.node.StandaloneNode;
import dev.mallard.testnet.localnet.process.Await;
import dev.mallard.testnet.localnet.process.FreePorts;
import dev.mallard.testnet.localnet.state.NetworkFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/**
 * Implements {@code mallard warm-up}, which starts a node without a chain and then exits. The
 * launcher runs it once after a build, so that the JVM can record and cache the classes that a node
 * loads.
 */
@Command(
    name = "warm-up",
    hidden = true,
    description = "Start and stop a node, so that the JVM can cache its classes.")
final class WarmUpCommand implements Callable<Integer> {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  @Override
  public Integer call() throws IOException {
    NetworkFolder folder = NetworkFolder.temporary();
    try {
      folder.create();
      List<Integer> ports = FreePorts.pick(3);
      Path config = StandaloneNode.write(folder, ports.get(0), ports.get(1), ports.get(2));
      ConfigResult reading = ConfigFile.read(config, Map.of(), Map.of());
      if (!(reading instanceof ConfigResult.Valid valid)) {
        throw new IOException("the warm-up node's configuration is invalid: " + reading);
      }
      MallardNode node = MallardNode.start(valid.config());
      try {
        exerciseApi(new NodeApi("http://127.0.0.1:" + ports.get(1)));
      } finally {
        node.close();
      }
      return ExitCode.OK;
    } finally {
      folder.remove();
    }
  }

  private static void exerciseApi(NodeApi api) {
    Await.until(TIMEOUT, api::isLive);
    api.status();
    api.notReadyReason();
  }
}
