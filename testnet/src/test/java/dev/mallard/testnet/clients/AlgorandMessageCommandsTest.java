package dev.mallard.testnet.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.TransactionId;
import dev.mallard.operations.algorand.client.AlgorandWallet;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.harness.Accounts;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests {@code mallard status}, {@code message} and {@code claim} on Algorand and anvil, without
 * nodes.
 */
@Tag("clients")
@Tag("AVM-4")
final class AlgorandMessageCommandsTest extends ManualBridgeTestBase {
  @Test
  void theSenderOfAnOversizedMessageLearnsOfItsFailureOnce() throws IOException {
    Correspondent sender = Correspondent.deploy(bridge.evmChain(), ManualBridge.ALGORAND, temp);
    List<OutboxEntry> entries = new ArrayList<>();
    for (int bytes : List.of(8_192, 3_963, 3_962)) {
      entries.add(
          sender
              .send(
                  ShortAddresses.ofApplication(999_999),
                  OutboxEntry.RECEIPT,
                  Bytes.repeat((byte) 1, bytes))
              .entry());
    }
    cli.run("message 31337-4160-2").succeeds(": in flight", "`mallard claim 31337-4160-2`");
    cli.run("message 31337-4160-3").succeeds().omits("claim");
    cli.run("message 31337-4160-4").fails("was not found");
    bridge.accept(entries.getFirst());
    bridge.deliverToAlgorand();
    cli.run("message 31337-4160-1").succeeds(": pending", "its window ends with round");
    cli.run("status").succeeds("chain 4160 has accepted, but not yet executed, 1 of");
    assertEquals(
        "{'source':31337,'destination':4160,'sent':3,'arrived':2,'inFlight':1,'pending':1}",
        json("status").at("/streams/1").toString().replace('"', '\''));
    cli.run("claim 31337-4160-1" + bridge.asAdmin).succeeds("has no open claim");

    bridge.passRounds(2 * ManualBridge.WINDOW_ROUNDS);
    bridge.giveUp(entries.getFirst());
    bridge.deliverToEvm();
    cli.run("message 31337-4160-2")
        .succeeds(": failed", "the payload is too long", "has not been told");
    String asOther = cli.keyOptions(1);
    cli.run("claim" + asOther)
        .succeeds("`mallard claim 31337-4160-1`", "`mallard claim 31337-4160-2`");
    assertEquals(1, sender.reported().size());
    cli.run("claim 31337-4160-2" + asOther).succeeds("done: tell the sender");
    cli.run("claim 31337-4160-1" + asOther).succeeds("done: tell the sender");
    cli.run("claim 31337-4160-1" + asOther).succeeds("has told its sender");
    cli.run("claim" + asOther).succeeds("no open claim and no delayed payout.");
    assertEquals("settled", json("message 31337-4160-1").path("claim").asString());
    assertEquals(
        entries.reversed().stream().map(entry -> List.of(Outcome.FAILED, entry.payload())).toList(),
        sender.reported().stream()
            .map(report -> List.of(report.outcome(), report.payload()))
            .toList());
  }

  @Test
  void aMessageStaysKnownAfterAlgodHasPrunedItsBlock() throws IOException {
    cli.run("message 4160-31337-1").fails("was not found");
    cli.run("council call Outbox.announceReplacement 31337 --at 4160" + bridge.asAdmin).succeeds();
    cli.run("council call Outbox.announceReplacement 4160 --at 31337" + bridge.asAdmin).succeeds();
    bridge.deliverToEvm();
    bridge.deliverToAlgorand();
    JsonNode message = json("message 4160-31337-1");
    TransactionId id = TransactionId.parse(message.at("/display/sourceTransaction").asString());
    assertEquals(id.bytes().toHexString(), message.path("sourceTransaction").asString());
    assertEquals(
        algod.client().pendingTransaction(id).confirmedRound(),
        message.at("/stages/0/block").asLong());
    cli.run("message 4160-31337-1").succeeds(": executed", "transaction " + id);
    cli.run("deliver 4160-31337-1" + bridge.asAdmin).succeeds("was already delivered: executed");

    bridge.pruneBlocks();
    cli.run("message 4160-31337-1")
        .succeeds(": executed", "it was sent, but", "has pruned the blocks");
    cli.run("message 31337-4160-1").succeeds(": arrived", "has pruned the blocks");
  }

  @Test
  void aTransferIsShownAfterItsBlockIsPruned() throws IOException {
    ManualTokens tokens = new ManualTokens(bridge);
    AlgorandWallet holder = tokens.fund(3);
    tokens.limitOnEvm(tokens.wrappedAlgo, true);
    tokens.limitOnAlgorand(ManualTokens.ETHER, true);
    Unrecorded.run(
        holder.group(
            bridge.apps, List.of(Transaction.optIn(holder.signer(), tokens.wrappedEther))));
    MessageId out = tokens.sendToEvm(holder, 0, 5_000_000, Accounts.key(3).address());
    bridge.deliverToEvm();
    cli.run("message " + out).succeeds(out + ": delayed", "mallard release " + out);
    tokens.cancelLastOnEvm();
    MessageId in =
        tokens.sendToAlgorand(0, BridgeAddress.ZERO, BigInteger.TEN.pow(18), holder.address());
    bridge.deliverToAlgorand();
    cli.run("deliver " + in + bridge.asAdmin).succeeds();
    bridge.pruneBlocks();

    cli.run("message " + in).succeeds(in + ": delayed", "has pruned", "to " + holder.address());
    cli.run("message " + out)
        .succeeds(
            out + ": failed",
            "has pruned",
            "5 ALGO (the native token of chain 4160), from " + holder.address(),
            "mallard claim " + out);
    cli.run("claim " + out + bridge.asAdmin).succeeds();
    // Algod has pruned the block of an undelivered entry, so the command prints a warning before
    // the JSON.
    String output =
        cli.run("message " + out + " --json")
            .succeeds("was not checked for forged entries: the RPC of")
            .text();
    JsonNode report = JsonMapper.shared().readTree(output.substring(output.indexOf('{')));
    assertEquals("paid", report.path("refund").asString());
  }

  private JsonNode json(String command) {
    return cli.run(command + " --json").succeeds().json();
  }
}
