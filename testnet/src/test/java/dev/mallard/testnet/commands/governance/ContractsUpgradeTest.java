package dev.mallard.testnet.commands.governance;

import static dev.mallard.chain.evm.ContractsVersion.CURRENT;
import static dev.mallard.testnet.harness.Accounts.tokens;
import static dev.mallard.testnet.harness.BridgedChain.NATIVE;
import static dev.mallard.testnet.harness.ChainPair.HOLDER;
import static dev.mallard.testnet.harness.ChainPair.OTHER;
import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.ReleasedContracts.VERSION_2_0;
import static dev.mallard.testnet.harness.ReleasedContracts.VERSION_2_1;
import static dev.mallard.testnet.harness.Result.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.contracts.Migrator;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.deploy.DeploymentCheck;
import dev.mallard.testnet.harness.BridgedChain;
import dev.mallard.testnet.harness.ChainPair;
import dev.mallard.testnet.harness.ReleasedContracts;
import dev.mallard.testnet.harness.Result;
import dev.mallard.testnet.harness.SetupChain;
import dev.mallard.testnet.harness.TestBridge;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.abi.datatypes.Address;

/**
 * Tests the contracts of releases 0.2.0 and 0.3.0, versions 2.0 and 2.1, both alongside the current
 * contracts and connected to them.
 */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
final class ContractsUpgradeTest {
  private static final String VERSION_2_0_WARNING =
      "has version 2.0 contracts: where the price is near zero";

  @AutoClose private ChainPair chains;
  @AutoClose private TestBridge old;
  @AutoClose private TestBridge v21;
  @AutoClose private TestBridge current;

  /** A bridge with version 2.0 on chain A and the current version on chain B. */
  @AutoClose private TestBridge mixed;

  @BeforeAll
  void deploy(@TempDir Path temp) throws Exception {
    chains = new ChainPair(temp);
    old = chains.newBridge(VERSION_2_0, VERSION_2_0);
    v21 = chains.newBridge(VERSION_2_1, VERSION_2_1);
    current = chains.newBridge(CURRENT, CURRENT);
    mixed = chains.newBridge(VERSION_2_0, CURRENT);
    chains.b.send(mixed.b.bridge(), mixed.b.bridge().registerHome(NATIVE));
    chains.a.send(
        mixed.a.bridge(),
        mixed.a.bridge().registerWrapped(chains.b.id, NATIVE, "B", "B", BigInteger.valueOf(18)));
    chains.save();
  }

  @AfterEach
  void restore() throws IOException {
    chains.restore();
  }

  @Test
  void version20IsServedAndFlagged() throws Exception {
    String id =
        old.run("transfer --amount 1")
            .succeeds(VERSION_2_0_WARNING, "mallard migrate")
            .find("sent (\\S+)");
    old.deliver(id).succeeds("executed");
    current.run("transfer --amount 1").succeeds().omits("has version");

    Result audit = mallard(old.readOnlyCommand("audit")).succeeds();
    String check = DeploymentCheck.run(new DeployedChain(old.a.file(), chains.a.client)).toString();
    assertFalse(VERSION_2_0.weaknesses().isEmpty());
    for (String weakness : VERSION_2_0.weaknesses()) {
      audit.prints(weakness);
      assertContains(check, "in version 2.0, " + weakness);
    }
    mallard(old.readOnlyCommand("recover", "status")).succeeds();
  }

  @Test
  void version21IsServedAndFlaggedAndItsHoldersMigrate() throws Exception {
    Result sent = v21.run("transfer --amount 10");
    sent.expect(0, "has version 2.1 contracts: forgers can bypass a rate limit", "mallard migrate");
    v21.deliver(sent.find("sent (\\S+)")).succeeds("executed");
    Result audit = mallard(v21.readOnlyCommand("audit")).succeeds();
    for (String weakness : VERSION_2_1.weaknesses()) {
      audit.prints("in version 2.1, " + weakness);
    }
    audit.prints("mallard migrate");
    mallard(current.readOnlyCommand("audit")).succeeds().omits("mallard migrate");

    migrate(v21, old).fails("the successor has older contracts than the old bridge");
    migrate(v21, current).succeeds();
    v21.deliver(v21.b.lastMessageId(v21.a)).succeeds("executed");
    current.deliver(current.a.lastMessageId(current.b)).succeeds("executed");
    BigInteger fee = chains.a.client.balance(current.a.outbox().getContractAddress());
    assertEquals(tokens(10).subtract(fee), wrapped(current.b, current.a));
    assertEquals(BigInteger.ZERO, wrapped(v21.b, v21.a));
  }

  private Result migrate(TestBridge from, TestBridge to) {
    List<String> files = new ArrayList<>(from.files("--chain"));
    files.addAll(to.files("--successor"));
    return chains.run("migrate", files);
  }

  @Test
  void aVersion20AnnouncementNeverLapses() throws Exception {
    announce(old.a, old.b);
    chains.a.advanceTime(Duration.ofDays(45));
    String audit = mallard(old.readOnlyCommand("audit")).text();
    assertTrue(audit.contains("at any time since") && !audit.contains("lapsed at"), audit);
  }

  @Test
  void holdersMigrateThroughTheMigratorOfRelease020() throws Exception {
    old.deliver(old.transfer("--amount 10")).succeeds();
    String migrator =
        chains.a.client.deploy(
            Wallet.open(chains.a.client, OTHER),
            ReleasedContracts.binary(VERSION_2_0, Migrator.class),
            List.of(
                new Address(old.a.bridge().getContractAddress()),
                new Address(current.a.bridge().getContractAddress())));
    List<String> files = new ArrayList<>(old.files("--chain"));
    files.addAll(current.files("--successor"));

    Result migrated = chains.run("migrate --migrator " + migrator, files).succeeds();
    old.deliver(old.b.lastMessageId(old.a)).succeeds("executed");
    current.deliver(current.a.lastMessageId(current.b)).succeeds("executed");

    assertFalse(migrated.text().contains(VERSION_2_0_WARNING), migrated.text());
    BigInteger fee = chains.a.client.balance(current.a.outbox().getContractAddress());
    assertEquals(tokens(10).subtract(fee), wrapped(current.b, current.a));
    assertEquals(BigInteger.ZERO, old.a.bridge().escrowed(NATIVE, chains.b.id).send());
  }

  @Test
  void migrateRefusesASuccessorWithOlderContracts() throws Exception {
    current.deliver(current.transfer("--amount 10")).succeeds();
    for (TestBridge older : List.of(old, v21)) {
      migrate(current, older).fails("the successor has older contracts than the old bridge");
    }
    assertEquals(tokens(10), wrapped(current.b, current.a));
  }

  @Test
  void transfersAndRefundsCrossBetweenVersionsInBothDirections() throws Exception {
    // --deadline counts seconds from the current wall-clock time. The loop advances the chains'
    // clocks but not the wall clock, so it must increase the deadline by the same amount.
    long deadline = 7_200;
    for (List<SetupChain> direction :
        List.of(List.of(mixed.a, mixed.b), List.of(mixed.b, mixed.a))) {
      BridgedChain origin = direction.getFirst();
      BridgedChain other = direction.getLast();
      mixed.deliver(mixed.transfer("--amount 10 --from " + origin.id)).succeeds("executed");
      assertEquals(tokens(10), wrapped(other, origin));

      String late =
          mixed.transfer(returnOptions(other, origin) + " --amount 4 --deadline " + deadline);
      assertEquals(tokens(6), wrapped(other, origin));
      chains.a.advanceTime(Duration.ofHours(4));
      chains.b.advanceTime(Duration.ofHours(4));
      deadline += Duration.ofHours(4).toSeconds();
      mixed.deliver(late).succeeds("expired");
      mixed.deliver(origin.lastMessageId(other)).succeeds();
      assertEquals(tokens(10), wrapped(other, origin));
    }
    mallard(mixed.readOnlyCommand("audit")).succeeds();
  }

  @Test
  void anAnnouncementBetweenVersionsRefusesAllDepositsButNoReturn() throws Exception {
    mixed.deliver(mixed.transfer("--amount 1 --from 71")).succeeds("executed");
    announce(mixed.b, mixed.a);
    mixed.deliver(mixed.b.lastMessageId(mixed.a)).succeeds("no message or transfer is affected");
    mallard(mixed.readOnlyCommand("message", mixed.b.lastMessageId(mixed.a)))
        .succeeds("no message or transfer is affected");
    mallard(mixed.readOnlyCommand("audit")).succeeds();
    mallard(mixed.readOnlyCommand("recover", "status")).succeeds();
    mixed.run("transfer --amount 1 --from 72").fails("accepts no deposits");
    mixed.run("transfer --amount 1 --from 71").fails("chain 72 has announced");

    chains.b.send(mixed.b.outbox(), mixed.b.outbox().withdrawReplacement(chains.a.id));
    announce(mixed.a, mixed.b);
    mixed.run("transfer --amount 1 --from 71").fails("accepts no deposits");
    mixed.run("transfer --amount 1 --from 72").fails("chain 71 has announced");
    mixed
        .deliver(mixed.transfer(returnOptions(mixed.b, mixed.a) + " --amount 1"))
        .succeeds("executed");
  }

  private static void announce(BridgedChain on, BridgedChain other) throws IOException {
    on.send(on.outbox(), on.outbox().announceReplacement(other.id));
  }

  /**
   * Returns the options of a transfer that sends wrapped native tokens back to their origin chain.
   */
  private static String returnOptions(BridgedChain holder, BridgedChain origin) throws Exception {
    return "--from " + holder.id + " --token " + holder.wrapped(origin, NATIVE);
  }

  private static BigInteger wrapped(BridgedChain holder, BridgedChain origin) throws Exception {
    return holder.balance(holder.wrapped(origin, NATIVE), HOLDER);
  }
}
