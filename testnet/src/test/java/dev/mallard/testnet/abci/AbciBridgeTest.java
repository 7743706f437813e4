package dev.mallard.testnet.abci;

import static dev.mallard.fixture.Waiter.EXPENSIVE_POLL_INTERVAL;
import static dev.mallard.fixture.Waiter.waitForProcess;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.config.ConfigFile;
import dev.mallard.config.ConfigResult;
import dev.mallard.node.MallardNode;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.StakeTable;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Tests a bridge between two ABCI chains, with a real in-process bridge node for each validator.
 */
@Tag("system")
final class AbciBridgeTest {
  private final Map<Path, MallardNode> nodes = new HashMap<>();

  @Test
  void messagesFlowBothWaysWhileAValidatorCrashesAndVotingPowersChange(@TempDir Path folder)
      throws Exception {
    try (AbciChain one = new AbciChain(2_001, "40,35,25", "300ms", folder);
        AbciChain other = new AbciChain(2_002, "70,30", "300ms", folder)) {
      one.start(0, 1, 2);
      other.start(0, 1);
      vote(one, "connect", other.run(0, "table"), "--chain=2002");
      other.run(0, "connect", one.run(0, "table"), "--chain=2001");
      startNodes(one, other, 0, 1, 2);
      startNodes(other, one, 0, 1);
      exchange(one, other, "all are up");
      retireRpc(other);

      one.kill(2);
      nodes.remove(one.home(2)).close();
      vote(one, "power", one.home(0).resolve("member.json").toString(), "45");
      exchange(one, other, "one is down");

      // Validator 2 restarts, and gets so much voting power that no certificate can form without
      // it.
      one.start(2);
      startNodes(one, other, 2);
      vote(one, "power", one.home(2).resolve("member.json").toString(), "100");
      exchange(one, other, "it is needed");
      await(one, other, link -> link.required("confirmed").longValue() == 3);
      StakeTable current = one.connector(one.url(2)).read().table();
      assertEquals(180, current.total().units().intValue());
      assertEquals(current, other.connector(other.url(0)).remoteStakeTable(one.id(), new Epoch(3)));
    } finally {
      nodes.values().forEach(MallardNode::close);
    }
  }

  /**
   * Reloads the bridge node of validator 0, whose signature each certificate needs, first with a
   * proxy as its RPC and then with the chain node of validator 1. Asserts that a reload back to the
   * closed proxy is refused.
   */
  private void retireRpc(AbciChain chain) throws IOException {
    URI retired;
    try (TamperingRpcProxy proxy = new TamperingRpcProxy(chain.url(0))) {
      retired = proxy.url();
      reload(chain.home(0), retired);
    }
    reload(chain.home(0), chain.url(1));
    IOException refused = assertThrows(IOException.class, () -> reload(chain.home(0), retired));
    assertTrue(refused.getMessage().contains("cannot be read"), refused::getMessage);
  }

  private void reload(Path home, URI rpc) throws IOException {
    Path file = home.resolve("node.toml");
    ConfigResult.Valid before = read(file);
    Files.writeString(
        file,
        Files.readString(file).replaceFirst("abci-urls = .*", "abci-urls = [\"" + rpc + "\"]"));
    ConfigResult.Valid after = read(file);
    assertEquals(List.of(), before.fixed().changedIn(after.fixed()));
    assertEquals(
        List.of("the node uses the new settings of its own chain"),
        nodes.get(home).reload(after.config()));
  }

  private static ConfigResult.Valid read(Path file) {
    ConfigResult result = ConfigFile.read(file, Map.of(), Map.of());
    return assertInstanceOf(ConfigResult.Valid.class, result, result::toString);
  }

  private static void vote(AbciChain chain, String... arguments) {
    chain.run(1, arguments);
    chain.run(0, arguments);
  }

  /**
   * Sends messages in both directions, and waits until all receipts are back and both ends of each
   * stream have the same accumulator.
   */
  private static void exchange(AbciChain one, AbciChain other, String text) {
    List<String> texts = IntStream.range(0, 70).mapToObj(i -> text + " " + i).toList();
    one.send(other.id(), texts);
    other.send(one.id(), texts);
    awaitArrived(one, other);
    awaitArrived(other, one);
  }

  private static void awaitArrived(AbciChain from, AbciChain to) {
    await(
        from,
        to,
        link ->
            link.required("reported").equals(link.required("messages"))
                && link.required("sentAcc")
                    .equals(to.get("link/" + from.id().value()).required("acceptedAcc")));
  }

  private static void await(AbciChain from, AbciChain to, Predicate<JsonNode> condition) {
    String key = "link/" + to.id().value();
    waitForProcess(
        () -> "the expected state of " + key + ": " + from.get(key),
        AbciChain.TIMEOUT,
        EXPENSIVE_POLL_INTERVAL,
        () -> condition.test(from.get(key)));
  }

  private void startNodes(AbciChain chain, AbciChain other, int... indices) throws IOException {
    for (int node : indices) {
      String text =
          String.format(
              Locale.ROOT,
              """
              data-folder = "bridge"
              [identity]
              keystore = "bridge-key.json"
              password-file = "bridge-key.password"
              [chain]
              id = %d
              abci-urls = ["%s"]
              trusted-block = "%s"
              poll-millis = 200
              [[remote]]
              id = %d
              inbox = "none"
              contacts = ["127.0.0.1:%d"]
              [net]
              listen-host = "127.0.0.1"
              port = %d
              [api]
              port = %d
              """,
              chain.id().value(),
              chain.url(node),
              chain.run(node, "head"),
              other.id().value(),
              other.port(0) + 2,
              chain.port(node) + 2,
              chain.port(node) + 3);
      Path file = Files.writeString(chain.home(node).resolve("node.toml"), text);
      nodes.put(chain.home(node), MallardNode.start(read(file).config()));
    }
  }
}
