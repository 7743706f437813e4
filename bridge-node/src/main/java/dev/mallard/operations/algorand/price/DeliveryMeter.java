package dev.mallard.operations.algorand.price;

import dev.mallard.chain.algorand.internal.algod.Block;
import dev.mallard.chain.algorand.internal.algod.ExecutedTransaction;
import dev.mallard.chain.algorand.internal.contracts.BridgeApps;
import dev.mallard.chain.algorand.internal.contracts.EventDecoder;
import dev.mallard.chain.algorand.internal.contracts.InboxCalls;
import dev.mallard.chain.algorand.internal.contracts.model.AppEvent;
import dev.mallard.chain.algorand.internal.contracts.model.EntryHeader;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.calls.BridgeKeyAccount;
import dev.mallard.chain.ledger.NamedTable;
import dev.mallard.operations.algorand.client.AlgorandChain;
import dev.mallard.operations.algorand.connect.AlgorandPrices;
import dev.mallard.operations.family.model.price.DeliveryCosts;
import dev.mallard.operations.family.model.price.DeliveryTotals;
import dev.mallard.operations.family.model.price.FeeShare;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Measures what one stream's recent deliveries have cost, from blocks that it reads newest first. A
 * delivery is one accepted certificate with the calls that executed or gave up its entries, which
 * may be in later blocks.
 */
public final class DeliveryMeter {
  /**
   * The most blocks that one measurement reads. Algod has no index of logs, and keeps only this
   * many blocks unless it is archival.
   */
  private static final long BLOCKS_MAX = 1_000;

  private final RsmId source;
  private final BigInteger gasPrice;
  private final int deliveriesMax;
  private final List<DeliveryTotals> deliveries = new ArrayList<>();

  /**
   * The costs of the entries that were executed or recorded as failed, by index. They stay here
   * until the backward scan reaches the delivery that accepted those entries.
   */
  private final NavigableMap<Long, DeliveryTotals> settled = new TreeMap<>();

  public DeliveryMeter(RsmId source, BigInteger gasPrice, int deliveriesMax) {
    this.source = source;
    this.gasPrice = gasPrice;
    this.deliveriesMax = deliveriesMax;
  }

  boolean isFull() {
    return deliveries.size() >= deliveriesMax;
  }

  /**
   * Adds a block's calls. Some calls only add opcode budget or resource references to their group.
   * Their gas is divided evenly among the same sender's other calls.
   */
  void addOlderBlock(List<InboxCall> calls) {
    Map<Address, Long> fillerGas = new HashMap<>();
    Map<Address, Long> working = new HashMap<>();
    for (InboxCall call : calls) {
      if (call.events().isEmpty()) {
        fillerGas.merge(call.sender(), call.gas(), Long::sum);
      } else {
        working.merge(call.sender(), 1L, Long::sum);
      }
    }
    for (InboxCall call : calls.reversed()) {
      add(
          call,
          call.gas()
              + Math.ceilDiv(
                  fillerGas.getOrDefault(call.sender(), 0L),
                  working.getOrDefault(call.sender(), 1L)));
    }
  }

  DeliveryCosts totals() {
    return new DeliveryCosts(sum(true), sum(false), gasPrice, FeeShare.MOST);
  }

  /**
   * Attributes a call's gas to the entry that the call executes or records as failed, or else to
   * the delivery that it accepts. One call can both accept and execute a validator set update, and
   * its gas then counts only once.
   */
  private void add(InboxCall call, long gas) {
    long uncounted = gas;
    for (AppEvent event : call.events()) {
      if (event instanceof AppEvent.Settled entry && entry.source().equals(source)) {
        settled.put(entry.index(), call.entry().plus(cost(0, uncounted)));
        uncounted = 0;
      }
    }
    for (AppEvent event : call.events()) {
      if (event instanceof AppEvent.Accepted bundle && bundle.source().equals(source)) {
        Map<Long, DeliveryTotals> entries = settled.subMap(bundle.firstIndex(), bundle.count() + 1);
        if (!entries.isEmpty() && !isFull()) {
          deliveries.add(DeliveryTotals.sum(entries.values()).plus(cost(1, uncounted)));
        }
        entries.clear();
      }
    }
  }

  private DeliveryTotals cost(int certificates, long gas) {
    return new DeliveryTotals(
        certificates, gas, gasPrice.multiply(BigInteger.valueOf(gas)), 0, BigInteger.ZERO, 0, 0);
  }

  private DeliveryTotals sum(boolean hasMessages) {
    return DeliveryTotals.sum(
        deliveries.stream().filter(one -> (one.messages() > 0) == hasMessages).toList());
  }

  /**
   * Measures the deliveries that the members of a validator set have submitted within the newest
   * {@code blocks}.
   */
  public DeliveryCosts measure(AlgorandChain chain, Optional<NamedTable> set, long blocks)
      throws IOException {
    Set<Address> validators = accountsOf(set);
    long last = chain.status().lastRound();
    long first = Math.max(chain.file().deploymentBlock(), last - Math.min(blocks, BLOCKS_MAX) + 1);
    for (long round = last; round >= first && !isFull(); round--) {
      Optional<Block> block = chain.block(round);
      if (block.isEmpty()) {
        break;
      }
      try {
        addOlderBlock(InboxCall.in(block.get(), chain.apps(), validators));
      } catch (IllegalArgumentException malformed) {
        throw new IOException(
            "round " + round + " of " + chain.file().label() + " has a malformed call", malformed);
      }
    }
    return totals();
  }

  /**
   * Returns the accounts of a set's validators. Only their calls are measured, because other
   * accounts could distort the result with needlessly expensive deliveries.
   */
  private static Set<Address> accountsOf(Optional<NamedTable> set) {
    return set.map(NamedTable::table).stream()
        .flatMap(table -> IntStream.range(0, table.size()).mapToObj(table::keyOf))
        .map(BridgeKeyAccount::address)
        .collect(Collectors.toSet());
  }

  /**
   * A validator's top-level call of the Inbox.
   *
   * @param gas the transactions that it paid for, at 10,000 gas each ([AVM-4])
   * @param entry the totals of the entry that it executes or gives up, if any
   * @param events its {@code Accepted} and {@code Settled} events; none if it only adds budget
   */
  record InboxCall(Address sender, long gas, DeliveryTotals entry, List<AppEvent> events) {
    /**
     * The gas of the CertificateVerifier's call. That call has another sender, but the account that
     * calls {@code accept} pays its fee.
     */
    private static final long VERIFIER_GAS = 10_000;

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
          InboxCalls.settled(call.arguments()).map(InboxCall::totals).orElse(DeliveryTotals.NONE);
      return new InboxCall(
          call.sender(),
          usage / AlgorandPrices.TRANSACTIONS_PER_MILLION_GAS + verifier,
          entry,
          events);
    }

    private static DeliveryTotals totals(InboxCalls.ShownEntry shown) {
      EntryHeader header = shown.header();
      return DeliveryTotals.ofEntry(
          header.flags(), header.fee(), header.gasLimit(), shown.payload().size());
    }
  }
}
