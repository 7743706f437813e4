package dev.mallard.testnet.app;

import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Result.assertHas;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.mallard.fixture.RawAmounts;
import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.state.NetworkFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Runs the demo on four algods and anvil. Then tests other commands on the network that the demo
 * leaves running.
 */
@Tag("clients")
final class AlgorandDemoTest {
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path temp = Path.of("");

  private NetworkFolder folder() {
    return new NetworkFolder(temp.resolve("network"));
  }

  /** Stops the processes after a failure, and keeps their logs. */
  @AfterEach
  void stopNetwork() throws IOException {
    if (Files.exists(folder().stateFile())) {
      LocalNetwork.view(folder()).close();
    }
  }

  @Test
  void messagesHaveOneOutcomeUnderFaultsAndTheNetworkStaysUsable() throws IOException {
    String dir = "--dir=" + folder().root();
    Path json = temp.resolve("demo.json");

    RawAmounts.assertNone(
        mallard("demo --chains=algorand,evm --messages=16 --halt=5 --keep", "--json=" + json, dir)
            .succeeds("kill -9 node-41001-1 and an algod", "has withdrawn its bond")
            .text());
    JsonNode report = JsonMapper.shared().readTree(json);
    assertHas(
        report,
        "/messages/executed=16",
        "/messages/failed=5",
        "/tokens/0/token='ALGO of chain 41001'",
        "/tokens/3/token='T31338 of chain 31338'",
        "/killed=['node-41001-1','node-31338-0']",
        "/latencyRounds/0/stream='41001-31338'",
        "/latencyRounds/1/stream='31338-41001'");
    mallard("message", report.at("/table/2/id").asString(), dir, "--json")
        .succeeds()
        .has("/state='executed'");
    mallard("validator status", dir).succeeds("41001", "31338");
    mallard("testnet burst --messages=5", "--both-ways", dir, "--json")
        .succeeds()
        .has("/directions/0/stream='41001-31338'", "/directions/1/stream='31338-41001'");
    mallard("testnet stake node-41001-2 40", dir).succeeds("has a stake of 40");
    mallard("testnet kill chain-41001-3", dir).succeeds();
    mallard("testnet status", dir, "--json")
        .fails()
        .has("/chainNodes/0/state='runs'", "/chainNodes/3/state='down'");
    mallard("testnet down", dir).succeeds();
    assertFalse(Files.exists(folder().root()));
  }
}
