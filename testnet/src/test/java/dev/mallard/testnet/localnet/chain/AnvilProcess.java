package dev.mallard.testnet.localnet.chain;

import static dev.mallard.fixture.Waiter.waitForProcess;

import dev.mallard.chain.evm.EvmNode;
import dev.mallard.testnet.localnet.process.ChildProcess;
import dev.mallard.testnet.localnet.process.FreePorts;
import dev.mallard.testnet.localnet.process.StartFailedException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * An anvil process with custom flags. It mines one block per transaction, with instant finality.
 */
public record AnvilProcess(URI url, EvmNode rpc, ChildProcess process) implements AutoCloseable {
  /** Starts anvil and waits until it responds. */
  public static AnvilProcess start(Path folder, long id, List<String> flags) throws IOException {
    URI url = URI.create("http://127.0.0.1:" + FreePorts.pick(1).getFirst());
    List<String> command =
        new ArrayList<>(
            List.of(
                AnvilChain.binary().toString(),
                "--host=127.0.0.1",
                "--port=" + url.getPort(),
                "--chain-id=" + id,
                "--slots-in-an-epoch=0",
                "--accounts=2",
                "--cache-path=states-" + id,
                "--quiet"));
    command.addAll(flags);
    AnvilProcess anvil =
        new AnvilProcess(
            url,
            new EvmNode(url),
            ChildProcess.start("chain-" + id, command, folder, folder.resolve(id + ".log")));
    try {
      waitForProcess("anvil to respond", Duration.ofMinutes(1), () -> anvil.rpc.chainId() > 0);
    } catch (AssertionError | RuntimeException failure) {
      anvil.close();
      throw new StartFailedException("anvil did not start: " + anvil.process.logTail(), failure);
    }
    return anvil;
  }

  @Override
  public void close() {
    process.close();
  }
}
