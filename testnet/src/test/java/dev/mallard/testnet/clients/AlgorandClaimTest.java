package dev.mallard.testnet.clients;

import static dev.mallard.stake.BridgeAddress.ZERO;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.SentSearch.Sent;
import dev.mallard.testnet.harness.ReleasedContracts;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests {@code mallard claim} and {@code retry} between Algorand and both versions of the EVM
 * contracts that it can use.
 */
@Tag("clients")
@Tag("DLV-6")
@ParameterizedClass
@ValueSource(booleans = {false, true})
final class AlgorandClaimTest extends ManualHolderTestBase {
  private final boolean isReleased;

  AlgorandClaimTest(boolean isReleased) {
    this.isReleased = isReleased;
  }

  @Override
  ContractsVersion version() {
    return isReleased ? ReleasedContracts.VERSION_2_0 : ContractsVersion.CURRENT;
  }

  @Test
  void cancellationsOnTheEvmChainAreClaimedAfterAlgodHasPrunedItsBlocks() throws IOException {
    assertEquals(version(), bridge.evmChain().version());
    tokens.limitOnEvm(tokens.wrappedAlgo, true);
    List<MessageId> ids = new ArrayList<>();
    for (int amount = 1; amount <= 2; amount++) {
      ids.add(tokens.sendToEvm(holder, 0, amount * ALGO, EVM_HOLDER));
      deliver(0, ids.getLast(), "is delivered: executed");
      cli.run("council call TokenBridge.cancel " + amount + bridge.asAdmin).succeeds();
    }
    deliverNext(claim(ids.getFirst(), "There is no open claim"));
    MessageId rejected = sendEther();
    tokens.limitOnEvm(ZERO, true);
    deliverNext(deliver(0, rejected, "failed (the recipient has not opted in)"));
    tokens.cancelLastOnEvm();
    tokens.limitOnEvm(ZERO, false);
    long algo = holder.spendable();
    BigInteger ether = ether();
    bridge.pruneBlocks();

    cli.run("claim --dry-run" + asHolder)
        .succeeds("refund " + ids.getFirst(), "refund " + ids.getLast());
    claim(ids.getLast(), ids.getLast() + " is refunded to " + holder.address());
    claim(ids.getLast(), "There is no open claim");
    assertEquals(algo + 2 * ALGO, holder.spendable());
    deliverNext(
        cli.run("claim" + asPayer)
            .succeeds(
                ids.getFirst() + " is refunded",
                "confirm the cancelled refund",
                "a claim opens on chain 4160")
            .text());
    deliverNext(
        claim(rejected, "done: prove to the Outbox", "done: confirm a refund to chain 31337"));

    assertAllRefunded();
    assertEquals(algo + 3 * ALGO, holder.spendable());
    assertEquals(ether.add(ETHER), ether());
  }

  @Test
  void cancellationsOnAlgorandAreClaimedOnTheEvmChain() throws IOException {
    optIn(holder, tokens.wrappedEther);
    MessageId arrival = sendEther();
    MessageId refund = sendFailing(0);
    long algo = holder.spendable();
    BigInteger ether = ether();
    tokens.limitOnAlgorand(ManualTokens.ETHER, true);
    tokens.limitOnAlgorand(ManualTokens.ALGO, true);
    deliverNext(deliver(0, refund, "failed"));
    String cancel = "council call TokenBridge.cancel " + arrival + " --at 4160";
    cli.run(cancel + asPayer).fails("the administrator of chain 4160 is " + bridge.admin.address());

    String export = cancel + " --yes --export ./out --account " + bridge.admin.address();
    String tooLate =
        Pattern.compile("/\\S+[.]txn")
            .matcher(
                cli.run(export + " --first-round 900000")
                    .isUnfinished("Permanent: ", "about 749 hours earlier")
                    .text())
            .results()
            .findFirst()
            .orElseThrow()
            .group();
    cli.run(export + " --discard " + tooLate).isUnfinished("Wrote ");
    cli.run("council call TokenBridge.cancel " + refund + " --at 4160 --dry-run" + bridge.asAdmin)
        .fails("its sender can lose the tokens");

    cancelOnAlgorand(arrival);
    cancelOnAlgorand(refund);
    cli.run(cancel + bridge.asAdmin).fails("no payout is waiting");
    deliverNext(claim(arrival, "There is no open claim"));
    claim(arrival, arrival + " is refunded to " + EVM_HOLDER.toHex());
    deliverNext(claim(refund, "done: confirm a refund to chain 4160"));
    claim(refund, "the rate limit delays the payout until 20");
    tokens.limitOnAlgorand(ManualTokens.ALGO, false);
    claim(refund, "done: release payout " + refund);

    assertAllRefunded();
    assertEquals(algo + ALGO, holder.spendable());
    assertEquals(ether.add(ETHER), ether());
    assertEquals(0, holding(holder, tokens.wrappedEther));
  }

  @Tag("AVM-8")
  @Test
  void refundsOnAlgorandWaitForTheReplacementOfAnExpiredSet() throws IOException {
    MessageId failed = sendFailing(0);
    deliver(0, failed);
    for (Sent sent : bridge.evm.sent()) {
      bridge.accept(sent.entry());
      bridge.passRounds(ManualBridge.WINDOW_ROUNDS);
      bridge.giveUp(sent.entry());
    }
    tokens.limitOnEvm(tokens.wrappedAlgo, true);
    MessageId cancelled = tokens.sendToEvm(holder, 0, ALGO, EVM_HOLDER);
    deliver(0, cancelled, "is delivered: executed");
    tokens.cancelLastOnEvm();
    deliverNext(claim(cancelled, "There is no open claim"));
    long algo = holder.spendable();
    bridge.advanceTime(Duration.ofDays(32));

    for (MessageId id : List.of(failed, cancelled)) {
      claim(id, "is blocked: the validator set of chain 31337 expired at");
    }
    cli.run("council call Outbox.announceReplacement 31337 --at 4160" + bridge.asAdmin).succeeds();
    bridge.advanceTime(Duration.ofDays(1));
    bridge.beginEpochs();
    cli.run("council call Inbox.renewTable 31337 --at 4160" + bridge.asAdmin).succeeds();

    for (MessageId id : List.of(failed, cancelled)) {
      claim(id, id + " is refunded");
    }
    assertEquals(algo + 2 * ALGO, holder.spendable());
  }

  @Test
  void oversizedTransfersAreRefundedAndBlockNoLaterMessage() throws IOException {
    MessageId unshown =
        tokens.sendToAlgorand(1, ZERO, ETHER, EVM_HOLDER, Bytes.repeat((byte) 1, 5_000));
    MessageId shown =
        tokens.sendToAlgorand(1, ZERO, ETHER, EVM_HOLDER, Bytes.repeat((byte) 1, 3_900));
    BigInteger ether = ether();

    deliver(1, unshown, "is accepted, but still pending: its payload is too long");
    deliverNext(
        deliver(
            0,
            shown,
            unshown + " is accepted, but still pending",
            "failed (the payload is too long)"));
    claim(shown, shown + " is refunded");
    bridge.passRounds(2 * ManualBridge.WINDOW_ROUNDS);
    deliverNext(deliver(0, unshown, "failed (not executed within its window)"));
    cli.run("claim" + asPayer).succeeds(unshown + " is refunded");

    assertAllRefunded();
    assertEquals(ether.add(ETHER).add(ETHER), ether());
  }

  @Test
  void keptRefundsArePaidByClaimAndByRetryOnBothChains() throws IOException {
    List<MessageId> algoTransfers = List.of(sendFailing(0), sendFailing(0));
    deliver(0, algoTransfers.getLast());
    for (Sent sent : bridge.evm.sent()) {
      bridge.accept(sent.entry());
      bridge.passRounds(ManualBridge.WINDOW_ROUNDS);
      bridge.giveUp(sent.entry());
    }
    List<MessageId> etherTransfers = List.of(sendEther(), sendEther());
    long algo = holder.spendable();
    BigInteger ether = ether();
    ChainClient evm = bridge.evm.chain().chain();
    String contract = tokens.contract.getContractAddress();
    String code = evm.code(contract);
    evm.node().order("anvil_setCode", contract, "0x60006000fd");
    deliverNext(deliver(0, etherTransfers.getLast()));
    claim(etherTransfers.getFirst(), "cannot be paid yet");
    evm.node().order("anvil_setCode", contract, code);

    for (List<MessageId> ids : List.of(algoTransfers, etherTransfers)) {
      cli.run("claim --dry-run" + asHolder).succeeds("retry the response to " + ids.getFirst());
      claim(ids.getFirst(), ids.getFirst() + " is refunded");
      cli.run("retry " + ids.getLast() + asPayer)
          .succeeds("done: retry the response to " + ids.getLast());
    }

    cli.run("retry " + algoTransfers.getLast() + asPayer).fails("a transfer is refunded instead");
    cli.run("retry " + etherTransfers.getLast() + asPayer).succeeds("nothing to retry");
    assertAllRefunded();
    assertEquals(algo + 2 * ALGO, holder.spendable());
    assertEquals(ether.add(ETHER).add(ETHER), ether());
  }
}
