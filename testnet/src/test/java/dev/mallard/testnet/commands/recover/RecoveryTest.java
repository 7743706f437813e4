package dev.mallard.testnet.commands.recover;

import static dev.mallard.fixture.Waiter.waitForProcess;
import static dev.mallard.testnet.harness.Accounts.tokens;
import static dev.mallard.testnet.harness.BridgedChain.NATIVE;
import static dev.mallard.testnet.harness.Cli.mallard;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.contracts.TokenBridge;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.BridgedChain;
import dev.mallard.testnet.harness.Forger;
import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.NetworkStarter;
import dev.mallard.testnet.harness.Result;
import dev.mallard.testnet.harness.process.ChildProcess;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.harness.state.NetworkPlan;
import dev.mallard.testnet.harness.state.NetworkState;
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
 * Follows docs/operate/RECOVERY.md with real node processes and commands. During the bridge's first
 * epoch, an attacker uses one chain's validator keys to forge a payout from the escrow on the other
 * chain, which is the token's origin.
 */
@Tag("system")
final class RecoveryTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Duration NOTICE = Duration.ofSeconds(4);
  private static final int ORIGIN = 0;
  private static final int SOURCE = 1;

  /**
   * The account that receives the native tokens when the holder redeems wrapped tokens. It pays no
   * fees, so its balance equals the total redeemed.
   */
  private static final String SAVINGS = "0x0000000000000000000000000000000000005afe";

  @AutoClose private LocalNetwork network;
  @AutoClose private BridgedChain origin;
  @AutoClose private BridgedChain source;
  private String guardian;
  private String thirdParty;

  @BeforeEach
  void start(@TempDir Path temp) throws Exception {
    NetworkFolder folder = new NetworkFolder(temp.resolve("net"));
    network =
        NetworkStarter.start(
            NetworkPlan.of(folder, "1/1").withNotice(NOTICE), line -> {}, begun -> {});
    origin = BridgedChain.open(folder.chainFile(network.state().sides().get(ORIGIN).chainId()));
    source = BridgedChain.open(folder.chainFile(network.state().sides().get(SOURCE).chainId()));
    guardian = Accounts.keystore(temp, "guardian", 0);
    thirdParty = Accounts.keystore(temp, "anybody", 3);
  }

  @Test
  void holdersRedeemEverythingAndTheForgerGetsNothing() throws Exception {
    ChildProcess originNode = network.process(ORIGIN, 0);
    int limit = propose(limit(5));
    run("transfer --amount 10 --wait --from " + origin.id);
    executeProposal(limit, "");
    await(
        "the receipt reaches the origin chain",
        () -> accepted().signum() > 0 && accepted().equals(sent()));

    network.killNode(SOURCE, 0);
    var genuine = origin.inbox().stream(source.id).send();
    Forger forger = new Forger(source, origin, List.of(source.key(0)));
    forger.deliver(
        List.of(forger.payout(genuine.component1().longValueExact() + 1, tokens(10))),
        genuine.component2().longValueExact() + 1);
    run(redemption(4));
    assertEquals(BigInteger.ZERO, origin.bridge().escrowed(NATIVE, source.id).send());

    stopTheForgery();
    replaceTheValidators();
    reanchor();

    await("the stuck transfer is paid", () -> origin.client.balance(SAVINGS).equals(tokens(4)));
    run(redemption(6) + " --wait");
    assertEquals(tokens(10), origin.client.balance(SAVINGS));
    String bridge = origin.bridge().getContractAddress();
    assertEquals(2, origin.client.logs(bridge, TokenBridge.TRANSFERRELEASED_EVENT, 0).size());
    assertEquals(BigInteger.ZERO, origin.client.balance(bridge));
    assertEquals(BigInteger.ZERO, source.wrappedNative(origin).totalSupply().send());
    assertEquals(BigInteger.ZERO, origin.client.balance(Forger.ACCOUNT));

    run("transfer --amount 1 --wait --from " + origin.id);
    String holder = Accounts.address(NetworkPlan.USER);
    assertEquals(tokens(1), source.wrappedNative(origin).balanceOf(holder).send());
    assertTrue(
        originNode.isAlive(), "the origin chain's node ran throughout, on the same data directory");
    run("recover status");
    NetworkFolder folder = network.folder();
    mallard(
            "audit",
            folder.chainFile(origin.id.longValueExact()),
            folder.chainFile(source.id.longValueExact()))
        .succeeds();
  }

  private void stopTheForgery() throws Exception {
    assertNext("mallard pause --at " + origin.id);
    recover(" --confirm slash --accept reorg --key " + guardian)
        .prints("done: pause", "done: slash");
    assertTrue(source.registry().isSlashed(source.key(0).address().toHex()).send());
    assertNext("propose TokenBridge.cancel 1");
    // The validator's node runs meanwhile, with the same key.
    recover(" --confirm cancel --key " + origin.keystore(0))
        .prints("done: propose TokenBridge.cancel 1", "done: propose Outbox.announceReplacement");
    await(
        "any account executes both proposals",
        () -> {
          recover(" --confirm cancel --key " + thirdParty);
          return origin.outbox().isUnderNotice(source.id).send();
        });
    assertEquals(tokens(10), origin.bridge().escrowed(NATIVE, source.id).send());
  }

  private void replaceTheValidators() throws Exception {
    assertNext("new validators bond");
    NetworkState.Node node = network.addNode(SOURCE, BigInteger.TWO);
    mallard(
            "validator join --bond 0.000000000000000002 --fund 10 --yes --key "
                + thirdParty
                + " --config "
                + node.config())
        .succeeds();
    network.restartNode(SOURCE, node.index());
    await("the new node starts an epoch", () -> source.registry().isActive(node.key()).send());
  }

  private void reanchor() throws Exception {
    assertNext("TokenBridge.prolongPause " + source.id);
    // This forger delivers nothing more, so the test does not wait for its set to expire.
    run("resume --despite-forgery --at " + origin.id + " --yes --key " + guardian);
    await("the notice passes", () -> status().contains("the notice has passed"));
    assertNext("Inbox.reanchor");
    String reanchor = "council propose Inbox.reanchor " + source.id + asValidator();
    await("the new epoch is final", () -> mallard(reanchor + " --dry-run" + dir()).code() == 0);
    String despite = " --accept stream-diverged";
    executeProposal(propose(limit(10) + despite), despite);
    await(
        "the council re-anchors, and the Inbox is rewound",
        () ->
            recover(" --confirm reanchor --key " + origin.keystore(0))
                .text()
                .contains("done: unwind"));
  }

  private Result recover(String options) {
    return run("recover run --yes --from " + source.id + options);
  }

  private String limit(int capacity) {
    return "TokenBridge.setLimit " + NATIVE + " " + source.id + " " + tokens(capacity) + " 1";
  }

  private String redemption(int amount) throws Exception {
    return "transfer --from "
        + source.id
        + " --token "
        + source.wrappedNative(origin).getContractAddress()
        + " --recipient "
        + SAVINGS
        + " --amount "
        + amount;
  }

  private int propose(String call) {
    String output = run("council propose " + call + asValidator()).text();
    return Integer.parseInt(output.replaceFirst("(?s).*recorded it as proposal ([0-9]+).*", "$1"));
  }

  private void executeProposal(int proposal, String options) {
    await("proposal " + proposal, () -> run("council show " + proposal).text().contains("ready:"));
    run("council approve " + proposal + options + " --yes --key " + thirdParty);
  }

  private String asValidator() {
    return " --yes --key " + origin.keystore(0);
  }

  private BigInteger accepted() throws Exception {
    return origin.inbox().stream(source.id).send().component1();
  }

  private BigInteger sent() throws Exception {
    return source.outbox().stream(origin.id).send().component1();
  }

  private String status() {
    return mallard("recover status --from " + source.id + dir()).text();
  }

  private void assertNext(String step) {
    String status = status();
    assertTrue(
        status.lines().anyMatch(line -> line.contains("Next:") && line.contains(step)), status);
  }

  private Result run(String command) {
    return mallard(command + dir()).succeeds();
  }

  private String dir() {
    return " --dir " + network.folder().root();
  }

  private void await(String description, Callable<Boolean> condition) {
    waitForProcess(
        () -> description + "\n" + status() + logs(),
        TIMEOUT,
        Duration.ofMillis(500),
        () -> holds(condition));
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
