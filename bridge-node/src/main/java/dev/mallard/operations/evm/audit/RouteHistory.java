package dev.mallard.operations.evm.audit;

import static dev.mallard.operations.evm.route.RouteIntake.topicOf;

import dev.mallard.chain.TokenTransfer;
import dev.mallard.chain.evm.LogSearch;
import dev.mallard.chain.evm.internal.contracts.PayoutEvent;
import dev.mallard.chain.evm.internal.contracts.PayoutEvent.Kind;
import dev.mallard.chain.evm.internal.contracts.TokenRouteReader;
import dev.mallard.chain.model.Payout;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.TokenRoute;
import dev.mallard.operations.evm.audit.RouteRecords.Delay;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.Erc20Metadata;
import dev.mallard.operations.evm.client.EventLogs;
import dev.mallard.operations.evm.client.PinnedChain;
import dev.mallard.operations.evm.client.SentSearch;
import dev.mallard.operations.evm.route.RouteContract;
import dev.mallard.operations.evm.route.RouteIntake;
import dev.mallard.operations.family.model.audit.RouteAccounts;
import dev.mallard.operations.family.model.audit.RouteAccounts.Payment;
import dev.mallard.operations.family.model.audit.RouteBounds;
import dev.mallard.operations.family.model.message.Lookup;
import dev.mallard.operations.family.model.route.RouteCustody;
import dev.mallard.operations.family.model.route.RouteLink;
import dev.mallard.operations.family.model.route.RouteMode;
import dev.mallard.operations.family.model.route.RouteTransfer;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.web3j.protocol.core.methods.response.Log;
import org.web3j.utils.Numeric;

/**
 * The transfers, payouts and rejections of one route's contract, from its logs. Each block is
 * scanned once. It keeps the newest records of the audited connection in memory.
 */
final class RouteHistory {
  /**
   * The events that this class reads, besides those from which {@link RouteIntake} sums the amounts
   * that the route has taken in and paid out.
   */
  private static final List<Hash32> EVENTS =
      List.of(
          TokenRouteReader.TRANSFER_REJECTED.topic(),
          Kind.DELAYED.topic(),
          Kind.REFUND_DELAYED.topic(),
          Kind.CANCELLED.topic(),
          Kind.ALL_CANCELLED.topic());

  private final BridgeAddress address;
  private final RouteCustody custody;
  private final RsmId remote;
  private final RouteRecords records;
  private final int waitingMax;

  /** The amount that the contract has taken, less the amount that it has paid, for all chains. */
  private BigInteger net = BigInteger.ZERO;

  private long nextBlock;

  RouteHistory(
      ChainFile file,
      BridgeAddress address,
      RouteCustody custody,
      RsmId remote,
      RouteBounds bounds) {
    this.address = address;
    this.custody = custody;
    this.remote = remote;
    this.records = new RouteRecords(bounds.records());
    this.waitingMax = bounds.waiting();
    this.nextBlock = file.deploymentBlock();
  }

  private void onPayout(PayoutEvent event) {
    switch (event) {
      case PayoutEvent.Paid paid ->
          onPaid(
              delay(paid.remote(), paid.index(), paid.isRefund()), paid.recipient(), paid.amount());
      case PayoutEvent.Delayed delayed ->
          records.onDelayed(
              delayed.id(), delay(delayed.remote(), delayed.index(), delayed.isRefund()));
      case PayoutEvent.Ended ended ->
          records
              .onEnded(ended.id())
              .filter(_ -> ended.isReleased())
              .ifPresent(cause -> onPaid(cause, ended.recipient(), ended.amount()));
      case PayoutEvent.AllCancelled all when all.remote() == remote.value() ->
          records.onAllCancelled();
      case PayoutEvent.AllCancelled _, PayoutEvent.Confirmed _ -> {}
    }
  }

  private Delay delay(long chain, long index, boolean isRefund) {
    return new Delay(chain == remote.value(), index, isRefund);
  }

  private void onPaid(Delay cause, BridgeAddress recipient, BigInteger amount) {
    if (cause.isAudited()) {
      records.onPaid(
          new Payment(cause.index(), cause.isRefund(), recipient, amount, Optional.empty()));
    }
  }

  private void onRejected(TokenRouteReader.Rejected event) {
    if (event.source() == remote.value()) {
      records.onRejected(event.transfer(), event.index(), event.message());
    }
  }

  /** Scans the logs that have not been read yet. A failed request leaves the history consistent. */
  void extend(PinnedChain pinned) throws IOException {
    var blocks = pinned.chain().blocks();
    List<Hash32> topics = Stream.concat(EVENTS.stream(), RouteIntake.topics().stream()).toList();
    LogSearch ofRoute = blocks.logs(List.of(address), List.of(topics));
    // The Outbox's logs are read too, because only the Outbox entry has a transfer's refund
    // address.
    LogSearch ofOutbox =
        blocks.logs(
            List.of(pinned.file().outbox()),
            List.of(
                List.of(topicOf(Outbox.SENT_EVENT)),
                List.of(word(BigInteger.valueOf(remote.value()))),
                List.of(),
                List.of(word(new BigInteger(1, address.toBytes())))));
    while (nextBlock <= pinned.block()) {
      long last = Math.min(pinned.block(), nextBlock + RouteIntake.WINDOW_BLOCKS - 1);
      List<Log> entries = ofOutbox.all(nextBlock, last);
      List<Log> events = ofRoute.all(nextBlock, last);
      List<PayoutEvent> payouts = PayoutEvent.decodeAll(events, Kind.values());
      BigInteger intake = RouteIntake.of(events);
      entries.forEach(log -> onSent(SentSearch.read(pinned.file(), log)));
      payouts.forEach(this::onPayout);
      for (Log log : EventLogs.of(events, address, TokenRoute.TRANSFERREJECTED_EVENT)) {
        onRejected(TokenRouteReader.TRANSFER_REJECTED.decode(log));
      }
      net = net.add(intake);
      nextBlock = last + 1;
    }
  }

  private static Hash32 word(BigInteger value) {
    return Hash32.of(Numeric.toBytesPadded(value, Hash32.HASH_BYTES));
  }

  private void onSent(SentSearch.Sent entry) {
    // A route also sends messages that reject a transfer. Their payload is too short to decode as a
    // transfer, so they are skipped.
    TokenTransfer.read(entry.entry().payload())
        .map(payload -> RouteTransfer.of(entry.id(), payload))
        .ifPresent(transfer ->
            records.onSent(
                new RouteAccounts.Sent(
                    transfer,
                    Hash32.of(RouteContract.keyOf(transfer)),
                    BridgeAddress.of(entry.entry().recipient().toArray()))));
  }

  /**
   * Reads the route's accounts at a pinned block, up to which the logs must have been scanned. The
   * delayed payouts are not read, and are marked as omitted; see {@link #withWaitingPayouts}.
   */
  RouteAccounts accounts(PinnedChain pinned) throws IOException {
    RouteContract route = new RouteContract(pinned, address);
    Map<RsmId, RouteLink> links = route.links();
    RouteAccounts.Omitted omitted = records.omitted();
    for (Delay delay : records.waiting().values()) {
      omitted = delay.omitFrom(omitted);
    }
    TokenMetadata reported = Erc20Metadata.readOrUnknown(pinned, custody.token());
    return new RouteAccounts(
        address,
        custody,
        new TokenMetadata("", reported.symbol(), OptionalInt.of(custody.decimals())),
        route.roles(),
        links,
        route.limit(remote),
        custody.mode() == RouteMode.LOCK || custody.mode() == RouteMode.RESERVE
            ? Optional.of(holding(pinned))
            : Optional.empty(),
        records.sent(),
        records.paid(),
        records.rejections(),
        omitted);
  }

  private RouteAccounts.Holding holding(PinnedChain pinned) throws IOException {
    Lookup<BigInteger> balance = pinned.reportedBalance(custody.token(), address);
    return new RouteAccounts.Holding(
        balance.found(), balance.obstacle(), net.max(BigInteger.ZERO), BigInteger.ZERO);
  }

  /** Adds the newest waiting payouts to the accounts of the same block. */
  RouteAccounts withWaitingPayouts(PinnedChain pinned, RouteAccounts accounts) throws IOException {
    RouteContract route = new RouteContract(pinned, address);
    List<Payment> payments = new ArrayList<>(records.paid());
    BigInteger waitingTotal = BigInteger.ZERO;
    RouteAccounts.Omitted omitted = records.omitted();
    Map<Long, Delay> waiting = records.waiting();
    int excess = waiting.size() - waitingMax;
    for (Map.Entry<Long, Delay> delay : waiting.entrySet()) {
      if (excess-- > 0) {
        omitted = delay.getValue().omitFrom(omitted);
        continue;
      }
      Optional<Payout> stored = pinned.read(route.payouts().waiting(delay.getKey()));
      if (stored.isEmpty()) {
        // The contract has no such payout, because a rewind of the Inbox after a forgery has undone
        // it without an event. Dropping its record lets the next audit read an older payout
        // instead.
        var _ = records.onEnded(delay.getKey());
        continue;
      }
      Payout payout = stored.get();
      Delay of = delay.getValue();
      waitingTotal = waitingTotal.add(payout.amount());
      Optional<Payout> held =
          of.isAudited() && payout.remote() == remote.value()
              ? route.causeOf(payout).map(payout::withCause)
              : Optional.empty();
      if (held.isPresent()) {
        payments.add(
            new Payment(of.index(), of.isRefund(), payout.recipient(), payout.amount(), held));
      }
    }
    return accounts.with(payments, waitingTotal, omitted);
  }
}
