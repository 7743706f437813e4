package dev.mallard.testnet.app;

import static dev.mallard.testnet.app.RecoveryChain.NATIVE;
import static dev.mallard.testnet.app.RecoveryChain.coins;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.contracts.TokenBridge;
import dev.mallard.evm.client.Wallet;
import dev.mallard.testnet.localnet.Await;
import dev.mallard.testnet.localnet.ChildProcess;
import dev.mallard.testnet.localnet.LocalNetwork;
import dev.mallard.testnet.localnet.NetworkFolder;
import dev.mallard.testnet.localnet.NetworkPlan;
import dev.mallard.testnet.localnet.NetworkStarter;
import dev.mallard.testnet.localnet.NetworkState;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the recovery runbook of docs/SECURITY.md with real node processes and commands. In the
 * connection's first epoch, the source's keys forge a payout from the escrow on the token's origin
 * chain.
 */
@Tag("system")
final class RecoveryTest {
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final Duration NOTICE = Duration.ofSeconds(4);
  private static final int HOME = 0;
  private static final int SOURCE = 1;

  /**
   * The account that receives the holder's redemptions. It pays no fees, so its balance equals
   * their sum.
   */
  private static final String SAVINGS = "0x0000000000000000000000000000000000005afe";

  @AutoClose private LocalNetwork network;
  @AutoClose private RecoveryChain home;
  @AutoClose private RecoveryChain source;
  private String guardian;
  private String anybody;
  private int proposals;

  @BeforeEach
  void start(@TempDir Path temp) throws Exception {
    NetworkFolder folder = new NetworkFolder(temp.resolve("net"));
    network =
        NetworkStarter.start(
            NetworkPlan.of(folder, "1/1").withNotice(NOTICE), line -> {}, begun -> {});
    home = new RecoveryChain(folder, network.state().sides().get(HOME).chainId());
    source = new RecoveryChain(folder, network.state().sides().get(SOURCE).chainId());
    guardian = Typed.account(temp, "guardian", 0);
    anybody = Typed.account(temp, "anybody", 3);
  }

  @Test
  void holdersRedeemEverythingAndTheForgerGetsNothing() throws Exception {
    ChildProcess homeNode = network.process(HOME, 0);
    int limit = propose(limit(5));
    run("transfer --amount 10 --wait --from " + home.id);
    carryOut(limit);
    await("the receipt is home", () -> accepted().signum() > 0 && accepted().equals(sent()));

    network.killNode(SOURCE, 0);
    var genuine = home.inbox.stream(source.id).send();
    Forger forger = new Forger(source, home, List.of(source.key(0)));
    forger.deliver(
        List.of(forger.payout(genuine.component1().longValueExact() + 1, coins(10))),
        genuine.component2().longValueExact() + 1);
    run(redemption(4));
    assertEquals(BigInteger.ZERO, home.bridge.escrowed(NATIVE, source.id).send());

    stopTheForgery();
    replaceTheValidators();
    reanchor();

    await("the stuck transfer is paid", () -> home.client.balance(SAVINGS).equals(coins(4)));
    run(redemption(6) + " --wait");
    assertEquals(coins(10), home.client.balance(SAVINGS));
    String bridge = home.bridge.getContractAddress();
    assertEquals(2, home.client.logs(bridge, TokenBridge.TRANSFERRELEASED_EVENT, 0).size());
    assertEquals(BigInteger.ZERO, home.client.balance(bridge));
    assertEquals(BigInteger.ZERO, source.wrapped(home).totalSupply().send());
    assertEquals(BigInteger.ZERO, home.client.balance(Forger.ACCOUNT));

    run("transfer --amount 1 --wait --from " + home.id);
    String holder = Wallet.testCredentials(NetworkPlan.USER).getAddress();
    assertEquals(coins(1), source.wrapped(home).balanceOf(holder).send());
    assertTrue(homeNode.isAlive(), "the node at home ran throughout, on its data directory");
    run("recover status");
    NetworkFolder folder = network.folder();
    Typed.run(
        "audit",
        folder.chainFile(home.id.longValueExact()).toString(),
        folder.chainFile(source.id.longValueExact()).toString());
  }

  private void stopTheForgery() throws Exception {
    assertNext("TokenBridge.setPaused " + source.id + " true");
    run("council call TokenBridge.setPaused " + source.id + " true --yes --key " + guardian);
    int cancel = propose("TokenBridge.cancel 1");
    assertNext("mallard recover report");
    assertEquals(BigInteger.ONE, source.registry.epoch().send());
    run("recover report --yes --key " + anybody);
    assertTrue(source.registry.isSlashed(source.key(0).address().toHex()).send());
    assertNext("propose TokenBridge.cancel 1");
    carryOut(cancel);
    assertEquals(coins(10), home.bridge.escrowed(NATIVE, source.id).send());
  }

  private void replaceTheValidators() throws Exception {
    assertNext("new validators bond");
    int announcement = propose("Outbox.announceReplacement " + source.id);
    NetworkState.Node node = network.addNode(SOURCE, BigInteger.TWO);
    Typed.run(
        words(
            "validator join --bond 0.000000000000000002 --fund 10 --yes --key "
                + anybody
                + " --config "
                + node.config()));
    network.restartNode(SOURCE, node.index());
    await("the new node starts an epoch", () -> source.registry.isActive(node.key()).send());
    carryOut(announcement);
  }

  private void reanchor() throws Exception {
    assertNext("TokenBridge.setPaused " + source.id + " false");
    run("council call TokenBridge.setPaused " + source.id + " false --yes --key " + guardian);
    await("the notice passes", () -> status().contains("the notice has passed"));
    String reanchor = "council propose Inbox.reanchor " + source.id + asValidator();
    await(
        "the new epoch is final", () -> Typed.execute(words(reanchor + " --dry-run" + dir())) == 0);
    int anchor = propose("Inbox.reanchor " + source.id);
    int limit = propose(limit(10));
    carryOut(anchor);
    carryOut(limit);
    assertNext("mallard recover unwind");
    run("recover unwind --yes --key " + anybody);
  }

  private String limit(int capacity) {
    return "TokenBridge.setLimit " + NATIVE + " " + source.id + " " + coins(capacity) + " 1";
  }

  private String redemption(int amount) throws Exception {
    return "transfer --from "
        + source.id
        + " --token "
        + source.wrapped(home).getContractAddress()
        + " --recipient "
        + SAVINGS
        + " --amount "
        + amount;
  }

  private int propose(String what) {
    run("council propose " + what + asValidator());
    return ++proposals;
  }

  private void carryOut(int proposal) {
    await("proposal " + proposal, () -> run("council show " + proposal).contains("ready:"));
    run("council approve " + proposal + " --yes --key " + anybody);
  }

  private String asValidator() {
    return " --yes --key " + home.keystore(0);
  }

  private BigInteger accepted() throws Exception {
    return home.inbox.stream(source.id).send().component1();
  }

  private BigInteger sent() throws Exception {
    return source.outbox.stream(home.id).send().component1();
  }

  private String status() {
    return Typed.output(words("recover status --from " + source.id + dir()));
  }

  private void assertNext(String step) {
    String status = status();
    assertTrue(
        status.lines().anyMatch(line -> line.contains("Next:") && line.contains(step)), status);
  }

  private String run(String command) {
    return Typed.run(words(command + dir()));
  }

  private String dir() {
    return " --dir " + network.folder().root();
  }

  private static String[] words(String command) {
    return command.split(" ", -1);
  }

  private void await(String what, Callable<Boolean> condition) {
    assertTrue(
        Await.until(PATIENCE, Duration.ofMillis(500), () -> holds(condition)),
        () -> "waited in vain: " + what + "\n" + status() + logs());
  }

  private static boolean holds(Callable<Boolean> condition) {
    try {
      return condition.call();
    } catch (Exception failure) { // The web3j calls declare Exception.
      throw new AssertionError(failure);
    }
  }

  private String logs() {
    return network.state().sides().stream()
        .flatMap(side -> side.nodes().stream())
        .flatMap(node -> node.process().attach().stream())
        .map(process -> process.name() + ":\n" + process.logTail())
        .collect(Collectors.joining("\n"));
  }
}
