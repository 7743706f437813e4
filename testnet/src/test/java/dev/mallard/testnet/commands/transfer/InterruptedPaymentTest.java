package dev.mallard.testnet.commands.transfer;

import static dev.mallard.testnet.harness.Accounts.address;
import static dev.mallard.testnet.harness.Accounts.tokens;
import static dev.mallard.testnet.harness.ChainPair.HOLDER;
import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Result.assertContains;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.TimedWait;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.family.model.route.RouteMode;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.harness.ChainPair;
import dev.mallard.testnet.harness.Result;
import dev.mallard.testnet.harness.TestBridge;
import dev.mallard.testnet.harness.contract.ListedContracts;
import dev.mallard.testnet.harness.contract.TestRoute;
import dev.mallard.testnet.harness.node.JavaCommand;
import dev.mallard.testnet.repeat.Interrupter;
import dev.mallard.testnet.repeat.Interrupter.Point;
import dev.mallard.testnet.repeat.ObservedChain;
import dev.mallard.testnet.repeat.Story;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.web3j.crypto.Hash;
import org.web3j.utils.Numeric;

/** Tests what a repeat does with the record of a payment on an EVM chain. */
@Tag("system")
final class InterruptedPaymentTest {
  private static final String KEY = " --idempotency-key order-1";

  @TempDir private Path folder;
  @AutoClose private ChainPair chains;
  @AutoClose private Interrupter interrupter;
  private ObservedChain.Evm node;
  private String payer;
  private String pay;

  @BeforeEach
  void start() throws IOException {
    chains = new ChainPair(folder, 0);
    interrupter = new Interrupter(folder);
    node = new ObservedChain.Evm(chains.a.rpcUrl(), chains.a.client);
    interrupter.observe(node);
    payer = Story.key(folder, "payer", HOLDER);
    pay = "key send " + address(9) + " --amount 1 --rpc " + chains.a.rpcUrl() + payer;
  }

  private Result run(String line) throws Exception {
    return interrupter.run(line, () -> Point.NEVER);
  }

  private void kill(String line, Point point) throws Exception {
    assertTrue(interrupter.run(line, () -> point).isKilled());
  }

  private void assertPaid(int times) throws IOException {
    assertEquals(tokens(times), chains.a.client.balance(address(9)));
  }

  private static String find(String regex, String text) {
    return Result.find(text, regex);
  }

  private Path record() throws IOException {
    try (Stream<Path> files = Files.list(folder.resolve("state/transactions/open"))) {
      return files.findFirst().orElseThrow();
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"BEFORE_SENDING", "WHILE_PENDING", "AFTER_INCLUSION"})
  void aRepeatWithoutAKeyFinishesThePayment(Point point) throws Exception {
    kill(pay, point);
    run(pay + " --dry-run").succeeds();
    run(pay).succeeds();
    assertPaid(1);

    run(pay).succeeds();
    assertPaid(2);
  }

  @Test
  void aRepeatAfterATimeoutWaitsForTheFirstTransfer() throws Exception {
    try (TestBridge bridge = chains.newBridge(2)) {
      String transfer = "transfer --amount 1 " + String.join(" ", bridge.files("--chain")) + payer;
      for (int attempt = 0; attempt < 2; attempt++) {
        assertContains(run(transfer + " --wait --timeout 1 --json").fails().out(), "71-72-1");
      }
      assertEquals(BigInteger.ONE, chains.a.nonce(HOLDER));

      assertContains(run(transfer + KEY + " --json").succeeds().out(), "71-72-2");
      assertContains(run(transfer + " --json").succeeds().out(), "71-72-1");
    }
  }

  @Test
  void aRepeatDoesNotPayAgainWhileARoutesRefundNeedsAClaim() throws Exception {
    try (TestBridge bridge = chains.newBridge(2);
        TestRoute lock = TestRoute.deploy(bridge.a.path, RouteMode.LOCK, BridgeAddress.ZERO, 18);
        TestRoute mint =
            TestRoute.deploy(bridge.b.path, RouteMode.ERC7802, BridgeAddress.ZERO, 18)) {
      ListedContracts.link(lock, mint);
      String transfer =
          ("transfer --amount 1 --token RT --wait --timeout 2 "
                  + String.join(" ", bridge.files("--chain")))
              + payer;
      run(transfer).fails();
      mint.send(
          BigInteger.ZERO, mint.wrapper().setLimit(chains.a.id, BigInteger.ZERO, BigInteger.ZERO));
      bridge.deliver("71-72-1");
      chains.b.localChain().makeFinal();
      for (int attempt = 0; attempt < 2; attempt++) {
        assertContains(run(transfer).fails().out(), "mallard claim 71-72-1");
      }
      assertEquals(tokens(1), lock.contract().balance());

      bridge.run("claim 71-72-1").succeeds();
      bridge.deliver(bridge.b.lastMessageId(bridge.a));
      assertEquals(BigInteger.ZERO, lock.contract().balance());
      assertContains(run(transfer).fails().out(), "has been refunded");
      assertContains(run(transfer).fails().out(), "Nothing was sent");
    }
  }

  @Test
  void anEqualPaymentThatMayNotBeARepeatIsRefused() throws Exception {
    kill(pay + KEY, Point.AFTER_INCLUSION);
    run(pay).fails();
    run(pay + KEY).succeeds();
    assertPaid(1);

    kill(pay, Point.AFTER_INCLUSION);
    run(pay.replace("--amount 1", "--amount 1.0")).fails();
    assertPaid(2);
  }

  @Test
  void aLateRepeatIsRefusedAndNamesTheKeyThatFinishesThePayment() throws Exception {
    kill(pay, Point.BEFORE_SENDING);
    String body =
        Files.readAllLines(record())
                .getLast()
                .replaceFirst("\"startedMillis\":\\d+", "\"startedMillis\":1")
            + "\n";
    String checksum = Numeric.toHexStringNoPrefix(Hash.sha256(body.getBytes(UTF_8)));
    Files.writeString(record(), "mallard-transactions 1 " + checksum + "\n" + body);

    String key = find("( --idempotency-key run-\\w+)", run(pay).fails().err());
    assertPaid(0);
    run(pay + key).succeeds();
    run(pay + key).succeeds();
    assertPaid(1);
  }

  @Test
  void aKeyReportsItsFirstResultAndRejectsAnotherPayment() throws Exception {
    String first = run(pay + KEY + " --json").succeeds().out();
    run(pay.replace("--amount 1", "--amount 2") + KEY).fails();
    run(pay.replace(payer, Story.key(folder, "other", ChainPair.OTHER)) + KEY).fails();
    run(pay.replace(chains.a.rpcUrl().toString(), chains.b.rpcUrl().toString()) + KEY).fails();
    chains.a.setBalance(address(HOLDER), BigInteger.ZERO);
    assertEquals(first, run(pay + KEY + " --json").succeeds().out());
    assertPaid(1);
  }

  @Test
  void equalPaymentsWithTwoKeysAreBothMade() throws Exception {
    kill(pay + KEY, Point.BEFORE_SENDING);
    run(pay + KEY + "b").succeeds();
    assertPaid(1);
    run(pay + KEY).succeeds();
    assertPaid(2);
  }

  @Test
  void aPaymentWhoseNonceAnotherProgramUsedIsSentAgain() throws Exception {
    kill(pay + KEY, Point.BEFORE_SENDING);
    chains.a.client.transfer(Wallet.open(chains.a.client, HOLDER), address(8), BigInteger.ONE);
    run(pay + KEY).succeeds();
    assertPaid(1);
  }

  @Test
  void aDamagedRecordIsNotTakenAsUnsent() throws Exception {
    kill(pay + KEY, Point.AFTER_INCLUSION);
    String text = Files.readString(record());
    for (String damaged :
        List.of(
            "",
            text.substring(0, text.length() / 2),
            text.replace("SIGNED", "DROPPED"),
            text.replaceFirst(" 1 ", " 2 "))) {
      Files.writeString(record(), damaged);
      assertContains(run(pay + KEY).fails().err(), record().toString());
      assertContains(run(pay).fails().err(), record().toString());
    }
    assertPaid(1);
  }

  @Test
  void aPaymentThatCannotBeRecordedIsNotSent() throws Exception {
    Files.writeString(folder.resolve("state"), "not a folder");
    run(pay + KEY).fails();
    assertContains(run(pay).fails().err(), "MALLARD_STATE_DIR", "state is not a folder");
    assertPaid(0);
  }

  @Test
  void theRecordsOfAResetChainDoNotCount() throws Exception {
    chains.save();
    run(pay).succeeds();
    kill(pay + KEY, Point.AFTER_INCLUSION);
    chains.restore();
    run(pay + KEY).fails();
    chains.a.advanceTime(Duration.ofMinutes(1));
    assertContains(run(pay + KEY).fails().err(), "reset");
    assertEquals("", run(pay).succeeds().err());
    assertPaid(1);
  }

  @Test
  void anOldUnfinishedRunIsArchivedAndKeepsItsKey() throws Exception {
    kill(pay + KEY, Point.AFTER_INCLUSION);
    Path old =
        Files.setLastModifiedTime(
            record(), FileTime.from(Instant.now().minus(Duration.ofDays(31))));
    mallard(
            pay.replace(payer, Story.key(folder, "other", ChainPair.OTHER))
                .replace(address(9), address(8)))
        .succeeds();
    assertFalse(Files.exists(old));
    run(pay + KEY).succeeds();
    assertPaid(1);
  }

  @Test
  void aDeploymentThatIsRepeatedWithOtherOptionsKeepsItsContracts() throws Exception {
    String deploy = "deploy --out ./a.toml --rpc " + chains.a.rpcUrl() + payer;
    kill(deploy, Point.WHILE_PENDING);
    run(deploy + " --name Alpha").succeeds();
    assertEquals(
        Wallet.open(chains.a.client, HOLDER).contractAt(BigInteger.ZERO),
        ChainFile.read(folder.resolve("a.toml")).outbox());
  }

  @Test
  void anUnderpricedTransferIsReplacedAndFollowedByItsFirstHash() throws Exception {
    try (TestBridge bridge = chains.newBridge(2)) {
      String files = " " + String.join(" ", bridge.files("--chain"));
      String transfer = "transfer --amount 1" + files + payer + KEY;
      String first =
          find("transaction (0x\\w+)", interrupter.run(transfer, () -> Point.WHILE_PENDING).out());
      chains.a.rpc.order("anvil_setNextBlockBaseFeePerGas", "0x2540be400");
      chains.a.mine(1);

      assertContains(run(transfer).succeeds().out(), "raising the fees to at most 0.00");
      assertEquals(Optional.empty(), chains.a.client.receipt(first));
      assertEquals(BigInteger.ONE, chains.a.nonce(HOLDER));
      assertContains(run("transfer --json --follow " + first + files).succeeds().out(), "71-72-1");
    }
  }

  @Test
  void aTransfersKeyOutlivesItsReceipt() throws Exception {
    try (TestBridge bridge = chains.newBridge(2)) {
      String transfer =
          "transfer --amount 1 " + String.join(" ", bridge.files("--chain")) + payer + KEY;
      run(transfer).succeeds();
      node.pruneReceipts();
      assertContains(run(transfer).succeeds().err(), "pruned");
      run(transfer + " --wait").fails();
      assertEquals(BigInteger.ONE, chains.a.nonce(HOLDER));
    }
  }

  @Test
  void aPauseWarnsOfARecentPaymentAndWaitsForIt() throws Exception {
    try (TestBridge bridge = chains.newBridge(2)) {
      String admin = Story.key(folder, "admin", ChainPair.ADMIN);
      kill(pay.replace(payer, admin), Point.WHILE_PENDING);
      String pause = "pause --at 71 " + String.join(" ", bridge.files("--chain")) + admin;
      assertContains(
          run(pause + " --dry-run").succeeds().err(),
          "interrupted command",
          "replaces any that delays it");
      run(pause).succeeds();
      assertPaid(1);
    }
  }

  @Test
  void aProcessLocksItsKeyAndReportsWhatIsPendingWhenItIsStopped() throws Exception {
    List<String> command = new ArrayList<>(JavaCommand.shippedJvm(folder));
    command.add(JavaCommand.INSTALLED);
    command.addAll(List.of((pay + KEY).split(" ", -1)));
    Path log = folder.resolve("process.log");
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
    builder.environment().put("MALLARD_STATE_DIR", folder.resolve("state").toString());
    chains.a.rpc.order("evm_setAutomine", false);
    Process process = builder.start();
    try {
      TimedWait wait = new TimedWait(Duration.ofMinutes(2), _ -> {}, InstantSource.system());
      while (chains.a.nonce(HOLDER).signum() == 0) {
        assertTrue(process.isAlive() && wait.pause(""), Files.readString(log));
      }
      assertEquals(
          "rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(record())));
      assertContains(run(pay + KEY).fails().err(), "another command is using");
      run(pay).fails();
    } finally {
      process.destroy();
      process.waitFor();
    }
    assertContains(Files.readString(log), "Interrupted: transaction 0x");
    chains.a.mine(1);
    run(pay + KEY).succeeds();
    assertPaid(1);
  }
}
