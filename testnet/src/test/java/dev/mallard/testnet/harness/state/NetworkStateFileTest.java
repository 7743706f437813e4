package dev.mallard.testnet.harness.state;

import static dev.mallard.fixture.Waiter.waitForProcess;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.testnet.harness.Sleepers;
import dev.mallard.testnet.harness.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NetworkStateFileTest {
  @TempDir private Path temp = Path.of("");

  static NetworkState state(ChildProcess process) {
    NetworkState.Running running = NetworkState.Running.of(process);
    NetworkState.Contracts contracts =
        new NetworkState.Contracts(
            "0x1",
            "0x2",
            "0x3",
            "0x4",
            "0x5",
            Map.of(5L, new NetworkState.Wrapped("0x6", "0x7")),
            "0x8",
            9,
            Optional.of("0xa"));
    NetworkState.Node node =
        new NetworkState.Node(0, "40", "0xab", 1001, 1002, "/n/node.toml", running);
    NetworkState.Side left =
        new NetworkState.Side(
            1, List.of(chainNode(1, running)), Optional.of(contracts), List.of(node));
    NetworkState.Side right =
        new NetworkState.Side(
            2, List.of(chainNode(2, running), chainNode(3, running)), Optional.empty(), List.of());
    return new NetworkState(NetworkState.FORMAT, true, "40/10", List.of(left, right));
  }

  private static NetworkState.ChainNode chainNode(int port, NetworkState.Running process) {
    return new NetworkState.ChainNode(
        "http://127.0.0.1:" + port, "ws://127.0.0.1:" + port, List.of("chain", "start"), process);
  }

  @Test
  void eachValidatorIsAssignedAChainNode() throws IOException {
    try (ChildProcess sleeper = Sleepers.start(temp)) {
      NetworkState state = state(sleeper);
      NetworkState.Side one = state.sides().get(0);
      NetworkState.Side two = state.sides().get(1);
      assertEquals("http://127.0.0.1:1", one.chainNodeOf(3).rpcUrl());
      assertEquals("http://127.0.0.1:2", two.chainNodeOf(0).rpcUrl());
      assertEquals("http://127.0.0.1:3", two.chainNodeOf(1).rpcUrl());
    }
  }

  @Test
  void stateRoundTrips() throws IOException {
    NetworkFolder folder = new NetworkFolder(temp.resolve("net"));
    folder.create();
    try (ChildProcess sleeper = Sleepers.start(temp)) {
      NetworkState written = state(sleeper);
      NetworkStateFile.write(folder, written);
      assertEquals(Optional.of(written), NetworkStateFile.read(folder));
    }
  }

  @Test
  void aNetworkWithoutGatewaysIsRead() throws IOException {
    NetworkFolder folder = new NetworkFolder(temp.resolve("net"));
    folder.create();
    try (ChildProcess sleeper = Sleepers.start(temp)) {
      NetworkStateFile.write(folder, state(sleeper));
      String text = Files.readString(folder.stateFile());
      Files.writeString(folder.stateFile(), text.replaceAll(",\\s*\"gateway\" : \"0xa\"", ""));
      NetworkState.Side side = NetworkStateFile.read(folder).orElseThrow().sides().getFirst();
      assertEquals(Optional.empty(), side.contracts().orElseThrow().gateway());
    }
  }

  @Test
  void applicationsAreKeptAndEarlierReleasesHaveNone() throws IOException {
    NetworkFolder folder = new NetworkFolder(temp);
    NetworkState.Side plain = new NetworkState.Side(1, List.of(), Optional.empty(), List.of());
    NetworkState.Side deployed = plain.withApplications(new NetworkState.Applications(1, 2, 3, 4));
    NetworkStateFile.write(
        folder, new NetworkState(NetworkState.FORMAT, true, "1", List.of(deployed)));
    assertEquals(List.of(deployed), NetworkStateFile.read(folder).orElseThrow().sides());

    String text = Files.readString(folder.stateFile());
    Files.writeString(folder.stateFile(), text.replaceAll(",\\s*\"applications\" : \\{[^}]*}", ""));
    assertEquals(List.of(plain), NetworkStateFile.read(folder).orElseThrow().sides());
  }

  @Test
  void aMissingFileReadsAsEmpty() throws IOException {
    assertEquals(Optional.empty(), NetworkStateFile.read(new NetworkFolder(temp)));
  }

  @Test
  void aDamagedOrUnsupportedFileIsReportedByName() throws IOException {
    for (String text : List.of("", "{", "[]", "{\"format\":1}", "{\"format\":99,\"sides\":[]}")) {
      Files.writeString(temp.resolve("network.json"), text);
      IOException refused =
          assertThrows(
              IOException.class, () -> NetworkStateFile.read(new NetworkFolder(temp)), text);
      assertTrue(String.valueOf(refused.getMessage()).contains("network.json"), text);
    }
  }

  @Test
  void downEndsEveryProcessAndLeavesNoFile() throws IOException {
    NetworkFolder folder = new NetworkFolder(temp.resolve(".mallard/testnet"));
    folder.create();
    ChildProcess sleeper = Sleepers.start(temp);
    NetworkStateFile.write(folder, state(sleeper));
    assertTrue(NetworkShutdown.down(folder).orElseThrow() > 0);
    assertFalse(sleeper.isAlive());
    assertFalse(Files.exists(temp.resolve(".mallard")));
    assertEquals(Optional.empty(), NetworkShutdown.down(folder));
  }

  @Test
  void downDoesNotWaitForAPausedProcess() throws IOException {
    NetworkFolder folder = new NetworkFolder(temp.resolve("halted"));
    folder.create();
    ChildProcess sleeper = Sleepers.start(temp);
    NetworkStateFile.write(folder, state(sleeper));
    sleeper.pause();
    waitForProcess("the process to be paused", Duration.ofSeconds(10), sleeper::isPaused);
    sleeper.requestStop();
    waitForProcess(
        "the process to exit: a suspended process cannot handle SIGTERM, so it must be killed",
        Duration.ofSeconds(5),
        () -> !sleeper.isAlive());
    NetworkShutdown.down(folder);
  }

  @Test
  void downKeepsUnrelatedFiles() throws IOException {
    NetworkFolder folder = new NetworkFolder(temp.resolve("mine"));
    folder.create();
    Path unrelated = Files.writeString(folder.root().resolve("precious.txt"), "keep me");
    try (ChildProcess sleeper = Sleepers.start(temp)) {
      NetworkStateFile.write(folder, state(sleeper));
      NetworkShutdown.down(folder);
    }
    assertTrue(Files.exists(unrelated));
    assertFalse(Files.exists(folder.logs()));
  }

  @Test
  void aProcessIdThatWasReusedIsNotTouched() throws IOException {
    try (ChildProcess sleeper = Sleepers.start(temp)) {
      NetworkState.Running other =
          new NetworkState.Running("x", sleeper.pid(), sleeper.startMillis() - 60_000, "x.log");
      assertEquals(Optional.empty(), other.attach());
      assertTrue(NetworkState.Running.of(sleeper).attach().isPresent());
    }
  }
}
