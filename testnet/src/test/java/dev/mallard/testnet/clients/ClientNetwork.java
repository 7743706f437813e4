package dev.mallard.testnet.clients;

import static dev.mallard.fixture.Waiter.EXPENSIVE_POLL_INTERVAL;
import static dev.mallard.fixture.Waiter.waitForProcess;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.testnet.harness.process.ChildProcess;
import dev.mallard.testnet.harness.process.CommandResult;
import dev.mallard.testnet.harness.process.FreePorts;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Four validators of a client that descends from geth. They listen and dial only on loopback. */
abstract class ClientNetwork implements AutoCloseable {
  /** The indices of the validators. */
  static final List<Integer> VALIDATORS = List.of(0, 1, 2, 3);

  /** The indices of the test accounts that own native tokens. */
  static final List<Integer> FUNDED_ACCOUNTS = IntStream.range(0, 7).boxed().toList();

  static final BigInteger TOKEN = BigInteger.TEN.pow(18);
  static final BigInteger FUNDS = TOKEN.multiply(BigInteger.valueOf(10_000_000));

  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private final Path folder;
  private final int firstPort;
  private final List<ChildProcess> processes = new ArrayList<>();
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  ClientNetwork(Path folder) throws IOException {
    this.folder = Files.createDirectories(folder);
    this.firstPort = FreePorts.range(2 * VALIDATORS.size());
  }

  /** Starts the validators, and waits until the chain makes blocks and the accounts have funds. */
  abstract void start() throws IOException;

  /** Returns the address by which the chain names a validator, in lower case. */
  abstract String address(int validator) throws IOException;

  /** Returns the file with the key of a validator's {@link #address}. */
  abstract Path keyFile(int validator) throws IOException;

  /** Returns the weight of each active validator by its address, as the client reports it. */
  abstract Map<String, BigInteger> weights() throws IOException;

  /** Fails unless the program is on the {@code PATH} and its version text contains the mark. */
  static void requireProgram(String description, String mark, String... versionCommand) {
    CommandResult version = CommandResult.run(List.of(versionCommand));
    assertTrue(
        version.isSuccess() && version.output().contains(mark),
        () ->
            "these tests need "
                + description
                + " on the PATH (see CONTRIBUTING.md), but `"
                + String.join(" ", versionCommand)
                + "` gave: "
                + version.output());
  }

  final Path folder() {
    return folder;
  }

  final Path dataFolder(int validator) {
    return folder.resolve("validator" + validator);
  }

  final URI rpc(int validator) {
    return URI.create("http://127.0.0.1:" + (firstPort + VALIDATORS.size() + validator));
  }

  /** Starts a validator with its client's own options, and with those that keep it on loopback. */
  final void launch(int validator, String program, String options) throws IOException {
    // No command-line option sets the address on which a client listens for peers.
    Path config =
        Files.writeString(
            folder.resolve(validator + ".toml"),
            "[Node.P2P]\nListenAddr = \"127.0.0.1:" + (firstPort + validator) + "\"\n");
    // GoQuorum would connect to a private transaction manager that the environment names.
    List<String> command = new ArrayList<>(List.of("env", "PRIVATE_CONFIG=ignore", program));
    command.addAll(
        List.of("--config", config.toString(), "--datadir", dataFolder(validator).toString()));
    String loopback =
        "--nodiscover --nat none --netrestrict 127.0.0.0/8 --ipcdisable --http"
            + " --http.addr 127.0.0.1 --http.port "
            + rpc(validator).getPort();
    command.addAll(List.of((loopback + " " + options).split(" ", -1)));
    processes.add(ChildProcess.start(program, command, folder, folder.resolve(validator + ".log")));
  }

  /** Connects each validator to all others, and waits until each has the given block. */
  final void connectAndAwaitBlock(long block) throws IOException {
    List<String> earlier = new ArrayList<>();
    for (int validator : VALIDATORS) {
      await("the client's RPC", () -> call(validator, "admin_nodeInfo").has("enode"));
      for (String peer : earlier) {
        JsonNode _ = call(validator, "admin_addPeer", peer);
      }
      earlier.add(call(validator, "admin_nodeInfo").get("enode").asString());
    }
    for (int validator : VALIDATORS) {
      await(
          "block " + block,
          () -> Long.decode(call(validator, "eth_blockNumber").asString()) >= block);
    }
  }

  final void await(String description, Callable<Boolean> condition) {
    waitForProcess(
        () ->
            processes.stream()
                .map(process -> process.log() + ":\n" + process.logTail())
                .collect(Collectors.joining("\n", description + "\n", "")),
        TIMEOUT,
        EXPENSIVE_POLL_INTERVAL,
        condition);
  }

  /** Calls a JSON-RPC method of a validator's client, and returns the result. */
  final JsonNode call(int validator, String method, Object... parameters) throws IOException {
    String body =
        JsonMapper.shared()
            .writeValueAsString(
                Map.of("jsonrpc", "2.0", "id", 1, "method", method, "params", parameters));
    HttpRequest request =
        HttpRequest.newBuilder(rpc(validator))
            .timeout(TIMEOUT)
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(body))
            .build();
    try {
      JsonNode response =
          JsonMapper.shared()
              .readTree(http.send(request, HttpResponse.BodyHandlers.ofString()).body());
      if (response.has("error")) {
        throw new IOException(method + ": " + response.get("error"));
      }
      return response.path("result");
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new IOException(method + " was interrupted", stopped);
    }
  }

  @Override
  public final void close() {
    http.shutdownNow();
    processes.forEach(ChildProcess::killNow);
  }
}
