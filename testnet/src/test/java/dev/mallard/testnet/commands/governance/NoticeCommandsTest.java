package dev.mallard.testnet.commands.governance;

import static dev.mallard.chain.evm.ContractsVersion.CURRENT;
import static dev.mallard.testnet.harness.Accounts.address;
import static dev.mallard.testnet.harness.Accounts.tokens;
import static dev.mallard.testnet.harness.BridgedChain.NATIVE;
import static dev.mallard.testnet.harness.ChainPair.HOLDER;
import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Result.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.operations.family.model.guide.Quote;
import dev.mallard.operations.family.model.guide.TransferRequest;
import dev.mallard.operations.flow.guide.TransferQuote;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.harness.ChainPair;
import dev.mallard.testnet.harness.TestBridge;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the commands that token holders use during the notice before a validator set is replaced.
 * The bridge is set up with a message price of zero.
 */
@Tag("system")
@Tag("EPOCH-8")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
final class NoticeCommandsTest {
  private static final String WITHDRAWAL = "council call Outbox.withdrawReplacement 71 --at 72";

  @AutoClose private ChainPair chains;
  @AutoClose private TestBridge bridge;

  @BeforeAll
  void deposit(@TempDir Path temp) throws Exception {
    chains = new ChainPair(temp);
    bridge = chains.newBridge(CURRENT, CURRENT, BigInteger.ZERO);
    bridge.deliver(bridge.transfer("--amount 10")).succeeds();
    chains.save();
  }

  @AfterEach
  void restore() throws IOException {
    chains.restore();
  }

  @Test
  void aNoticeOnTheOtherChainRefusesDepositsUntilItsEndArrives() throws Exception {
    chains.b.send(bridge.b.outbox(), bridge.b.outbox().announceReplacement(chains.a.id));
    bridge.run("transfer --amount 1").fails("chain 72 has announced", "accepts no deposits");
    bridge.deliver(bridge.b.lastMessageId(bridge.a)).succeeds("executed");

    chains.b.send(bridge.b.outbox(), bridge.b.outbox().withdrawReplacement(chains.a.id));
    bridge.run("transfer --amount 1").fails("chain 72 has announced", "still stands");
    mallard(bridge.readOnlyCommand("audit")).succeeds("so the bridge accepts no deposits");

    bridge.deliver(bridge.b.lastMessageId(bridge.a)).succeeds("executed");
    bridge.run("transfer --amount 1").succeeds();
  }

  @Test
  void anyAccountWithdrawsALapsedAnnouncement() throws Exception {
    chains.b.send(bridge.b.outbox(), bridge.b.outbox().announceReplacement(chains.a.id));
    chains.b.advanceTime(Duration.ofDays(43));
    bridge.run(WITHDRAWAL).fails("is not the administrator");
    mallard(bridge.readOnlyCommand("audit")).omits("lapsed");

    chains.b.advanceTime(Duration.ofDays(2));
    mallard(bridge.readOnlyCommand("audit")).prints("of chain 71 lapsed at", WITHDRAWAL);
    mallard(bridge.readOnlyCommand("recover", "status"))
        .fails("lapsed at", WITHDRAWAL, "this stream is stuck");
    bridge.run("transfer --amount 1").fails("lapsed at", WITHDRAWAL);
    bridge.run("council call Inbox.renewTable 71 --at 72").fails("start the notice again");

    bridge.run(WITHDRAWAL).succeeds();
    assertFalse(bridge.b.outbox().isUnderNotice(chains.a.id).send());
  }

  @Test
  void theOtherChainsNoticeStaysTrueAfterALapse() throws Exception {
    chains.b.send(bridge.b.outbox(), bridge.b.outbox().announceReplacement(chains.a.id));
    bridge.deliver(bridge.b.lastMessageId(bridge.a)).succeeds("executed");
    chains.b.advanceTime(Duration.ofDays(45));
    assertContains(
        mallard(bridge.readOnlyCommand("audit")).text().replaceAll("\\s+", " "),
        "of chain 71 lapsed at",
        "only chain 72 shows whether the announcement still stands: if so, holders",
        "if it has lapsed, deposits stay closed until any account withdraws it on chain 72");
  }

  @Test
  void holderWithoutNativeTokensExitsAtTheLowestPrice() throws Exception {
    BigInteger gas = bridge.b.outbox().LONE_GAS().send();
    chains.b.advanceTime(Duration.ofDays(1));
    chains.b.send(bridge.b.outbox(), bridge.b.outbox().setPrice(chains.a.id, BigInteger.ONE, gas));
    assertEquals(1, quoteExit().price().orElseThrow().value().signum());
    chains.a.send(bridge.a.outbox(), bridge.a.outbox().announceReplacement(chains.b.id));
    bridge.deliver(bridge.a.lastMessageId(bridge.b)).succeeds("executed");
    chains.b.setBalance(address(HOLDER), BigInteger.ZERO);
    chains.b.rpc.order("anvil_setNextBlockBaseFeePerGas", "0x0");
    chains.b.advanceTime(Duration.ZERO);

    Quote quote = quoteExit();
    assertEquals(BigInteger.ZERO, quote.price().orElseThrow().value());
    assertEquals(List.of("set-replacement"), quote.warnings().stream().map(Finding::code).toList());

    // The holder cannot pay for gas, and anvil suggests a tip even when its base fee is zero,
    // so the chain file caps the gas price at zero.
    Path free = chains.folder.resolve("free.toml");
    Files.writeString(free, Files.readString(bridge.b.path) + "fee-wei-max = 0\n");
    String id =
        chains
            .run(
                "transfer --amount 10 --from 72 --token " + bridge.b.wrapped(bridge.a, NATIVE),
                List.of("--chain", bridge.a.path.toString(), "--chain", free.toString()))
            .succeeds()
            .find("sent (\\S+)");
    bridge.deliver(id).succeeds("executed");
    assertEquals(BigInteger.ZERO, bridge.a.bridge().escrowed(NATIVE, chains.b.id).send());
  }

  /**
   * Returns the quote that a node would give for sending the holder's 10 wrapped tokens back to
   * their origin chain. It omits the search for overdue messages, because no node delivers here.
   */
  private Quote quoteExit() throws Exception {
    ChainFile from = bridge.b.file();
    ChainFile to = bridge.a.file();
    BridgeAddress holder = BridgeAddress.fromHex(address(HOLDER));
    BridgeAddress token = BridgeAddress.fromHex(bridge.b.wrapped(bridge.a, NATIVE));
    var exit = TransferRequest.of(from.id(), to.id(), token, tokens(10));
    try (Chains opened = new Chains(Access.THIRD_PARTIES)) {
      return TransferQuote.read(
          exit.withSender(AccountAddress.of(holder)),
          opened.open(from),
          opened.open(to),
          _ -> Optional.empty(),
          /* mayBuyGas= */ false);
    }
  }
}
