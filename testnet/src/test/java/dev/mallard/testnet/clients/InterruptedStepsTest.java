package dev.mallard.testnet.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.config.SecretFile;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.testnet.harness.Choices;
import dev.mallard.testnet.harness.DevChain;
import dev.mallard.testnet.harness.Result;
import dev.mallard.testnet.repeat.Interrupter;
import dev.mallard.testnet.repeat.Interrupter.Point;
import dev.mallard.testnet.repeat.ObservedChain;
import dev.mallard.testnet.repeat.Story;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the repeat of a step on Algorand sends the recorded group, and no second one. */
@Tag("clients")
final class InterruptedStepsTest {
  private static final String CONNECT =
      "connect ./new/b.toml ./new/a.toml --coin-value 10000 --limit 1000" + Choices.admit(10, 11);
  private static final String FILES = " --chain ./algorand.toml --chain ./evm.toml";

  @TempDir private Path folder;
  @AutoClose private DevAlgod algod;
  @AutoClose private DevChain anvil;
  @AutoClose private ChainClient client;
  @AutoClose private Interrupter interrupter;
  private ObservedChain.Algorand chain;
  private ManualBridge bridge;

  @BeforeEach
  void start() throws Exception {
    algod = DevAlgod.start(Files.createDirectory(folder.resolve("algod")));
    anvil = DevChain.start(folder, AnvilSide.CHAIN.value(), 0, 2);
    client = anvil.client;
    interrupter = new Interrupter(folder);
    chain = new ObservedChain.Algorand(algod);
    interrupter.observe(chain);
    bridge = new ManualBridge(algod, anvil, client, folder);
  }

  private Result run(String line, Point point) throws Exception {
    return interrupter.run(line + bridge.asAdmin, () -> point);
  }

  private void deployAnotherPair() throws Exception {
    Path own = Files.createDirectory(folder.resolve("new"));
    SecretFile.write(own.resolve("token"), algod.token());
    run(
            "deploy --chain-id 7 --out ./new/a.toml --rpc-token-file ./new/token --rpc "
                + algod.url(),
            Point.NEVER)
        .succeeds();
    run("deploy --out ./new/b.toml --rpc " + anvil.rpcUrl(), Point.NEVER).succeeds();
    run(Story.setup(own.resolve("a"), 10, "./new/a.toml", "./new/b.toml"), Point.NEVER).succeeds();
    run(Story.setup(own.resolve("b"), 11, "./new/b.toml", "./new/a.toml"), Point.NEVER).succeeds();
  }

  @Test
  void aRejectedGroupThatMustNotExecuteTwiceKeepsItsBytes() throws Exception {
    ManualTokens tokens = new ManualTokens(bridge);
    deployAnotherPair();
    run(CONNECT, Point.NEVER).succeeds();
    List<String> rebuilt = new ArrayList<>();
    for (String line :
        List.of(
            "token slots 64" + FILES,
            "token limit " + tokens.wrappedEther + " --to 4160 --capacity 1 --per-day 1" + FILES,
            "validator join --config ./new/a/node.toml --bond 40",
            "validator join --config ./new/a/node.toml --bond 40 --fund 30")) {
      chain.rejectNext();
      run(line, Point.NEVER).fails();
      algod.makeBlock();
      // A command is killed only when it sends a transaction that was not sent before. A kill
      // therefore shows that the repeat built a new group.
      Result repeat = run(line, Point.BEFORE_SENDING);
      if (repeat.isKilled()) {
        rebuilt.add(line);
      } else {
        repeat.expect(0);
      }
    }
    assertEquals(List.of(), rebuilt);
  }

  @Test
  void aHoldIsSentAlthoughTheFateOfAnEarlierOneIsUnknown() throws Exception {
    ManualTokens _ = new ManualTokens(bridge);
    String hold =
        "council call TokenBridge.prolongPause " + AnvilSide.CHAIN + " --chain ./algorand.toml";
    assertTrue(run(hold, Point.BEFORE_SENDING).isKilled());
    for (int round = 0; round < 1_001; round++) {
      algod.makeBlock();
    }
    chain.hide("/v2/blocks/" + (algod.client().status().lastRound() - 995) + "([/?].*)?");

    // A command is killed only when it sends a transaction that was not sent before. The kill
    // therefore shows that this run built a new group.
    assertTrue(run(hold, Point.AFTER_INCLUSION).isKilled());
  }

  @Test
  void aConnectionKeepsThePriceOfItsRecordedGroup() throws Exception {
    deployAnotherPair();

    // The groups admit the validator, begin the epoch, and open the stream.
    var points = List.of(Point.NEVER, Point.NEVER, Point.BEFORE_SENDING).iterator();
    assertTrue(interrupter.run(CONNECT + bridge.asAdmin, points::next).isKilled());
    client.node().order("anvil_setNextBlockBaseFeePerGas", "0x77359400");
    client.node().order("anvil_mine", 1);
    run(CONNECT, Point.NEVER).succeeds();
  }
}
