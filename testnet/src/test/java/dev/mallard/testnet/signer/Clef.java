package dev.mallard.testnet.signer;

import dev.mallard.fixture.Waiter;
import dev.mallard.keys.BridgeKey;
import dev.mallard.keys.BridgeKeystore;
import dev.mallard.testnet.harness.process.ChildProcess;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** A real Clef with one key, whose prompts this class answers as its user interface. */
final class Clef implements AutoCloseable {
  private static final String PASSWORD = "open sesame";

  final AtomicInteger prompts = new AtomicInteger();
  volatile Consumer<ObjectNode> edit = _ -> {};
  volatile boolean declines;

  private final Process process;
  private volatile JsonNode endpoints;

  Clef(Path parent, long chain, BridgeKey key) throws IOException {
    Path home = Files.createTempDirectory(parent, "");
    Path keys = Files.createDirectory(home.resolve("keys"));
    Files.writeString(
        keys.resolve("key.json"), BridgeKeystore.encrypt(key, PASSWORD, 2, new SecureRandom()));
    Path log = home.resolve("clef.log");
    String line =
        "clef --stdio-ui --advanced --nousb --pcscdpath= --suppress-bootwarn --configdir . --keystore keys --http --http.addr 127.0.0.1 --http.port 0 --chainid "
            + chain
            + " --ipcpath "
            + home;
    process =
        new ProcessBuilder(line.split(" ", -1))
            .directory(home.toFile())
            .redirectError(log.toFile())
            .start();
    PrintWriter answers = new PrintWriter(process.outputWriter(StandardCharsets.UTF_8), true);
    Thread.ofPlatform()
        .daemon()
        .start(() ->
            process
                .inputReader(StandardCharsets.UTF_8)
                .lines()
                .forEach(prompt -> answer(JsonMapper.shared().readTree(prompt), answers)));
    try {
      Waiter.waitFor(() -> "Clef starts: " + ChildProcess.tail(log), () -> endpoints != null);
    } finally {
      if (endpoints == null) {
        close();
      }
    }
  }

  /** Returns the location of the "http" or "ipc" endpoint. */
  String endpoint(String kind) {
    return endpoints.get("extapi_" + kind).asString();
  }

  private void answer(JsonNode prompt, PrintWriter answers) {
    ObjectNode response = JsonMapper.shared().createObjectNode().put("jsonrpc", "2.0");
    ObjectNode result = response.putObject("result").put("approved", !declines);
    switch (prompt.get("method").asString()) {
      case "ui_onSignerStartup" -> endpoints = prompt.at("/params/0/info");
      case "ui_onInputRequired" -> result.put("text", PASSWORD);
      case "ui_approveTx" -> {
        prompts.incrementAndGet();
        ObjectNode transaction = (ObjectNode) prompt.at("/params/0/transaction");
        edit.accept(transaction);
        result.set("transaction", transaction);
      }
      default -> {}
    }
    if (prompt.has("id")) {
      answers.println(response.set("id", prompt.get("id")));
    }
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
