package dev.mallard.operations.evm.port;

import static dev.mallard.operations.evm.port.EvmDeployment.number;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.TransferDelay;
import dev.mallard.chain.evm.internal.contracts.InboxReader;
import dev.mallard.chain.model.StreamPosition;
import dev.mallard.contracts.Inbox;
import dev.mallard.operations.evm.claim.DeliverySearch;
import dev.mallard.operations.evm.claim.EvmDeliveryLog;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.PinnedChain;
import dev.mallard.operations.evm.client.SentSearch;
import dev.mallard.operations.evm.message.CancelledMessage;
import dev.mallard.operations.evm.message.MessageLogs;
import dev.mallard.operations.evm.message.MessageReceipts;
import dev.mallard.operations.evm.node.PolledChain;
import dev.mallard.operations.evm.price.GasHistory;
import dev.mallard.operations.evm.price.OutboxTerms;
import dev.mallard.operations.evm.price.RecentDeliveries;
import dev.mallard.operations.evm.recovery.Divergence;
import dev.mallard.operations.evm.recovery.ProvokedRefunds;
import dev.mallard.operations.evm.transfer.OverdueCheck;
import dev.mallard.operations.evm.transfer.TokenSender;
import dev.mallard.operations.evm.transfer.TransferPayout;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.History;
import dev.mallard.operations.family.Snapshot;
import dev.mallard.operations.family.model.claim.EntryLog;
import dev.mallard.operations.family.model.claim.LoggedEntry;
import dev.mallard.operations.family.model.guide.MessageDetails;
import dev.mallard.operations.family.model.message.Arrival;
import dev.mallard.operations.family.model.message.ChainLocation;
import dev.mallard.operations.family.model.message.ClaimState;
import dev.mallard.operations.family.model.message.Lookup;
import dev.mallard.operations.family.model.price.DeliveryCosts;
import dev.mallard.operations.family.model.price.DeliveryTotals;
import dev.mallard.operations.family.model.stream.DeliveryLog;
import dev.mallard.operations.family.model.stream.RawDelivery;
import dev.mallard.operations.family.model.transfer.PayoutStatus;
import dev.mallard.operations.family.model.transfer.SentTransfer;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/** Reads the logs and past blocks of an EVM chain. */
record EvmHistory(DeployedChain chain, PolledChain polled) implements History {
  @Override
  public Optional<Hash32> accumulatorAt(RsmId destination, long count) throws IOException {
    try {
      return new SentSearch(chain, number(destination)).at(count).map(SentSearch.Sent::acc);
    } catch (IOException pruned) {
      // Tell pruned logs from an unreachable chain: this call throws only for the latter.
      long _ = chain.chain().latestBlock();
      return Optional.empty();
    }
  }

  @Override
  public boolean isFinal(long block) throws IOException {
    return chain.finalizedHead().filter(head -> head.ref().number() >= block).isPresent();
  }

  @Override
  public boolean readSent(RsmId destination, long last, BiPredicate<OutboxEntry, Long> reader)
      throws IOException {
    return new SentSearch(chain, number(destination))
        .newestNear(last, sent -> reader.test(sent.entry(), sent.block()))
        .isPresent();
  }

  @Override
  public Set<Hash32> sentAmong(
      RsmId destination, long first, long last, long lastBlock, Set<Hash32> hashes)
      throws IOException {
    return new SentSearch(chain, number(destination)).among(first, last, lastBlock, hashes);
  }

  @Override
  public Optional<RawDelivery> delivery(RsmId source, StreamPosition end) throws IOException {
    var log =
        chain
            .events(chain.file().inbox(), Inbox.DELIVERED_EVENT, number(source))
            .newest(one -> InboxReader.DELIVERED.decode(one).acc().equals(end.acc()));
    if (log.isEmpty()) {
      return Optional.empty();
    }
    String hash = log.get().getTransactionHash();
    long block = log.get().getBlockNumber().longValueExact();
    return chain
        .chain()
        .transaction(hash)
        .map(transaction -> new RawDelivery(block, hash, transaction.call().data()));
  }

  @Override
  public long replacementsAtLastRewind(RsmId source) throws IOException {
    var rewind = chain.events(chain.file().inbox(), Inbox.UNWOUND_EVENT, number(source)).newest();
    if (rewind.isEmpty()) {
      return 0;
    }
    return chain
        .events(chain.file().inbox(), Inbox.TABLEREPLACED_EVENT, number(source))
        .upTo(rewind.get().getBlockNumber().longValueExact())
        .size();
  }

  @Override
  public int provokedRefunds(Deployment destination) throws IOException {
    if (!(destination instanceof EvmDeployment other) || hasAcceptedOnlyGenuineEntries(other)) {
      return 0;
    }
    ProvokedRefunds refunds = ProvokedRefunds.find(Divergence.read(chain, other.chain()));
    return refunds.inFlight().size() + refunds.waiting().size();
  }

  /**
   * Returns whether the destination's Inbox matches this chain's accumulator, and has never had its
   * validator set replaced. This cheap check avoids comparing both whole histories.
   */
  private boolean hasAcceptedOnlyGenuineEntries(Deployment destination) throws IOException {
    Snapshot inbox = destination.pin(chain.id(), Snapshot.Scope.STREAMS);
    StreamPosition accepted = inbox.streams().accepted();
    return inbox.trust().replacements() == 0
        && (accepted.count() == 0
            || accumulatorAt(destination.id(), accepted.count())
                .equals(Optional.of(accepted.acc())));
  }

  @Override
  public Lookup<ChainLocation> departure(MessageId id, Optional<Instant> near) throws IOException {
    return new MessageLogs(chain).departure(id);
  }

  @Override
  public Lookup<Arrival> arrival(MessageId id, Optional<Instant> near) throws IOException {
    return new MessageLogs(chain).arrival(id);
  }

  @Override
  public Optional<ClaimState> claim(MessageId id, int answeredBytesMax) throws IOException {
    return CancelledMessage.read(id, chain).state(answeredBytesMax);
  }

  @Override
  public Optional<GatewayResult> gatewayResult(
      MessageId id, BridgeAddress gateway, Hash32 deliveredIn) throws IOException {
    return MessageReceipts.gatewayResult(chain, id, gateway, deliveredIn);
  }

  @Override
  public DeliveryCosts deliveryCosts(RsmId source, int deliveriesMax, long blocks)
      throws IOException {
    PinnedChain pinned = PinnedChain.newest(chain.file(), chain.chain(), chain.version());
    RecentDeliveries recent = new RecentDeliveries(source, deliveriesMax, blocks);
    recent.update(pinned);
    return new DeliveryCosts(
        recent.withMessages(),
        recent.withoutMessages(),
        GasHistory.present(chain),
        OutboxTerms.share(pinned.version()));
  }

  @Override
  public Lookup<List<SentTransfer>> transfers(String reference) throws IOException {
    return new TokenSender(chain).find(reference.toLowerCase(Locale.ROOT));
  }

  @Override
  public List<SentTransfer> gasPurchases(String transaction) throws IOException {
    return chain.file().applications().gasPools().isEmpty()
        ? List.of()
        : new TokenSender(chain).findPurchases(transaction.toLowerCase(Locale.ROOT));
  }

  @Override
  public PayoutStatus payout(MessageId id, ChainLocation executed) throws IOException {
    return TransferPayout.read(chain, id, executed.transaction());
  }

  @Override
  public Optional<TransferDelay> payoutRecord(MessageId id, Hash32 executedIn) throws IOException {
    return TransferPayout.record(chain, id, executedIn.toHex());
  }

  @Override
  public Optional<Duration> overdue(MessageId id) throws IOException {
    return OverdueCheck.age(chain, id);
  }

  @Override
  public Optional<MessageDetails> sendingDetails(MessageId id, Hash32 sentIn) throws IOException {
    return MessageReceipts.sending(chain, id, sentIn);
  }

  @Override
  public MessageDetails deliveryDetails(
      MessageId id, MessageDetails sent, Optional<Hash32> deliveredIn) throws IOException {
    return MessageReceipts.delivery(chain, id, sent, deliveredIn);
  }

  @Override
  public EntryLog entries(StreamId stream) {
    return stream.source().equals(chain.id())
        ? new SentLogs(new SentSearch(chain, number(stream.destination())))
        : (last, match) -> new DeliverySearch(chain, stream.source(), last, match).run();
  }

  private record SentLogs(SentSearch search) implements EntryLog {
    @Override
    public Optional<LoggedEntry> newest(long last, Predicate<LoggedEntry> match)
        throws IOException {
      return search
          .newest(sent -> sent.entry().index() <= last && match.test(sent.logged()))
          .map(SentSearch.Sent::logged);
    }

    @Override
    public LoggedEntry at(long index) throws IOException {
      return search.require(index).logged();
    }

    @Override
    public Optional<LoggedEntry> find(long index) throws IOException {
      return index > search.count() ? Optional.empty() : Optional.of(at(index));
    }
  }

  @Override
  public Optional<DeliveryLog> deliveries(RsmId source) {
    return Optional.of(new EvmDeliveryLog(chain, source));
  }

  @Override
  public DeliveryTotals recentDeliveries(RsmId source) throws IOException {
    return polled.recentDeliveries(source);
  }
}
