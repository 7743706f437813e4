package dev.mallard.operations.evm.message;

import static dev.mallard.chain.evm.ContractsFeature.REWIND;
import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.Delivery;
import dev.mallard.chain.DeliveryCost;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.evm.InboxCalls;
import dev.mallard.chain.evm.StateGas;
import dev.mallard.chain.evm.WorstCaseGas;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.SentSearch;
import dev.mallard.operations.evm.client.TrustReader;
import dev.mallard.operations.evm.client.WritableChain;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.Work;
import dev.mallard.operations.family.model.deliver.SelfDelivery;
import dev.mallard.operations.family.model.trust.SetTrust;
import dev.mallard.operations.flow.deliver.BundleFetch;
import dev.mallard.stake.RsmId;
import dev.mallard.text.Plural;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import org.web3j.protocol.core.methods.response.TransactionReceipt;

/**
 * Delivers a stream's entries up to a target message from a user's account ([DLV-1]). Bridge nodes
 * supply the bundles but are not trusted: each transaction is simulated first, and a node whose
 * bundles the Inbox refuses is skipped.
 */
public final class EvmDelivery {
  private final WritableChain destination;
  private final ChainClient chain;
  private final String inbox;
  private final MessageId target;
  private final BigInteger source;
  private final SelfDelivery order;

  /**
   * The Inbox's entry count, the number of its last bundle, and the epoch of the validator set that
   * it trusts.
   */
  private record Position(long count, long sequence, long epoch) {}

  public EvmDelivery(WritableChain destination, SelfDelivery order) {
    this.destination = destination;
    this.chain = destination.chain();
    this.inbox = destination.file().inbox().toHex();
    this.order = order;
    this.target = order.target();
    this.source = BigInteger.valueOf(target.stream().source().value());
  }

  private boolean isDone() throws IOException {
    return position().count() >= target.index();
  }

  /** Returns a plan that delivers all entries up to and including the target message. */
  public Plan plan() throws IOException {
    Position start = position();
    WorstCaseGas worstCase = worstCase();
    long gas = 0;
    int transactions = 0;
    Position at = start;
    try {
      while (at.count() < target.index()) {
        // Only the first transaction can be simulated now; later ones need it to be mined.
        Delivery delivery =
            transactions == 0 ? fetchAndSimulate(at) : fetch(at, /* isSimulated= */ false);
        gas += Math.min(worstCase.gas(delivery), chain.gasMax());
        transactions++;
        at = new Position(delivery.lastIndex(), delivery.sequence(), at.epoch());
      }
    } catch (IOException failure) {
      if (position().equals(start)) {
        throw failure;
      }
      return plan(); // Another account has delivered in the meantime.
    }
    String description =
        "deliver "
            + SelfDelivery.describeRange(start.count() + 1, at.count())
            + " from "
            + chainLabel(source)
            + (" in " + Plural.of(transactions, "transaction"));
    return destination.plan(
        List.of(new Step(description, gas, this::isDone, Work.later(this::deliverRest))));
  }

  /** Plans the next transaction, after which the rest is planned again. */
  private Work deliverRest() throws IOException {
    Position from = position();
    if (from.count() >= target.index()) {
      return Work.none();
    }
    return Work.inOrder(
        Work.later(() -> deliver(from)).unlessPreempted(() -> position().count() > from.count()),
        Work.later(this::deliverRest));
  }

  private Work deliver(Position from) throws IOException {
    String call = InboxCalls.deliver(fetchAndSimulate(from));
    return destination.wallet().call(inbox, BigInteger.ZERO, call).then(this::noteReplies);
  }

  private void noteReplies(TransactionReceipt receipt) throws IOException {
    SentSearch.in(receipt.getLogs(), destination.file(), source)
        .forEach(reply -> order.onReply(reply.entry().index()));
  }

  /** Returns the next delivery, after a simulation has shown that the Inbox accepts it. */
  private Delivery fetchAndSimulate(Position at) throws IOException {
    requireOpenInbox(at);
    return fetch(at, /* isSimulated= */ true);
  }

  /** Simulates a delivery that a node supplied, and throws if the Inbox would refuse it. */
  private void simulate(Delivery delivery, Position at) throws IOException {
    SelfDelivery.requireEpoch(delivery, at.epoch());
    String call = InboxCalls.deliver(delivery);
    Optional<String> refusal = chain.revertReason(destination.wallet().address(), inbox, call);
    if (refusal.isPresent()) {
      throw new IOException("serves bundles that the Inbox refuses: " + refusal.get());
    }
  }

  private Delivery fetch(Position at, boolean isSimulated) throws IOException {
    // Bundles are combined into one transaction only up to EXECUTION_GAS_MAX. Under EIP-8037, gas
    // beyond that forms a reservoir that inner calls can spend on new state. An entry could then
    // use more gas than its own limit, and have a different outcome.
    long gasMax = Math.min(chain.gasMax(), StateGas.EXECUTION_GAS_MAX);
    WorstCaseGas worstCase = worstCase();
    BundleFetch.Capacity capacity =
        (entries, signers) ->
            entries.stream().mapToLong(entry -> Math.min(worstCase.gas(entry), gasMax)).sum()
                    + DeliveryCost.certificateGas(signers.length(), signers.cardinality())
                <= gasMax;
    return order
        .nodes()
        .ask(node -> {
          Delivery delivery =
              new BundleFetch(node, target, at.count(), at.sequence(), capacity).delivery();
          if (isSimulated) {
            simulate(delivery, at);
          }
          return delivery;
        });
  }

  private WorstCaseGas worstCase() throws IOException {
    return new WorstCaseGas(chain.stateGas());
  }

  private void requireOpenInbox(Position at) throws IOException {
    String name = "the Inbox of " + destination.file().label();
    if (at.epoch() == 0) {
      throw new IOException(name + " is not connected to " + chainLabel(source));
    }
    SetTrust set = TrustReader.read(destination, new RsmId(source.longValueExact()));
    if (set.isExpired()) {
      throw new IOException(
          set.describeExpiry() + ": nothing can be delivered until the administrator replaces it");
    }
    if (destination.read(destination.inboxReader().isPaused(source))) {
      throw new IOException(
          name + " is paused for " + chainLabel(source) + ": try again when the pause has ended");
    }
    if (destination.version().has(REWIND)
        && destination.read(destination.inboxReader().recoveryOf(source)).isUnwinding()) {
      throw new IOException(
          name + " is being rewound after a forgery: try again when that is done");
    }
    if (chain.hasCode(destination.wallet().address())) {
      throw new IOException(
          name
              + " accepts no deliveries from an account with code (a Safe, or EIP-7702): use another --key");
    }
  }

  private Position position() throws IOException {
    var stream = destination.read(destination.inboxReader().stream(source));
    return new Position(
        stream.accepted().count(), stream.sequence(), stream.epoch().longValueExact());
  }
}
