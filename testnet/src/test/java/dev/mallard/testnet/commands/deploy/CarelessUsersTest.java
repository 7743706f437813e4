package dev.mallard.testnet.commands.deploy;

import static dev.mallard.testnet.harness.Accounts.tokens;
import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Result.assertContains;
import static dev.mallard.testnet.harness.Wrappers.callView;
import static java.math.BigInteger.ZERO;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.cli.setup.NodeFolder;
import dev.mallard.keys.BridgeKey;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.port.EvmDeployment;
import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.Chains;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.ChainNetwork;
import dev.mallard.testnet.harness.Result;
import dev.mallard.testnet.harness.ValidatorNode;
import dev.mallard.testnet.harness.process.ChildProcess;
import dev.mallard.testnet.harness.server.DialectProxy;
import dev.mallard.testnet.harness.server.DialectRules;
import dev.mallard.testnet.node.TrueStatusTest;
import dev.mallard.testnet.scenarios.demo.forgery.ForgedDelivery;
import dev.mallard.testnet.scenarios.demo.forgery.WatcherProcess;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sets up a bridge with only the required options, and plays careless users and forgers against it.
 * Every command has {@code --yes}, and no user reads its output.
 */
@Tag("system")
final class CarelessUsersTest {
  private static final Logger LOG = LoggerFactory.getLogger(CarelessUsersTest.class);
  private static final long A = 31_951;
  private static final long B = 31_952;
  private static final int LIMIT = 10;
  private static final int DEPOSIT = 8;
  private static final int DEPOSITS = 5;
  private static final BridgeAddress NATIVE = BridgeAddress.ZERO;
  private static final String SAFE = "0x" + "5a".repeat(20);

  @TempDir private Path folder;
  @AutoClose private ChainNetwork network;
  @AutoClose private final Chains opened = new Chains(Access.COMMAND);
  @AutoClose private WatcherProcess watcher;
  private ValidatorNode honest;
  private ValidatorNode forger;
  private DialectProxy publicRpcOfB;
  private DeployedChain a;
  private DeployedChain b;
  private String admin;
  private String user;

  /** The output of the last command. */
  private String output;

  @Test
  void nothingIsLostBeyondTheLimitAndNoStatusIsFalse() throws Exception {
    setUpTheBridge();
    sendCarelessly();
    startTheWatcher();

    forgeAPayoutOfTheEscrow();
    honest.await("the watcher's pause", this::isPaused);
    actCarelesslyAfterTheForgery();
    letWeeksPass();

    BigInteger loss = a.balance(NATIVE, ForgedDelivery.THIEF);
    assertEquals(tokens(LIMIT), loss);
    assertEquals(tokens(DEPOSIT * DEPOSITS), a.balance(NATIVE, a.file().bridge()).add(loss));
  }

  private void setUpTheBridge() throws Exception {
    network = new ChainNetwork(folder);
    admin = folder.resolve("admin.json").toString();
    user = Accounts.keystore(folder, "user", 1);
    network.deploy(A, B);
    honest = network.join(A, B);
    forger = network.join(B, A);
    ValidatorNode thirdParty = network.init(B, A, url(B));
    mallard(
            thirdParty.command(
                "validator", "join", "--bond=200", "--fund=1", "--key", user, "--yes"))
        .succeeds();

    String connect = "connect " + network.file(A) + " " + network.file(B);
    List<String> choices =
        List.of(
            "--coin-value=1",
            "--limit=" + LIMIT,
            "--admit=" + honest.bridgeKey().toHex() + " --admit=" + forger.bridgeKey().toHex());
    for (String omitted : choices) {
      String others = String.join(" ", choices).replace(omitted, "").replace("  ", " ").strip();
      assertNotEquals(0, execute(admin, connect + " " + others), omitted);
      assertContains(output, omitted.substring(0, omitted.indexOf('=')));
    }
    assertEquals(0, execute(admin, connect + " " + String.join(" ", choices)));
    a = deployment(A).chain();
    b = deployment(B).chain();
    assertEquals(
        1, deployment(A).inbox().trustedSet(b.id()).orElseThrow().validators().members().size());

    publicRpcOfB = network.newRpc(B);
    b.file().withRpc(URI.create(publicRpcOfB.url())).write(network.file(B));
  }

  private void sendCarelessly() throws Exception {
    String deposit = "transfer --amount " + DEPOSIT;
    network.rpc(A).order("anvil_setCode", SAFE, "0x00");
    assertEquals(2, onBoth(user, "transfer"));
    assertEquals(1, onBoth(user, deposit + " --recipient " + SAFE));
    assertContains(output, "--accept recipient-only-on-source");
    assertEquals(1, onBoth(user, deposit + " --recipient " + b.file().registry().toHex()));
    assertEquals(1, whileBIsUnreachable(user, deposit));
    assertEquals(ZERO, escrow());

    for (int attempt = 0; attempt < 3; attempt++) {
      assertEquals(1, onBoth(user, deposit + " --wait --timeout 1"), "no node runs");
    }
    honest.start();
    forger.start();
    for (int made = 1; made <= DEPOSITS; made++) {
      assertEquals(0, onBoth(user, deposit + " --wait"));
      assertEquals(tokens((long) DEPOSIT * made), escrow());
      assertEquals(escrow(), b.balance(wrapped(), holder()));
      network.advanceTime(Duration.ofDays(1));
    }
    honest.await("all receipts", () -> a.acceptedFrom(b) == DEPOSITS);
  }

  private void startTheWatcher() throws IOException {
    watcher =
        WatcherProcess.start(
            folder.resolve("watcher"),
            List.of(),
            List.of(
                network.file(A).toString(),
                network.file(B).toString(),
                "--rpc=" + A + "=" + url(A),
                "--rpc=" + B + "=" + url(B),
                "--key=" + admin,
                "--pause-unchecked=never",
                // These two options only make the test faster.
                "--clock-margin=2",
                "--audit-interval=2"),
            command -> ChildProcess.start("watcher", command, folder, folder.resolve("watch.log")));
    honest.await("the watcher's first audit", watcher::isUpToDate);
  }

  /** The first payout is as large as the limit allows, so it is paid before any pause. */
  private void forgeAPayoutOfTheEscrow() throws IOException {
    forger.stop();
    BridgeKey key =
        new NodeFolder(forger.home, new SecureRandom()).makeKey(SignatureSchemes.fastest(), 1 << 4);
    String call =
        new ForgedDelivery(deployment(B), deployment(A), List.of(key))
            .callData(List.of(tokens(LIMIT), escrow().subtract(tokens(LIMIT))));
    a.chain().transact(Wallet.open(a.chain(), 1), a.file().inbox().toHex(), ZERO, call);
    assertEquals(ZERO, escrow());
  }

  private void actCarelesslyAfterTheForgery() throws IOException {
    String resume = "resume --at " + A + " --with " + B;
    String evidence = " --evidence " + folder.resolve("watcher/data");
    assertEquals(1, onBoth(admin, resume + evidence));
    assertContains(output, "--despite-forgery");
    assertEquals(1, whileBIsUnreachable(admin, resume));
    assertContains(output, "--accept");
    assertEquals(1, onBoth(admin, "council call TokenBridge.setPaused " + B + " false --at " + A));
    assertTrue(isPaused());

    assertEquals(1, onBoth(user, "transfer --amount 1 --json"));
    assertContains(output, "stream-diverged", "escrow-short");
    String quote = "/v1/quote?from=" + A + "&to=" + B + "&token=" + NATIVE.toHex() + "&amount=1";
    honest.await("the quote's refusal", () -> refusals(quote).contains("stream-diverged"));
    assertEquals(1, execute(null, "audit " + network.file(A) + " " + network.file(B)));

    // This transfer back to the origin chain gets the same message ID as the forged transfer that
    // was already paid.
    String id = B + "-" + A + "-" + (DEPOSITS + 1);
    String exit = "transfer --amount 1 --from " + B + " --token " + wrapped().toHex();
    BigInteger before = a.balance(NATIVE, holder());
    assertEquals(1, onBoth(user, exit + " --accept escrow-short --wait --timeout 5"));
    publicRpcOfB.setRules(
        List.of(
            DialectRules.http(
                call -> call.is("eth_call") && !call.json().encode().contains("latest"),
                400,
                "no state at a given block")));
    String follow = "transfer --wait --timeout 1 --follow " + lastHash();
    assertEquals(1, onBoth(null, follow));
    assertContains(output, "sent " + id, "--accept stream-unchecked");
    publicRpcOfB.setRules(List.of());
    assertEquals(tokens(DEPOSIT * DEPOSITS - 1), b.balance(wrapped(), holder()), "it was sent");
    assertEquals(before, a.balance(NATIVE, holder()));
    assertEquals(1, onBoth(null, "message " + id));
    TrueStatusTest.assertNeverSucceeds(honest, id);
  }

  private void letWeeksPass() throws IOException {
    String release = a.bridge().release(BigInteger.ONE).encodeFunctionCall();
    for (int round = 0; round < 3; round++) {
      Duration step = Duration.ofDays(6);
      honest.await(
          "a pause that outlasts the next days",
          () ->
              callView(a.bridge().pausedUntil(b.number())).longValue() > now() + step.toSeconds());
      network.advanceTime(step);
      String thief = ForgedDelivery.THIEF.toHex();
      assertTrue(a.chain().revertReason(thief, a.file().bridge().toHex(), release).isPresent());
    }
  }

  private String lastHash() {
    return Result.find(output, "transaction (0x\\w+)");
  }

  private List<String> refusals(String quote) throws IOException {
    return honest
        .get(quote)
        .path("warnings")
        .valueStream()
        .filter(warning -> warning.path("isFatal").asBoolean())
        .map(warning -> warning.path("code").asString())
        .toList();
  }

  private int whileBIsUnreachable(String key, String line) {
    publicRpcOfB.setRules(List.of(DialectRules.http(_ -> true, 503, "down")));
    int code = onBoth(key, line);
    publicRpcOfB.setRules(List.of());
    return code;
  }

  private int onBoth(String key, String line) {
    return execute(key, line + " --chain=" + network.file(A) + " --chain=" + network.file(B));
  }

  private int execute(String key, String line) {
    Result result = mallard(line, key == null ? List.of() : List.of("--key", key, "--yes"));
    output = result.text();
    LOG.info("{}", result);
    return result.code();
  }

  private EvmDeployment deployment(long chain) throws IOException {
    return EvmDeployment.in(
        opened, ChainFile.read(network.file(chain)).withRpc(URI.create(url(chain))));
  }

  private String url(long chain) {
    return network.url(chain).toString();
  }

  private boolean isPaused() throws IOException {
    return callView(a.bridge().isPaused(b.number()));
  }

  private long now() throws IOException {
    return a.chain().blocks().latest().timestampSeconds();
  }

  private BigInteger escrow() throws IOException {
    return callView(a.bridge().escrowed(NATIVE.toHex(), b.number()));
  }

  private BridgeAddress wrapped() throws IOException {
    return b.wrapped(a.number(), NATIVE).orElseThrow();
  }

  private static BridgeAddress holder() {
    return BridgeAddress.fromHex(Accounts.address(1));
  }
}
