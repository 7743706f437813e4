package dev.mallard.bridge.evm.audit;

import static dev.mallard.bridge.evm.client.ContractViews.callView;
import static dev.mallard.bridge.evm.route.RouteIntake.topicOf;

import dev.mallard.bridge.evm.audit.RouteRecords.Delay;
import dev.mallard.bridge.evm.chainfile.ChainFile;
import dev.mallard.bridge.evm.client.Erc20Metadata;
import dev.mallard.bridge.evm.client.PinnedChain;
import dev.mallard.bridge.evm.client.SentSearch;
import dev.mallard.bridge.evm.route.RouteContract;
import dev.mallard.bridge.evm.route.RouteIntake;
import dev.mallard.bridge.family.model.audit.RouteAccounts;
import dev.mallard.bridge.family.model.audit.RouteAccounts.Payment;
import dev.mallard.bridge.family.model.audit.RouteBounds;
import dev.mallard.bridge.family.model.message.Lookup;
import dev.mallard.bridge.family.model.route.HeldPayout;
import dev.mallard.bridge.family.model.route.RouteCustody;
import dev.mallard.bridge.family.model.route.RouteLink;
import dev.mallard.bridge.family.model.route.RouteMode;
import dev.mallard.bridge.family.model.route.RouteTransfer;
import dev.mallard.bridge.family.model.token.TokenMetadata;
import dev.mallard.chain.TokenTransfer;
import dev.mallard.chain.evm.LogSearch;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.TokenRoute;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.Function;
import org.web3j.abi.datatypes.Event;
import org.web3j.protocol.core.methods.response.Log;
import org.web3j.utils.Numeric;

/**
 * The transfers, payouts and rejections of one route's contract, from its logs. Each block is
 * scanned once. It keeps the newest records of the audited connection in memory.
 */
final class RouteHistory {
  private final BridgeAddress address;
  private final RouteCustody custody;
  private final RsmId remote;
  private final Map<Hash32, Consumer<Log>> readers = new HashMap<>();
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
    RouteIntake.topics().forEach(topic -> readers.put(topic, _ -> {}));
    on(
        TokenRoute.TRANSFERRELEASED_EVENT,
        TokenRoute::getTransferReleasedEventFromLog,
        event ->
            onPaid(
                Optional.of(delay(event.source, event.index, /* isRefund= */ false)),
                event.recipient,
                event.amount));
    on(
        TokenRoute.TRANSFERREFUNDED_EVENT,
        TokenRoute::getTransferRefundedEventFromLog,
        event ->
            onPaid(
                Optional.of(delay(event.destination, event.index, /* isRefund= */ true)),
                event.refundTo,
                event.amount));
    on(
        TokenRoute.TRANSFERDELAYED_EVENT,
        TokenRoute::getTransferDelayedEventFromLog,
        event ->
            records.onDelayed(event.id, delay(event.source, event.index, /* isRefund= */ false)));
    on(
        TokenRoute.REFUNDDELAYED_EVENT,
        TokenRoute::getRefundDelayedEventFromLog,
        event ->
            records.onDelayed(
                event.id, delay(event.destination, event.index, /* isRefund= */ true)));
    on(
        TokenRoute.DELAYEDRELEASED_EVENT,
        TokenRoute::getDelayedReleasedEventFromLog,
        event -> onPaid(records.onEnded(event.id), event.recipient, event.amount));
    on(
        TokenRoute.DELAYEDCANCELLED_EVENT,
        TokenRoute::getDelayedCancelledEventFromLog,
        event -> records.onEnded(event.id));
    on(
        TokenRoute.ALLCANCELLED_EVENT,
        TokenRoute::getAllCancelledEventFromLog,
        event -> {
          if (isRemote(event.chain)) {
            records.onAllCancelled();
          }
        });
    on(
        TokenRoute.TRANSFERREJECTED_EVENT,
        TokenRoute::getTransferRejectedEventFromLog,
        event -> {
          if (isRemote(event.source)) {
            records.onRejected(
                Hash32.of(event.transfer), event.index.longValue(), event.message.longValue());
          }
        });
  }

  private <T> void on(Event event, Function<Log, T> decoder, Consumer<T> reader) {
    readers.put(topicOf(event), log -> reader.accept(decoder.apply(log)));
  }

  private boolean isRemote(BigInteger chain) {
    return chain.equals(BigInteger.valueOf(remote.value()));
  }

  private Delay delay(BigInteger chain, BigInteger index, boolean isRefund) {
    return new Delay(isRemote(chain), index.longValue(), isRefund);
  }

  private void onPaid(Optional<Delay> cause, String recipient, BigInteger amount) {
    cause
        .filter(Delay::isAudited)
        .ifPresent(one -> records.onPaid(payment(one, recipient, amount, Optional.empty())));
  }

  private static Payment payment(
      Delay cause, String recipient, BigInteger amount, Optional<HeldPayout> held) {
    return new Payment(
        cause.index(), cause.isRefund(), BridgeAddress.fromHex(recipient), amount, held);
  }

  /** Scans the logs that have not been read yet. A failed request leaves the history consistent. */
  void extend(PinnedChain pinned) throws IOException {
    var blocks = pinned.chain().blocks();
    LogSearch ofRoute = blocks.logs(List.of(address), List.of(List.copyOf(readers.keySet())));
    // Only the entry has a transfer's refund address.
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
      entries.forEach(log -> onSent(SentSearch.read(pinned.file(), log)));
      for (Log log : events) {
        readers.getOrDefault(Hash32.fromHex(log.getTopics().getFirst()), _ -> {}).accept(log);
      }
      net = net.add(RouteIntake.of(events));
      nextBlock = last + 1;
    }
  }

  private static Hash32 word(BigInteger value) {
    return Hash32.of(Numeric.toBytesPadded(value, Hash32.HASH_BYTES));
  }

  private void onSent(SentSearch.Sent entry) {
    // A rejection is too short to be read as a transfer.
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
   * Reads the state at a pinned block, up to which the logs must have been scanned. All waiting
   * payouts count as omitted.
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
    Map<BigInteger, Delay> waiting = records.waiting();
    int excess = waiting.size() - waitingMax;
    for (Map.Entry<BigInteger, Delay> delay : waiting.entrySet()) {
      if (excess-- > 0) {
        omitted = delay.getValue().omitFrom(omitted);
        continue;
      }
      var stored = callView(route.wrapper().delayed(delay.getKey()));
      if (stored.component5().signum() == 0) {
        // It is void, which no event says after a rewind. The next audit reads an older one
        // instead.
        var _ = records.onEnded(delay.getKey());
        continue;
      }
      waitingTotal = waitingTotal.add(stored.component5());
      Optional<HeldPayout> held =
          delay.getValue().isAudited()
              ? route.held(remote, delay.getKey().longValue())
              : Optional.empty();
      if (held.isPresent()) {
        payments.add(payment(delay.getValue(), stored.component3(), stored.component5(), held));
      }
    }
    return accounts.with(payments, waitingTotal, omitted);
  }
}
