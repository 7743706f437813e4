package dev.mallard.testnet.clients;

import static dev.mallard.stake.BridgeAddress.ZERO;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.algorand.internal.contracts.model.SourceBox;
import dev.mallard.chain.algorand.internal.token.TestAsset;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.calls.OutboxClient;
import dev.mallard.operations.algorand.client.EventSearch;
import dev.mallard.operations.evm.client.SentSearch.Sent;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests {@code mallard release} and {@code deliver} with Algorand, and the claims that need many
 * entries.
 */
@Tag("clients")
@Tag("AVM-8")
final class AlgorandRemedyCommandsTest extends ManualHolderTestBase {
  @Test
  void delayedArrivalsAreReleasedOnBothChains() throws IOException {
    optIn(holder, tokens.wrappedEther);
    tokens.limitOnAlgorand(ManualTokens.ETHER, true);
    tokens.limitOnEvm(tokens.wrappedAlgo, true);
    MessageId ether = sendEther();
    MessageId algo = tokens.sendToEvm(holder, 0, ALGO, EVM_HOLDER);
    deliver(0, ether);
    deliver(0, algo);
    cli.run("release " + ether + asPayer).fails("the rate limit delays the payout until 20");
    cli.run("claim " + ether + asPayer).succeeds("the rate limit delays the payout until 20");
    JsonNode listed =
        JsonMapper.shared()
            .readTree(cli.run("release --list --json").succeeds().text())
            .path("payouts");
    assertEquals(ether.toString(), listed.at("/0/name").asString());
    assertEquals(holder.address().toString(), listed.at("/0/account").asString());
    assertEquals(1, listed.at("/1/number").asInt());
    bridge.advanceTime(Duration.ofDays(7));
    bridge.run(List.of(bridge.apps.inbox().pause(bridge.admin, ManualBridge.EVM)));
    cli.run("release --list").succeeds("waits: the bridge is paused until 20");
    deliver(1, bridge.evm.sent().getLast().id(), "is paused for chain 31337");
    bridge.run(List.of(bridge.apps.inbox().resume(bridge.admin, ManualBridge.EVM)));
    // A key that signs for a rekeyed account has no account on the EVM chain, just as a key from a
    // mnemonic has none.
    cli.run("claim " + algo + asPayer + " --account " + holder.address())
        .succeeds("this key has no account on chain 31337");

    cli.run("release " + algo + asPayer).succeeds("done: release payout 1");
    cli.run("release" + asPayer)
        .succeeds("done: release payout " + ether, "1 ETH (asset " + tokens.wrappedEther);

    cli.run("release " + ether + asPayer).fails("was paid or cancelled");
    assertEquals(100_000_000, holding(holder, tokens.wrappedEther));
    assertEquals(
        BigInteger.valueOf(ALGO), bridge.evm.chain().balance(tokens.wrappedAlgo, EVM_HOLDER));
  }

  @Test
  void theOwnerRedirectsARefundThatCannotBePaid() throws IOException {
    TestAsset asset = TestAsset.create(algod.client(), bridge.admin, "USD");
    Address escrow = tokens.reader.client().address();
    tokens.register(asset.id(), "USD");
    asset.give(holder.signer(), ALGO);
    MessageId id = sendFailing(asset.id());
    asset.freeze(holder.address(), true);
    deliverNext(deliver(0, id, "failed"));
    String redirect = "release " + id + " --to " + payer.address();

    cli.run("claim" + asHolder)
        .succeeds(holder.address() + " is frozen by the issuer", "--to ADDRESS");
    cli.run(redirect + asPayer).fails("only its owner, " + holder.address());
    cli.run(redirect + asHolder).fails(payer.address() + " has not opted in");
    cli.run("release " + id + " --to " + escrow + asHolder).fails("belongs to the bridge");
    optIn(payer, asset.id());
    asset.freeze(escrow, true);
    cli.run(redirect + asHolder).fails("has frozen the escrow");
    asset.freeze(escrow, false);
    asset.clawBack(escrow, 1);
    cli.run(redirect + asHolder).fails("has clawed back the escrow");
    bridge.run(
        List.of(Transaction.transferAsset(bridge.admin, asset.id(), escrow, BigInteger.ONE)));
    cli.run(redirect + asHolder).succeeds("done: release payout");

    cli.run(redirect + asHolder).fails("was paid or cancelled");
    assertEquals(ALGO, holding(payer, asset.id()));
    assertEquals(0, holding(holder, asset.id()));
  }

  @Test
  void aSmallRefundIsNotRedirectedToAnEmptyAccount() throws IOException {
    MessageId id = tokens.sendToEvm(holder, 0, 40_000, bridge.evm.chain().file().bridge());
    tokens.limitOnAlgorand(ManualTokens.ALGO, true);
    deliverNext(deliver(0, id));
    tokens.limitOnAlgorand(ManualTokens.ALGO, false);
    Address empty = algod.newAccount(0).address();

    String redirect = "release " + id + " --to " + empty + asHolder;
    assertThrows(
        IOException.class, () -> bridge.run(List.of(Transaction.pay(bridge.admin, empty, 60_000))));
    cli.run(redirect).fails("below its minimum balance: send it 0.1 ALGO");
    bridge.run(List.of(Transaction.pay(bridge.admin, empty, 100_000)));
    cli.run(redirect).succeeds("0.04 ALGO");
    assertEquals(140_000, algod.client().account(empty).amount());
    assertAllRefunded();
  }

  @Test
  void anUnfundedRefundAndADestroyedAssetHoldUpNoOtherPayout() throws IOException {
    MessageId forged = sendEther();
    MessageId unfunded = sendFailing(0);
    List<TestAsset> assets = new ArrayList<>();
    for (String symbol : List.of("GONE", "USD")) {
      TestAsset asset = TestAsset.create(algod.client(), bridge.admin, symbol);
      tokens.register(asset.id(), symbol);
      asset.give(holder.signer(), ALGO);
      sendFailing(asset.id());
      asset.freeze(holder.address(), true);
      assets.add(asset);
    }
    assets.getFirst().clawBack(tokens.reader.client().address(), ALGO);
    assets.getFirst().destroy();
    long algo = holder.spendable();
    forgeDelayedArrival();
    bridge.deliverToEvm();
    bridge.deliverToAlgorand();
    claim(unfunded, "the escrow or reserve for chain 31337 is too low");
    cancelOnAlgorand(forged);
    assets.getLast().freeze(holder.address(), false);

    cli.run("release" + asPayer).fails("--accept stream-diverged");
    assertEquals(0, holding(holder, assets.getLast().id()));
    String release = "release --accept stream-diverged" + asPayer;
    cli.run(release).fails("has destroyed it", unfunded + " has its funds now");
    assertEquals(ALGO, holding(holder, assets.getLast().id()));
    bridge.advanceTime(Duration.ofDays(8));
    cli.run(release).succeeds("done: release payout " + unfunded);
    assertEquals(algo + ALGO, holder.spendable());
  }

  @Test
  void aClaimReleasesNoForgedPayoutThatHasTheTransfersId() throws IOException {
    MessageId toAlgorand = sendEther();
    MessageId toEvm = tokens.sendToEvm(holder, 0, ALGO, EVM_HOLDER);
    forgeDelayedArrival();
    OutboxEntry genuine =
        new EventSearch(bridge.algorand)
            .sent(toEvm, Optional.empty(), (_, sent) -> sent.entry())
            .found()
            .orElseThrow();
    tokens.limitOnEvm(tokens.wrappedAlgo, true);
    bridge.deliverToEvm(
        genuine.withPayload(
            Bytes.concatenate(genuine.payload().slice(0, 80), Bytes.repeat((byte) 0x42, 20))));
    bridge.advanceTime(Duration.ofDays(8));

    assertAll(
        () -> cli.run("claim " + toAlgorand + asHolder).succeeds("may be forged").text(),
        () -> cli.run("claim " + toEvm + asHolder).succeeds("may be forged").text());
    cli.run("release " + toEvm + asHolder).fails("cannot be confirmed");
    cli.run("release " + toAlgorand + asHolder).fails("--accept stream-diverged");
    cli.run("release --list").succeeds("Payout " + toAlgorand, "Payout 1 on chain 31337");

    tokens.cancelLastOnEvm();
    cli.run("release " + toEvm + asHolder).fails("No payout is waiting");
  }

  /**
   * Has Algorand execute a forgery in place of the EVM chain's first transfer. The forgery sends 1
   * ALGO to the account that pays for commands, and a rate limit delays its payout.
   */
  private void forgeDelayedArrival() throws IOException {
    Bytes thief = Bytes.wrap(ShortAddresses.ofAccount(payer.address()).toBytes());
    Bytes amount = Bytes32.leftPad(Bytes.ofUnsignedLong(ALGO));
    OutboxEntry forged =
        bridge
            .evm
            .sent()
            .getFirst()
            .entry()
            .withPayload(
                Bytes.concatenate(
                    ManualTokens.ALGO.bytes(),
                    amount,
                    thief,
                    thief,
                    thief,
                    payer.address().bytes()));
    tokens.limitOnAlgorand(ManualTokens.ALGO, true);
    bridge.accept(forged);
    bridge.execute(forged);
  }

  @Test
  void deliversAcrossEpochsUntilTheValidatorSetExpires() throws IOException {
    optIn(holder, tokens.wrappedEther);
    MessageId last = sendEther();
    for (int epoch = 2; epoch <= 3; epoch++) {
      bridge.advanceTime(Duration.ofDays(2));
      bridge.beginEpochs();
      last = sendEther();
    }

    deliverNext(deliver(0, last, "is delivered: executed"));
    assertEquals(3, bridge.source().epoch());
    assertEquals(0, bridge.source().pending());
    assertEquals(300_000_000, holding(holder, tokens.wrappedEther));

    MessageId late = sendEther();
    bridge.advanceTime(Duration.ofDays(60));
    deliver(1, late, "the validator set of chain 31337 expired at 20");
  }

  @Test
  void aClaimedRefundThatIsCancelledTooIsClaimedAgain() throws IOException {
    optIn(holder, tokens.wrappedEther);
    MessageId toAlgorand = sendEther();
    MessageId toEvm = tokens.sendToEvm(holder, 0, ALGO, EVM_HOLDER);
    long algo = holder.spendable();
    tokens.limitOnAlgorand(ManualTokens.ETHER, true);
    tokens.limitOnAlgorand(ManualTokens.ALGO, true);
    tokens.limitOnEvm(tokens.wrappedAlgo, true);
    tokens.limitOnEvm(ZERO, true);
    deliverNext(deliver(0, toEvm));
    tokens.cancelLastOnEvm();
    cancelOnAlgorand(toAlgorand);
    deliverNext(claim(toEvm));
    claim(toEvm, "The refund is a delayed payout");
    claim(toAlgorand, "The refund is a delayed payout");
    tokens.cancelLastOnEvm();
    cancelOnAlgorand(toEvm);
    tokens.limitOnAlgorand(ManualTokens.ALGO, false);

    deliverNext(claim(toEvm, "There is no open claim"));
    deliverNext(claim(toEvm, "done: confirm a refund to chain 4160"));
    claim(toEvm, toEvm + " is refunded");
    deliverNext(claim(toAlgorand, "a claim opens on chain 4160"));
    bridge.run(List.of(bridge.apps.inbox().pause(bridge.admin, ManualBridge.EVM)));
    claim(toAlgorand, "is blocked: the bridge is paused");
    bridge.run(List.of(bridge.apps.inbox().resume(bridge.admin, ManualBridge.EVM)));
    deliverNext(claim(toAlgorand, "done: confirm a refund", "a claim opens on chain 31337"));
    claim(toAlgorand, "The refund is a delayed payout");
    bridge.advanceTime(Duration.ofDays(7));
    BridgeAddress other = BridgeAddress.fromHex("0x" + "42".repeat(20));
    cli.run("release 3 --at 31337 --to " + other.toHex() + asHolder).succeeds();

    assertAllRefunded();
    assertEquals(algo + ALGO, holder.spendable());
    assertEquals(ETHER, bridge.evm.chain().balance(ZERO, other));
  }

  @Test
  void deliversABacklogAndAnOldPendingEntryDespiteAFalseNode() throws IOException {
    optIn(holder, tokens.wrappedEther);
    MessageId old =
        tokens.sendToAlgorand(1, ZERO, ETHER, EVM_HOLDER, Bytes.repeat((byte) 1, 5_000));
    MessageId first = sendEther();
    for (Sent sent : bridge.evm.sent()) {
      bridge.accept(sent.entry());
    }
    MessageId last = first;
    for (int i = 0; i < SourceBox.RECENT_ENTRIES; i++) {
      last = sendEther();
    }
    try (ManualNode forger = new ManualNode(bridge, entry -> entry.withPayload(Bytes.of(1)))) {
      cli.run("deliver " + first + forger.option() + asPayer)
          .fails("serves other entries than the Inbox has accepted");
      cli.run("deliver " + last + forger.option() + asPayer)
          .fails("serves bundles that the Inbox refuses");
      cli.run("deliver " + last + node.option() + cli.keyOptions(3))
          .fails("has 0 ALGO and needs about");
      deliver(0, last + " --dry-run", "deliver messages 3 to 130");
      assertEquals(2, bridge.source().pending());

      deliver(
          0,
          last + forger.option(),
          "is delivered: executed",
          old + " is accepted, but still pending");
      deliver(0, old + forger.option(), "failed (not executed within its window)");
    }

    deliver(0, last, "was already delivered");
    assertEquals(0, bridge.source().pending());
    assertEquals(129 * 100_000_000L, holding(holder, tokens.wrappedEther));
  }

  @Test
  void claimsOnTheOverflowStackAreRestoredAndProvedInBatches() throws IOException {
    List<MessageId> ids = new ArrayList<>();
    for (int i = 0; i < 18; i++) {
      ids.add(sendEther());
    }
    BigInteger ether = ether();
    tokens.limitOnEvm(ZERO, true);
    deliverNext(deliver(0, ids.getLast()));
    tokens.asEvmAdmin(
        tokens.contract.cancelRange(ManualTokens.REMOTE, BigInteger.ONE, BigInteger.valueOf(18)));
    tokens.limitOnEvm(ZERO, false);
    // The command handles the newest claims first. Algorand's reserve of ALGO pays for only 16
    // storage boxes, so the two oldest claims go onto the Outbox's overflow stack.
    cli.run("claim" + asPayer).succeeds("confirm the cancelled refund");
    deliver(0, bridge.evm.sent().getLast().id());
    OutboxClient.Message filler =
        new OutboxClient.Message(ManualBridge.EVM, EVM_HOLDER, 10_000, 0, 0, Bytes.EMPTY);
    for (int i = 0; i < 115; i++) {
      bridge.run(bridge.apps.outbox().send(bridge.admin, ALGO, filler));
    }

    deliverNext(
        claim(
            ids.get(1),
            "in up to 3 groups",
            "done: pay for the storage",
            "and of up to 1 kept after it"));
    assertEquals(ether.add(ETHER), ether());
    cli.run("claim" + asPayer).succeeds("done: confirm a refund");

    assertAllRefunded();
    assertEquals(ether.add(ETHER.multiply(BigInteger.valueOf(18))), ether());
  }
}
