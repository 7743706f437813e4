package dev.mallard.testnet.clients;

import static dev.mallard.testnet.clients.ManualBridge.EVM;
import static dev.mallard.testnet.clients.ManualTokens.ALGO;
import static dev.mallard.testnet.clients.ManualTokens.ETHER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.algorand.internal.contracts.model.Deposits;
import dev.mallard.chain.algorand.internal.contracts.model.TokenBox;
import dev.mallard.chain.algorand.internal.token.TestAsset;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.evm.EvmNode;
import dev.mallard.contracts.Outbox;
import dev.mallard.operations.algorand.client.EventSearch;
import dev.mallard.operations.evm.client.EntryProof;
import dev.mallard.operations.evm.client.SentSearch;
import dev.mallard.operations.evm.client.WritableChain;
import dev.mallard.operations.family.model.audit.AuditReport;
import dev.mallard.operations.family.model.audit.AuditReport.InFlight;
import dev.mallard.operations.flow.audit.StreamCheck;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.picsou.internal.bundle.BundleHeaderHash;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.web3j.protocol.core.DefaultBlockParameterName;

/** Audits a dev-mode algod and anvil in each state that a transfer can have, and after losses. */
@Tag("clients")
final class AlgorandAuditTest extends AlgorandAuditTestBase {
  @Test
  void aTransferFromAlgorandIsCountedInEveryStateWithoutOldBlocks() throws IOException {
    tokens.limitOnEvm(tokens.wrappedAlgo, true);
    toEvm(ALGO, 2, Fate.ARRIVES);
    assertAfterPruning(ALGO, InFlight.TRANSFERS, 2);
    bridge.deliverToEvm();
    assertAfterPruning(ALGO, InFlight.DELAYED, 2);
    tokens.cancelLastOnEvm();
    assertAfterPruning(ALGO, InFlight.CLAIMS, 2);
    deliverAll();
    assertAfterPruning(ALGO, InFlight.CLAIMS, 2);

    toEvm(ETHER, 3, Fate.FAILS);
    bridge.deliverToEvm();
    assertAfterPruning(ETHER, InFlight.REFUNDS, 3);
    List<OutboxEntry> pending = acceptAll();
    assertAfterPruning(ETHER, InFlight.REFUNDS, 3);
    cli.run(AUDIT)
        .succeeds(
            "(2 pending)",
            "free slots for delayed payouts: 32",
            bridge.admin.address().toString(),
            "bonded stake 10 ALGO,",
            "(asset " + tokens.wrappedEther + ")",
            "slashable stake: 6.666667 ALGO");
    bridge.passRounds(ManualBridge.WINDOW_ROUNDS + 1);
    for (OutboxEntry entry : pending) {
      bridge.giveUp(entry);
    }
    assertAfterPruning(ETHER, InFlight.RETRIES, 3);
    tokens.limitOnAlgorand(ETHER, true);
    bridge.run(List.of(bridge.apps.inbox().retry(bridge.admin, EVM, pending.getFirst())));
    assertAfterPruning(ETHER, InFlight.DELAYED, 3);
    assertEquals(
        BigInteger.TEN.pow(10), row(audit(), ETHER).wrapped().limit().orElseThrow().capacity());
    cancelOnAlgorand();
    assertInFlight(ETHER, InFlight.CLAIMS, 3);
    deliverAll();
    assertAfterPruning(ETHER, InFlight.CLAIMS, 3);
  }

  @Test
  void aTransferToAlgorandNeedsOldBlocksOnlyWhileItsAnswerIsUndelivered() throws IOException {
    toAlgorand(ALGO, 2, Fate.FAILS);
    assertAfterPruning(ALGO, InFlight.TRANSFERS, 2);
    OutboxEntry transfer = acceptAll().getLast();
    assertAfterPruning(ALGO, InFlight.TRANSFERS, 2);
    bridge.execute(transfer);
    assertInFlight(ALGO, InFlight.REFUNDS, 2);
    prune();
    cli.run(AUDIT)
        .expect(
            69,
            "not compared",
            "2 ALGO of the escrow may be in flight",
            "use an archival algod",
            "Verdict: none")
        .omits("MISMATCH");
    tokens.limitOnEvm(tokens.wrappedAlgo, true);
    bridge.deliverToEvm();
    assertAfterPruning(ALGO, InFlight.DELAYED, 2);
    tokens.cancelLastOnEvm();
    assertAfterPruning(ALGO, InFlight.CLAIMS, 2);
    claimOnEvm(transfer);
    assertAfterPruning(ALGO, InFlight.CLAIMS, 2);
    deliverAll();
    assertAfterPruning(ALGO, InFlight.CLAIMS, 2);

    // Algorand stores each incoming cancellation in a box, paid from a reserve of ALGO. The last
    // two cancellations find that reserve empty, and go onto the Outbox's overflow stack instead.
    long more =
        bridge.algorand.reader().stream(EVM).orElseThrow().value().reserve() / Deposits.KEPT_ENTRY
            + 2;
    for (long i = 0; i < more; i++) {
      toAlgorand(ALGO, 3, Fate.FAILS);
      transfer = bridge.evm.sent().getLast().entry();
      deliverAll();
      tokens.cancelLastOnEvm();
      claimOnEvm(transfer);
      deliverAll();
    }
    assertInFlight(ALGO, InFlight.CLAIMS, 2 + 3 * more);
    prune();
    cli.run(AUDIT)
        .expect(
            69, "6 ALGO of the escrow may be in flight", "without a box", "use an archival algod");
  }

  @Test
  void refundsThatCannotBePaidAreCounted() throws IOException {
    toAlgorand(ALGO, 2, Fate.FAILS);
    bridge.deliverToAlgorand();
    EvmNode node = new EvmNode(evmFile().rpc());
    String address = evmFile().bridge().toHex();
    String code =
        bridge
            .evm
            .chain()
            .chain()
            .web3j()
            .ethGetCode(address, DefaultBlockParameterName.LATEST)
            .send()
            .getCode();
    node.order("anvil_setCode", address, "0x60006000fd");
    bridge.deliverToEvm();
    node.order("anvil_setCode", address, code);
    node.order("evm_mine");
    assertAfterPruning(ALGO, InFlight.RETRIES, 2);

    // Before the refund arrives, another transfer takes all units of the wrapped asset that the
    // TokenBridge still has available.
    toEvm(ETHER, 3, Fate.FAILS);
    node.order("anvil_setBalance", EVM_USER.toHex(), "0x" + "f".repeat(30));
    BigInteger scale = BigInteger.TEN.pow(10);
    BigInteger reserve = tokens.reader.route(ETHER, EVM).orElseThrow().available();
    tokens.sendToAlgorand(1, BridgeAddress.ZERO, reserve.multiply(scale), user.address());
    deliverAll();
    assertAfterPruning(ETHER, InFlight.RETRIES, 3);
    assertEquals(TokenBox.WRAPPED_TOTAL.multiply(scale), row(audit(), ETHER).wrapped().supply());
  }

  @Test
  void anIssuerCausesAShortfallOfItsOwnTokenOnly() throws IOException {
    TestAsset asset = TestAsset.create(algod.client(), algod.newAccount(10 * UNIT), "GOLD");
    tokens.register(asset.id(), "GOLD");
    asset.give(user.signer(), 5 * UNIT);
    Address escrow = tokens.reader.client().address();
    asset.freeze(escrow, true);
    cli.run(AUDIT).succeeds("has frozen the escrow; nothing is owed");
    asset.freeze(escrow, false);
    tokens.sendToEvm(user, asset.id(), 5 * UNIT, EVM_USER);
    deliverAll();
    cli.run(AUDIT)
        .succeeds("Warning: GOLD of chain 4160: its clawback address " + asset.issuer().address());

    String only = "the audit failed for GOLD. Every other token is fully backed";
    asset.freeze(escrow, true);
    cli.run(AUDIT).fails("a shortfall of 5 GOLD, because the issuer has frozen", only);
    asset.freeze(escrow, false);
    asset.clawBack(escrow, 2 * UNIT);
    cli.run(AUDIT).fails("a shortfall of 2 GOLD, because the issuer has clawed back", only);
    asset.clawBack(escrow, 3 * UNIT);
    asset.destroy();
    cli.run(AUDIT).fails("a shortfall of 5 GOLD, because the issuer has destroyed", only);
    cli.run(AUDIT + " --json").fails("\"destroyed\"", "\"shortfall\"");
  }

  @Test
  void aForgedPayoutOnEitherChainIsAMismatch() throws IOException {
    toAlgorand(ETHER, 2, Fate.ARRIVES);
    OutboxEntry forged = withAmount(bridge.evm.sent().getLast().entry(), amount(ETHER, 9));
    bridge.accept(forged);
    cli.run(AUDIT).fails("that chain 4160 executed did not match what chain 31337 sent");
    assertTrue(new StreamCheck(chains.open(evmFile()), chains.open(proxied())).run().isPresent());
    bridge.execute(forged);
    bridge.deliverToEvm();
    assertEquals(
        Optional.empty(), new StreamCheck(chains.open(proxied()), chains.open(evmFile())).run());

    OutboxEntry sent =
        new EventSearch(bridge.algorand)
            .sent(toEvm(ALGO, 1, Fate.ARRIVES), Optional.empty(), (_, event) -> event.entry())
            .found()
            .orElseThrow();
    bridge.deliverToEvm(withAmount(sent, amount(ALGO, 5)));
    prune();
    cli.run(AUDIT)
        .fails(
            "ETH of chain 31337: the escrow is 0.07 ETH short",
            "ALGO of chain 4160: the escrow is 4 ALGO short",
            "that chain 31337 executed did not match what chain 4160 sent",
            "Send nothing");
  }

  @Test
  void trafficBetweenRequestsCausesNoMismatch() throws IOException {
    AtomicInteger bursts = new AtomicInteger();
    proxy.hook =
        request -> {
          if (request.contains("/v2/accounts/")
              || (request.contains("include=values") && bursts.incrementAndGet() <= 8)) {
            toEvm(ALGO, 1, Fate.ARRIVES);
            toAlgorand(ETHER, 1, Fate.ARRIVES);
            deliverAll();
          }
        };

    AuditReport.Origin algo = row(assertSolvent("under traffic"), ALGO).origin();

    assertEquals(algo.owed(), algo.balance());
    assertTrue(algo.escrow().compareTo(amount(ALGO, 300)) > 0, "the first snapshot was overtaken");
    assertTrue(
        algo.escrow().compareTo(tokens.reader.route(ALGO, EVM).orElseThrow().available()) < 0,
        "so was the last");
  }

  @Test
  void theLastCertificateOnAlgorandMustNameTheEvmChainsBlock() throws IOException {
    acceptWithHashOfBlock(0);
    cli.run(AUDIT).succeeds().omits("not checked for a reorg");
    acceptWithHashOfBlock(-1);
    cli.run(AUDIT).fails("names another block");
    prune();
    cli.run(AUDIT).succeeds("were not checked for a reorg", "--node");
  }

  /**
   * Sends a transfer, and has Algorand accept it with a certificate that names the hash of the
   * block {@code offset} blocks after the transfer's own.
   */
  private void acceptWithHashOfBlock(int offset) throws IOException {
    long index = toAlgorand(ETHER, 1, Fate.ARRIVES).index();
    SentSearch.Sent sent = bridge.evm.sent().getLast();
    Hash32 block = bridge.evm.chain().chain().blocks().header(sent.block() + offset).ref().hash();
    bridge.accept(
        sent.entry(),
        BundleHeaderHash.of(
            new BundleHeader(
                sent.stream(),
                index,
                new Epoch(1),
                sent.block(),
                block,
                index,
                index,
                bridge.source().acc(),
                sent.acc())));
  }

  /**
   * Settles the newest claim on the EVM chain by proving that the given transfer was sent. The
   * claim was opened when the transfer's refund was cancelled.
   */
  private void claimOnEvm(OutboxEntry transfer) throws IOException {
    WritableChain chain = bridge.evmChain();
    byte[] cause =
        Outbox.getClaimOpenedEventFromLog(
                chain.events(chain.file().outbox(), Outbox.CLAIMOPENED_EVENT).all().getLast())
            .cause;
    SentSearch search = new SentSearch(chain, ManualTokens.REMOTE);
    SentSearch.Sent sent = search.at(transfer.index()).orElseThrow();
    byte[] before = search.at(transfer.index() - 1).orElseThrow().acc().toBytes();
    Unrecorded.run(chain.plan(List.of(new EntryProof(chain, sent).step())));
    Unrecorded.run(
        chain.transaction(
            chain.inboxCall(
                inbox -> inbox.claim(ManualTokens.REMOTE, cause, sent.forInbox(), before))));
  }
}
