package dev.mallard.operations.evm.claim;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.evm.internal.contracts.PayoutEvent;
import dev.mallard.chain.evm.internal.contracts.PayoutEvent.Kind;
import dev.mallard.chain.evm.internal.transactions.EncodedCall;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.EntryProof;
import dev.mallard.operations.evm.client.EvmCall;
import dev.mallard.operations.evm.client.SentSearch;
import dev.mallard.operations.evm.client.SentSearch.Sent;
import dev.mallard.operations.evm.client.WritableChain;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.Work;
import dev.mallard.operations.family.model.claim.ClaimText;
import dev.mallard.operations.family.model.claim.Claimable;
import dev.mallard.operations.family.model.claim.TransferEntry;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.web3j.protocol.core.methods.response.TransactionReceipt;

/**
 * Settles one open claim for a cancelled payout. That refunds a transfer, tells a message's sender
 * that it failed, resends a system entry, or asks the remote chain to confirm a cancelled refund.
 * It does so by proving that this chain's Outbox sent the entry that the claim refers to ([DLV-6]).
 * An instance is used once.
 */
final class Claim {

  private final WritableChain deployment;
  private final BigInteger remote;
  private final Hash32 cause;
  private final Sent sent;
  private final boolean isForRefund;
  private List<String> nextSteps = List.of();

  /**
   * Prepares the settlement of a claim on the chain of the given deployment.
   *
   * @param cause the hash of the entry that caused the cancelled payout
   * @param sent the entry of this chain's Outbox that the claim refers to
   * @param isForRefund whether the cancelled payout was this chain's refund of the transfer {@code
   *     sent}, rather than a payout on the remote chain
   */
  Claim(WritableChain deployment, Hash32 cause, Sent sent, boolean isForRefund) {
    this.deployment = deployment;
    this.remote = BigInteger.valueOf(sent.stream().destination().value());
    this.cause = cause;
    this.sent = sent;
    this.isForRefund = isForRefund;
  }

  Claimable toClaimable(RefundGas gas) throws IOException {
    if (deployment.wallet().isReadOnly()) {
      return Claimable.Blocked.byKey(sent.id(), deployment.file().label());
    }

    String name = "The claim for " + sent.id() + " on " + deployment.file().label();
    if (deployment.read(deployment.inboxReader().recoveryOf(remote)).isUnwinding()
        || deployment.read(deployment.inboxReader().isVoid(remote, cause))) {
      return new Claimable.Blocked(
          name
              + " is blocked: the Inbox was rewound, and its cancellation must be delivered"
              + " again.");
    }
    // The gas is limited only if settling the claim refunds a transfer. Only a refund runs
    // untrusted code, that of the token or of the refund address.
    boolean paysRefund = !isForRefund && !sent.entry().has(OutboxEntry.SYSTEM);
    RefundGas limit = paysRefund ? gas : RefundGas.UNLIMITED;
    // Building the call needs a search of the logs. It is deferred, so that the search cannot delay
    // or fail the listing of claims.
    Work settle =
        new Work.Deferred(
            () -> call(limit).then(receipt -> nextSteps = nextSteps(receipt)),
            () -> call(limit).cost().estimate());
    Step settling = new Step(description(), this::isClosed, settle.unlessPreempted(this::isClosed));
    List<Step> steps = List.of(new EntryProof(deployment, sent).step(), settling);
    return new Claimable.Due(deployment.plan(steps), () -> nextSteps);
  }

  private String description() {
    if (isForRefund) {
      return "ask " + chainLabel(remote) + " to confirm the cancelled refund of " + sent.id();
    }
    if (!sent.entry().has(OutboxEntry.SYSTEM)
        && TransferEntry.in(sent.logged(), deployment.file().bridge()).isEmpty()) {
      return "tell the sender of " + sent.id() + " that it failed on " + chainLabel(remote);
    }
    return sent.entry().has(OutboxEntry.SYSTEM)
        ? ClaimText.resend(sent.id())
        : ClaimText.refund(sent.id());
  }

  private boolean isClosed() throws IOException {
    return deployment.read(deployment.outboxReader().claims(remote, cause)).equals(Hash32.ZERO);
  }

  private EvmCall call(RefundGas gas) throws IOException {
    byte[] accBefore = accBefore().toBytes();
    EncodedCall claim =
        deployment.inboxCall(
            inbox -> inbox.claim(remote, cause.toBytes(), sent.forInbox(), accBefore));
    return gas.transaction(deployment.wallet(), claim, sent.id());
  }

  private Hash32 accBefore() throws IOException {
    long before = sent.entry().index() - 1;
    return before == 0 ? Hash32.ZERO : new SentSearch(deployment, remote).require(before).acc();
  }

  /** Returns a line for the user if the transaction has paid or delayed a transfer's refund. */
  static List<String> describeRefund(ChainFile chain, MessageId id, TransactionReceipt receipt)
      throws IOException {
    // Only the TokenBridge's logs count, because the token and the refund's recipient can emit
    // events of the same form.
    var logs =
        receipt.getLogs().stream()
            .filter(log ->
                chain.tokenBridge().equals(Optional.of(BridgeAddress.fromHex(log.getAddress()))))
            .toList();
    List<String> lines = new ArrayList<>();
    for (var event : PayoutEvent.decodeAll(logs, Kind.REFUNDED, Kind.DELAYED)) {
      lines.add(
          event instanceof PayoutEvent.Paid refund
              ? ClaimText.refunded(id, refund.recipient().toHex())
              : ClaimText.refundWaits(id));
    }
    return lines;
  }

  private List<String> nextSteps(TransactionReceipt receipt) throws IOException {
    List<String> lines = new ArrayList<>(describeRefund(deployment.file(), sent.id(), receipt));
    RsmId other = sent.stream().destination();
    for (Sent followUp : SentSearch.in(receipt.getLogs(), deployment.file(), remote)) {
      lines.add(ClaimText.deliverNext(followUp.id()));
      lines.add(isForRefund ? ClaimText.thenClaim(other) : ClaimText.thenRefund(other));
    }
    return lines;
  }
}
