package dev.mallard.chain.algorand;

import static org.awaitility.Awaitility.await;

import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Kills the process of a {@link DevAlgod}, and starts it again on the same port. */
final class AlgodProcess implements AutoCloseable {
  private final DevAlgod algod;
  private final Path data;
  private final Thread stopAtExit = new Thread(this::kill);
  private volatile ProcessHandle process;

  /** Takes over an algod that was started in the given folder. */
  AlgodProcess(DevAlgod algod, Path folder) throws IOException {
    this.algod = algod;
    this.data = folder.resolve("network").resolve("node");
    long pid = Long.parseLong(Files.readString(data.resolve("algod.pid")).strip());
    this.process =
        ProcessHandle.current()
            .children()
            .filter(child -> child.pid() == pid)
            .findFirst()
            .orElseThrow();
    JsonMapper json = new JsonMapper();
    ObjectNode config = (ObjectNode) json.readTree(data.resolve("config.json"));
    json.writeValue(
        data.resolve("config.json"), config.put("EndpointAddress", algod.url().getAuthority()));
    Runtime.getRuntime().addShutdownHook(stopAtExit);
  }

  /** Sends SIGKILL, and waits for the end of the process. */
  void kill() {
    process.destroyForcibly();
    process.onExit().join();
  }

  void restart() throws IOException {
    process =
        new ProcessBuilder("algod", "-d", data.toString(), "-t", "0")
            .redirectErrorStream(true)
            .redirectOutput(data.resolve("restart.out").toFile())
            .start()
            .toHandle();
    await()
        .atMost(Duration.ofMinutes(2))
        .ignoreExceptions()
        .until(() -> algod.client().status().lastRound() > 0);
  }

  @Override
  public void close() {
    kill();
    Runtime.getRuntime().removeShutdownHook(stopAtExit);
  }
}
