package dev.mallard.operations.evm.audit;

import static dev.mallard.chain.evm.ContractsFeature.RECORDED_TRANSFERS;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.evm.ContractsFeature;
import dev.mallard.chain.evm.EvmTransaction;
import dev.mallard.chain.evm.internal.contracts.Erc20Reader;
import dev.mallard.chain.evm.internal.contracts.InboxReader;
import dev.mallard.contracts.Inbox;
import dev.mallard.operations.evm.client.ChainTime;
import dev.mallard.operations.evm.client.PinnedChain;
import dev.mallard.operations.evm.client.SentSearch;
import dev.mallard.operations.evm.recovery.DeliveryCalldata;
import dev.mallard.operations.evm.route.RouteContract;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.Snapshot;
import dev.mallard.operations.family.model.audit.AuditReport;
import dev.mallard.operations.family.model.audit.CodeCheck;
import dev.mallard.operations.family.model.audit.RouteAccounts;
import dev.mallard.operations.family.model.audit.RouteBounds;
import dev.mallard.operations.family.model.audit.StreamFault;
import dev.mallard.operations.family.model.audit.TokenAccounts;
import dev.mallard.operations.family.model.audit.TokenAccounts.Escrow;
import dev.mallard.operations.family.model.audit.TokenAccounts.Supply;
import dev.mallard.operations.family.model.message.Lookup;
import dev.mallard.operations.family.model.stream.BundleEnd;
import dev.mallard.operations.family.model.stream.StreamEnds;
import dev.mallard.operations.family.model.stream.StreamEnds.Certified;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.operations.family.model.trust.InboxTrust;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.web3j.protocol.core.methods.response.Log;
import org.web3j.utils.Numeric;

/** An EVM chain at a pinned block. Its RPC must keep all logs. */
public final class EvmSnapshot implements Snapshot {
  private final PinnedChain pinned;
  private final Series series;
  private final BigInteger remote;
  private final Deployment deployment;
  private final StreamEnds streams;
  private @Nullable List<BigInteger> destinations;

  /** The state that a snapshot shares with the later snapshots that {@link #advance} creates. */
  private record Series(
      RsmId remote,
      Function<PinnedChain, Deployment> ports,
      BridgeHistory history,
      ContractInventory contracts,
      Map<BridgeAddress, RouteHistory> routes,
      List<PinnedChain> blocks) {}

  private EvmSnapshot(PinnedChain pinned, Series series) throws IOException {
    RsmId other = series.remote();
    this.pinned = pinned;
    this.series = series;
    this.remote = BigInteger.valueOf(other.value());
    this.deployment = series.ports().apply(pinned);
    // No entry is pending, because the Inbox executes an entry when it accepts it.
    this.streams =
        new StreamEnds(
            new StreamId(pinned.id(), other),
            deployment.outbox().stream(other),
            deployment.inbox().stream(other).accepted(),
            List.of(),
            /* isCatchingUp= */ false);
    series.blocks().add(pinned);
  }

  /**
   * Creates a snapshot of a pinned block.
   *
   * @param ports creates the {@link Deployment} through which the contracts are read at a pinned
   *     block
   */
  public static Snapshot pin(
      PinnedChain block, RsmId remote, Scope scope, Function<PinnedChain, Deployment> ports)
      throws IOException {
    BridgeHistory history = new BridgeHistory(block.file(), remote);
    Snapshot snapshot =
        new EvmSnapshot(
            block,
            new Series(
                remote,
                ports,
                history,
                new ContractInventory(),
                new LinkedHashMap<>(),
                new ArrayList<>()));
    if (scope == Scope.TOKENS) {
      history.extend(block);
    }
    return snapshot;
  }

  @Override
  public Deployment deployment() {
    return deployment;
  }

  @Override
  public StreamEnds streams() {
    return streams;
  }

  @Override
  public long block() {
    return pinned.block();
  }

  @Override
  public Instant time() {
    return pinned.time();
  }

  @Override
  public BundleEnd readAccepted() throws IOException {
    var stream = pinned.read(pinned.inboxReader().stream(remote));
    return new BundleEnd(stream.accepted(), stream.sequence());
  }

  @Override
  public InboxTrust trust() throws IOException {
    Instant end = ChainTime.instant(pinned.read(pinned.inboxReader().tableEnd(remote)));
    if (!pinned.version().has(ContractsFeature.REWIND)) {
      return new InboxTrust(end, 0, /* isRewinding= */ false);
    }
    var recovery = pinned.read(pinned.inboxReader().recoveryOf(remote));
    return new InboxTrust(end, recovery.replacements(), recovery.isUnwinding());
  }

  @Override
  public Snapshot advance() throws IOException {
    PinnedChain newest = pinned.advance();
    series.history().extend(newest);
    return new EvmSnapshot(newest, series);
  }

  @Override
  public boolean isCanonical() throws IOException {
    for (PinnedChain read : series.blocks()) {
      // A block that was read earlier can be higher than the snapshot's only if a reorg has
      // shortened the chain.
      if (read.block() > pinned.block() || !read.isCanonical()) {
        return false;
      }
    }
    // The earlier blocks are ancestors of this one, so later checks need not read them.
    series.blocks().retainAll(List.of(pinned));
    return true;
  }

  @Override
  public AuditReport.Chain summary() throws IOException {
    List<CodeCheck> code =
        series.contracts().read(pinned, series.history().wrappedContracts(pinned)).stream()
            .map(ContractInventory.Item::check)
            .toList();
    return EvmSummary.read(pinned, series.remote(), code);
  }

  /**
   * Passes the sent entries to the reader, newest first. It throws if a log is missing, instead of
   * reporting a gap, because such an RPC may also lack the logs that list the tokens.
   */
  @Override
  public Optional<String> readSent(Predicate<OutboxEntry> reader) throws IOException {
    AtomicLong missing = new AtomicLong(streams.sent().count());
    Optional<SentSearch.Sent> last =
        new SentSearch(pinned, remote)
            .newestNear(
                missing.get(),
                logged -> {
                  long index = logged.entry().index();
                  return missing.compareAndSet(index, index - 1) && reader.test(logged.entry());
                });
    if (last.isEmpty()) {
      throw CertifiedBlock.missing(
          pinned, "entry " + missing + ": use one that keeps all logs, and check deployment-block");
    }
    return Optional.empty();
  }

  @Override
  public Lookup<StreamFault> findReorg(Snapshot destination) throws IOException {
    long count = destination.streams().accepted().count();
    Lookup<Certified> last = destination.lastCertificate();
    if (last instanceof Lookup.Unavailable<Certified>(String why, _)) {
      return new Lookup.Unavailable<>(why);
    }
    Optional<StreamFault> fault =
        last instanceof Lookup.Found<Certified>(Certified certified)
            ? new CertifiedBlock(pinned, remote)
                .fault(count, certified, destination.deployment().label())
            : Optional.empty();
    return fault.isPresent() ? new Lookup.Found<>(fault.get()) : new Lookup.NotYet<>();
  }

  @Override
  public Lookup<Certified> lastCertificate() throws IOException {
    if (streams.accepted().count() == 0) {
      return new Lookup.NotYet<>();
    }
    Log delivery = lastDelivery();
    // The accumulators differ if the Inbox was rewound to before its last delivery ([EPOCH-9]).
    return InboxReader.DELIVERED.decode(delivery).acc().equals(streams.accepted().acc())
        ? new Lookup.Found<>(certificateOf(delivery))
        : new Lookup.NotYet<>();
  }

  private Log lastDelivery() throws IOException {
    return pinned
        .events(pinned.file().inbox(), Inbox.DELIVERED_EVENT, remote)
        .newest(log -> log.getBlockNumber().longValueExact() <= pinned.block())
        .orElseThrow(() -> CertifiedBlock.missing(pinned, "the log of the last delivery"));
  }

  /**
   * Reads a delivery's certificate from its transaction's call data, because the Inbox neither
   * stores nor logs the header hash.
   */
  private Certified certificateOf(Log delivery) throws IOException {
    String hash = delivery.getTransactionHash();
    String input =
        pinned
            .chain()
            .transaction(hash)
            .map(EvmTransaction::call)
            .filter(sent -> pinned.file().inbox().toHex().equals(sent.to()))
            .orElseThrow(() ->
                CertifiedBlock.missing(pinned, "a direct call of the Inbox for delivery " + hash))
            .data();
    DeliveryCalldata call = new DeliveryCalldata(Numeric.hexStringToByteArray(input));
    return new Certified(
        call.epoch().longValue(),
        InboxReader.DELIVERED.decode(delivery).sequence(),
        Hash32.of(call.header()));
  }

  @Override
  public TokenAccounts accounts() throws IOException {
    return series.history().accounts(pinned);
  }

  @Override
  public Escrow escrow(BridgeAddress token) throws IOException {
    BigInteger forOthers = BigInteger.ZERO;
    for (BigInteger chain : thirdChains()) {
      forOthers = forOthers.add(pinned.read(pinned.bridgeReader().escrowed(token, chain)));
    }
    Lookup<BigInteger> balance = pinned.reportedBalance(token, pinned.file().bridge());
    return new Escrow(
        Optional.empty(),
        pinned.read(pinned.bridgeReader().escrowed(token, remote)),
        forOthers,
        balance.found().orElse(BigInteger.ZERO),
        balance.obstacle(),
        pinned.limit(token, remote),
        Optional.empty(),
        List.of());
  }

  @Override
  public Optional<Supply> supply(BridgeAddress origin) throws IOException {
    Optional<BridgeAddress> address = pinned.wrapped(remote, origin);
    if (address.isEmpty()) {
      return Optional.empty();
    }
    Erc20Reader wrapped = new Erc20Reader(address.get());
    return Optional.of(
        new Supply(
            address.get(),
            Optional.empty(),
            TokenMetadata.sanitize(pinned.read(wrapped.requiredSymbol())),
            pinned.decimals(address.get()),
            pinned.read(wrapped.totalSupply()),
            pinned.limit(address.get(), remote),
            List.of()));
  }

  @Override
  public boolean isRefundable(Hash32 refund) throws IOException {
    return (!pinned.version().has(RECORDED_TRANSFERS)
            || pinned.read(pinned.bridgeReader().isSent(remote, refund)))
        && !pinned.read(pinned.bridgeReader().isRefunded(remote, refund));
  }

  @Override
  public boolean isKept(OutboxEntry answer) throws IOException {
    return pinned.keptUntil(series.remote(), answer).signum() != 0;
  }

  @Override
  public boolean isVoid(Hash32 entry) throws IOException {
    return pinned.read(pinned.inboxReader().isVoid(remote, entry));
  }

  @Override
  public void scanRoute(BridgeAddress address, RouteBounds bounds) throws IOException {
    if (!series.routes().containsKey(address)) {
      new RouteContract(pinned, address)
          .custody()
          .map(
              custody -> new RouteHistory(pinned.file(), address, custody, series.remote(), bounds))
          .ifPresent(history -> series.routes().put(address, history));
    }
    RouteHistory history = series.routes().get(address);
    if (history != null) {
      history.extend(pinned);
    }
  }

  @Override
  public Optional<RouteAccounts> route(BridgeAddress address, RouteBounds bounds)
      throws IOException {
    scanRoute(address, bounds);
    RouteHistory history = series.routes().get(address);
    return history == null ? Optional.empty() : Optional.of(history.accounts(pinned));
  }

  @Override
  public RouteAccounts withWaitingPayouts(RouteAccounts route) throws IOException {
    return Objects.requireNonNull(series.routes().get(route.address()))
        .withWaitingPayouts(pinned, route);
  }

  private List<BigInteger> thirdChains() throws IOException {
    if (destinations == null) {
      destinations = pinned.connectedChains(pinned.outboxReader());
    }
    return destinations.stream().filter(chain -> !chain.equals(remote)).toList();
  }
}
