package dev.mallard.evm.transfer;

import static dev.mallard.evm.client.ContractViews.ask;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.evm.client.ChainEnd;
import dev.mallard.evm.client.EntryProof;
import dev.mallard.evm.client.SentSearch;
import dev.mallard.evm.client.SentSearch.Sent;
import dev.mallard.evm.client.Step;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import org.web3j.protocol.core.methods.response.TransactionReceipt;

/**
 * Settles one open claim for a cancelled payout, using the sent entry that proves the claim
 * ([DLV-6]). An instance is used once.
 */
final class Claim {
  /**
   * The gas estimate for settling a claim. The call must have {@code Inbox.RETRY_GAS} available,
   * but spends about a tenth of it.
   */
  private static final long GAS = 2_300_000;

  private final ChainEnd end;
  private final BigInteger other;
  private final byte[] cause;
  private final Sent sent;
  private final boolean isOfRefund;
  private List<String> next = List.of();

  /**
   * Creates a claim that the entry {@code sent} proves.
   *
   * @param isOfRefund whether this chain cancelled the refund of {@code sent}
   */
  Claim(ChainEnd end, byte[] cause, Sent sent, boolean isOfRefund) {
    this.end = end;
    this.other = BigInteger.valueOf(sent.stream().destination().value());
    this.cause = cause.clone();
    this.sent = sent;
    this.isOfRefund = isOfRefund;
  }

  Claimable owed() throws IOException {
    String name = "The claim for " + sent.id() + " on chain " + end.id();
    if (ask(end.inbox().recoveryOf(other)).component1() || ask(end.inbox().isVoid(other, cause))) {
      return new Claimable.Left(
          name + " waits: the Inbox was rewound, and its cancellation must be delivered again.");
    }
    Step.Act settle = this::settle;
    Step settling = new Step(what(), GAS, this::isClosed, settle.unlessPreempted(this::isClosed));
    List<Step> steps = List.of(new EntryProof(end, sent).step(), settling);
    return new Claimable.Due(end.plan(steps), () -> next);
  }

  private String what() {
    if (isOfRefund) {
      return "ask chain " + other + " to confirm the cancelled refund of " + sent.id();
    }
    return sent.entry().has(OutboxEntry.SYSTEM)
        ? "confirm a refund to chain " + other + ", by sending " + sent.id() + " again"
        : "refund " + sent.id() + ", whose payout chain " + other + " cancelled";
  }

  private boolean isClosed() throws IOException {
    return Hash32.of(ask(end.outbox().claims(other, cause))).equals(Hash32.ZERO);
  }

  private void settle() throws IOException {
    var call = end.inbox().claim(other, cause, sent.forInbox(), accBefore().toBytes());
    next = next(end.admin().send(end.inbox(), BigInteger.ZERO, call));
  }

  private Hash32 accBefore() throws IOException {
    long before = sent.entry().index() - 1;
    return before == 0
        ? Hash32.ZERO
        : new SentSearch(end, other)
            .at(before)
            .orElseThrow(() ->
                new IOException(
                    "the chain's node lacks the log of entry " + before + ": use an archive RPC"))
            .acc();
  }

  private List<String> next(TransactionReceipt receipt) {
    List<String> lines = new ArrayList<>();
    TokenBridge.getTransferRefundedEvents(receipt)
        .forEach(refund -> lines.add(sent.id() + " is refunded to " + refund.refundTo + "."));
    TokenBridge.getTransferDelayedEvents(receipt)
        .forEach(delayed ->
            lines.add(
                "The refund is a delayed payout. Release it when it is ready:  mallard claim "
                    + sent.id()));
    for (Sent told : SentSearch.in(receipt.getLogs(), end.file(), other)) {
      lines.add(
          "Next, " + told.id() + " must arrive: by itself, or with  mallard deliver " + told.id());
      lines.add(
          isOfRefund
              ? "Then repeat this command: a claim opens on chain " + other + "."
              : "Then chain " + other + " pays the refund; repeat this command if it does not.");
    }
    return lines;
  }
}
