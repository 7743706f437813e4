package dev.mallard.bridge.algorand.price;

import dev.mallard.bridge.algorand.connect.AlgorandPrices;
import dev.mallard.bridge.family.model.price.DeliveryTotals;
import dev.mallard.chain.algorand.internal.abi.AbiValues;
import dev.mallard.chain.algorand.internal.algod.Block;
import dev.mallard.chain.algorand.internal.algod.ExecutedTransaction;
import dev.mallard.chain.algorand.internal.app.AppEvent;
import dev.mallard.chain.algorand.internal.app.BridgeApps;
import dev.mallard.chain.algorand.internal.app.EntryHeader;
import dev.mallard.chain.algorand.internal.app.EventDecoder;
import dev.mallard.chain.algorand.internal.app.InboxClient;
import dev.mallard.chain.algorand.internal.codec.Address;
import java.util.List;
import java.util.Set;

/**
 * A validator's top-level call of the Inbox.
 *
 * @param gas the transactions that it paid for, at 10,000 gas each ([AVM-4])
 * @param entry the totals of the entry that it was given to settle, if any
 * @param events its {@code Accepted} and {@code Settled} events; none if it only adds budget
 */
record InboxCall(Address sender, long gas, DeliveryTotals entry, List<AppEvent> events) {
  /** The CertificateVerifier's call has another sender, but the caller of accept pays for it. */
  private static final long VERIFIER_GAS = 10_000;

  // These are positions in the arguments of execute and give_up.
  private static final int HEADER = 3;
  private static final int PAYLOAD = 5;

  /** Returns the calls that the given accounts made in a block, in order. */
  static List<InboxCall> in(Block block, BridgeApps apps, Set<Address> senders) {
    return block.transactions().stream()
        .map(Block.Entry::transaction)
        .filter(
            call -> call.applicationId() == apps.inbox().id() && senders.contains(call.sender()))
        .map(call -> of(call, apps))
        .toList();
  }

  private static InboxCall of(ExecutedTransaction call, BridgeApps apps) {
    List<AppEvent> events =
        EventDecoder.events(apps, call).stream()
            .filter(
                event -> event instanceof AppEvent.Accepted || event instanceof AppEvent.Settled)
            .toList();
    long usage = call.tree().mapToLong(ExecutedTransaction::feeUsage).sum();
    long verifier =
        events.stream().anyMatch(AppEvent.Accepted.class::isInstance) ? VERIFIER_GAS : 0;
    DeliveryTotals entry =
        InboxClient.EXECUTE
            .decodeArguments(call.arguments())
            .or(() -> InboxClient.GIVE_UP.decodeArguments(call.arguments()))
            .map(InboxCall::totals)
            .orElse(DeliveryTotals.NONE);
    return new InboxCall(
        call.sender(),
        usage / AlgorandPrices.TRANSACTIONS_PER_MILLION_GAS + verifier,
        entry,
        events);
  }

  private static DeliveryTotals totals(AbiValues arguments) {
    EntryHeader header = EntryHeader.of(arguments.tuple(HEADER));
    return DeliveryTotals.ofEntry(
        header.flags(), header.fee(), header.gasLimit(), arguments.bytes(PAYLOAD).size());
  }
}
