package dev.mallard.chain.evm;

import static dev.mallard.chain.evm.internal.abi.BridgeAbi.id;

import dev.mallard.chain.Accumulator;
import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.ChainHealth;
import dev.mallard.chain.ChainHistory;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.Continuity;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.EndpointStatus;
import dev.mallard.chain.FinalityProof;
import dev.mallard.chain.Funds;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.InboxRecovery;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.LieReport;
import dev.mallard.chain.Mistake;
import dev.mallard.chain.NamedOutboxes;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.OutboxRead;
import dev.mallard.chain.RoutineWork;
import dev.mallard.chain.SendingProblem;
import dev.mallard.chain.SignedStatement;
import dev.mallard.chain.UnfinalEntries;
import dev.mallard.chain.ValidatorDuties;
import dev.mallard.chain.ValidatorList;
import dev.mallard.chain.evm.internal.contracts.InboxReader;
import dev.mallard.chain.evm.internal.contracts.OutboxReader;
import dev.mallard.chain.evm.internal.contracts.View;
import dev.mallard.chain.evm.internal.read.BundleLimitsQuery;
import dev.mallard.chain.evm.internal.read.ChainClock;
import dev.mallard.chain.evm.internal.read.ConnectionReader;
import dev.mallard.chain.evm.internal.read.ContractsCheck;
import dev.mallard.chain.evm.internal.read.EndpointCheck;
import dev.mallard.chain.evm.internal.read.HeadFailover;
import dev.mallard.chain.evm.internal.read.HeadReader;
import dev.mallard.chain.evm.internal.read.HeadStateCache;
import dev.mallard.chain.evm.internal.read.InboxStateVerifier;
import dev.mallard.chain.evm.internal.read.InboxStreams;
import dev.mallard.chain.evm.internal.read.IndexedPayouts;
import dev.mallard.chain.evm.internal.read.LogPrefetcher;
import dev.mallard.chain.evm.internal.read.OutboxStart;
import dev.mallard.chain.evm.internal.read.OutboxStateVerifier;
import dev.mallard.chain.evm.internal.read.OutboxStreams;
import dev.mallard.chain.evm.internal.read.PastLogs;
import dev.mallard.chain.evm.internal.read.RecentBlocks;
import dev.mallard.chain.evm.internal.read.UnfinalReader;
import dev.mallard.chain.evm.internal.registry.AccumulatorHistory;
import dev.mallard.chain.evm.internal.registry.RegistryCalls;
import dev.mallard.chain.evm.internal.registry.RegistryDuties;
import dev.mallard.chain.evm.internal.registry.RegistryReport;
import dev.mallard.chain.evm.internal.routine.EvmRoutine;
import dev.mallard.chain.evm.internal.rpc.AbiReader;
import dev.mallard.chain.evm.internal.rpc.EndpointState;
import dev.mallard.chain.evm.internal.rpc.HttpEnvironment;
import dev.mallard.chain.evm.internal.rpc.RpcEndpoint;
import dev.mallard.chain.evm.internal.rpc.RpcPool;
import dev.mallard.chain.evm.internal.tx.EvmSubmitter;
import dev.mallard.chain.evm.internal.tx.NonceQueue;
import dev.mallard.chain.evm.internal.tx.RoutineSender;
import dev.mallard.chain.evm.internal.tx.SenderAccount;
import dev.mallard.chain.model.StreamPosition;
import dev.mallard.stake.BelievedTable;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import java.math.BigInteger;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The {@link ChainConnector} for an EVM chain, over JSON-RPC. It does no polling of its own, but
 * any read may start background health checks of the RPC endpoints. Creating it succeeds even if
 * the chain is unreachable.
 */
public final class EvmConnector implements ChainConnector {

  private final EvmOptions options;
  private final ChainProfile profile;
  private final RpcEnvironment environment;
  private final RpcPool pool;
  private final HeadStateCache stateCache;
  private final RecentBlocks recent;
  private final LogPrefetcher prefetcher;
  private final HeadReader heads;

  private final OutboxStreams outboxStreams;
  private final InboxStreams inboxStreams;
  private final ConnectionReader connections;
  private final List<UnfinalReader> unfinalReaders;
  private final BridgeAddress payer;
  private final NonceQueue nonceQueue;
  private final EvmRoutine routine;
  private final List<Runnable> headListeners = new CopyOnWriteArrayList<>();

  /**
   * Creates a connector with an empty {@link ChainProfile}. The constructor sends no HTTP request,
   * but starts connecting to the WebSocket URL if the options have one.
   *
   * @param finality the proof that a block needs to count as final
   * @param accumulator the hash chain that this chain's Outbox computes
   * @param signer the key of the account that pays for deliveries
   */
  public EvmConnector(
      EvmOptions options,
      FinalityProof finality,
      Accumulator accumulator,
      TransactionSigner signer,
      InstantSource clock) {
    this(options, ChainProfile.NONE, finality, accumulator, signer, clock);
  }

  /**
   * Creates a connector with the given chain settings and an RPC quorum of one, so no second
   * endpoint has to confirm a response.
   *
   * @param profile the chain's settings; its fee and gas bounds take effect only if the caller has
   *     put {@link ChainProfile#fees} into the options
   */
  public EvmConnector(
      EvmOptions options,
      ChainProfile profile,
      FinalityProof finality,
      Accumulator accumulator,
      TransactionSigner signer,
      InstantSource clock) {
    this(
        options,
        profile,
        finality,
        accumulator,
        signer,
        1,
        new HttpEnvironment(options.limits(), clock));
  }

  /**
   * Creates a connector that uses the network, clocks and threads of the given environment. Closing
   * the connector closes the environment.
   *
   * @param quorum how many endpoints must agree on chain data before the node signs an attestation
   *     or deletes stored bundles because of it ([OUT-5])
   */
  public EvmConnector(
      EvmOptions options,
      ChainProfile profile,
      FinalityProof finality,
      Accumulator accumulator,
      TransactionSigner signer,
      int quorum,
      RpcEnvironment environment) {
    this.options = options;
    this.profile = profile;
    this.environment = environment;
    RsmId chain = options.chain();
    RpcLimits limits = options.limits();
    InstantSource clock = environment.steadyClock();
    List<RpcEndpoint> endpoints = newEndpoints();
    this.pool =
        new RpcPool(
            chain, endpoints, limits, clock, quorum, environment.timer(), environment::execute);
    this.stateCache = new HeadStateCache(options.outbox(), options.inbox(), clock);
    this.recent = new RecentBlocks(pool, clock);
    HeadFailover failover = new HeadFailover(options.headAgeMax(), environment.wallClock(), clock);
    this.heads = new HeadReader(pool, stateCache, finality, failover, profile);
    OutboxStateVerifier outboxVerifier = new OutboxStateVerifier(options.outbox());
    this.outboxStreams =
        new OutboxStreams(pool, options.outbox(), accumulator, stateCache, recent, outboxVerifier);
    InboxStateVerifier inboxVerifier =
        new InboxStateVerifier(options.inbox(), options.deploymentBlock());
    this.inboxStreams =
        new InboxStreams(
            pool,
            options.inbox(),
            new IndexedPayouts(options.tokenBridge(), options.routes()),
            stateCache,
            recent,
            inboxVerifier);
    this.prefetcher =
        new LogPrefetcher(
            options, profile, environment, endpoints, stateCache, recent, inboxStreams);
    EndpointCheck.Part inboxCheck =
        (endpoint, latest) -> inboxStreams.check(endpoint, chain, latest);
    EndpointCheck checks = new EndpointCheck(pool, heads, List.of(outboxVerifier, inboxCheck));
    pool.beforeEachRead(checks::startDue);
    this.connections = new ConnectionReader(pool, options.outbox(), options.inbox(), inboxVerifier);
    this.unfinalReaders =
        options.rpcUrls().stream()
            .map(url -> new UnfinalReader(chain, options.outbox(), url, environment))
            .toList();
    this.payer = signer.address();
    this.nonceQueue =
        new NonceQueue(
            pool, new SenderAccount(chain.value(), signer), options.fees(), profile, clock);
    this.routine =
        new EvmRoutine(
            pool,
            options.outbox(),
            options.tokenBridge(),
            options.routes(),
            new RoutineSender(pool, payer, nonceQueue));
    options.webSocketUrl().ifPresent(url -> environment.watchHeads(url, this::onNewHead));
  }

  @Override
  public RsmId rsm() {
    return options.chain();
  }

  @Override
  public ChainHeads heads() throws ChainUnavailableException {

    return onHeads(heads.read());
  }

  @Override
  public ChainHeads headsWhileIdle(ChainHeads known) throws ChainUnavailableException {
    ChainHeads read = heads.readWhileIdle(known);
    return read.equals(known) ? read : onHeads(read);
  }

  private ChainHeads onHeads(ChainHeads read) {
    if (heads.anchor().isAttached()) {
      prefetcher.onHeads(read);
    } else {
      recent.clear();
    }
    return read;
  }

  @Override
  public void expectFinalized(BlockRef stored) {
    heads.anchor().onStored(stored);
  }

  @Override
  public Continuity continuity() {
    return heads.anchor().continuity();
  }

  @Override
  public void dropCaches() {
    stateCache.clear();
    recent.clear();
    outboxStreams.forgetCursors();
    heads.forget();
    pool.endpoints().forEach(EndpointState::checkSoon);
  }

  @Override
  public OutboxCursor start(StreamId stream) throws ChainUnavailableException {
    requireSource(stream);
    return new OutboxStart(pool, options.outbox(), options.deploymentBlock()).find(stream, heads);
  }

  @Override
  public OutboxCursor resume(
      StreamId stream, BlockRef block, long count, Hash32 acc, BlockHead finalized)
      throws ChainUnavailableException {
    requireSource(stream);
    return outboxStreams.resume(stream, block, count, acc, finalized);
  }

  @Override
  public OutboxRead readOutbox(
      StreamId stream, OutboxCursor cursor, BlockHead finalized, int blocksMax)
      throws ChainUnavailableException {
    requireSource(stream);
    Optional<OutboxRead.FinalityBroken> fork = heads.anchor().fork();
    if (fork.isPresent()) {
      outboxStreams.forgetCursors();
      return fork.get();
    }
    OutboxRead read = outboxStreams.read(stream, cursor, finalized, blocksMax);
    // Record that a reorg has replaced the last block read from this stream only if entries have
    // been read. Before that, a single faulty endpoint may have made the block up, and this node
    // has signed nothing that depends on it.
    if (read instanceof OutboxRead.FinalityBroken replaced && cursor.count() > 0) {
      heads.anchor().onCursorReplaced(replaced);
    }
    return read;
  }

  @Override
  public InboxState confirmInbox(StreamId incoming, InboxState finalized)
      throws ChainUnavailableException {
    requireDestination(incoming);
    if (!heads.anchor().isAttached()) {
      throw new ChainUnavailableException(
          "chain "
              + rsm()
              + ": no RPC has the finalized block "
              + heads.anchor().block().orElseThrow().ref()
              + ", which this node has read");
    }
    InboxState confirmed = inboxStreams.confirm(incoming, finalized);
    heads.anchor().onServed(confirmed.at());
    return confirmed;
  }

  @Override
  public OptionalLong sentCount(StreamId outgoing, BlockRef at) {
    requireSource(outgoing);
    return outboxStreams.cached(outgoing, at).stream().mapToLong(StreamPosition::count).findFirst();
  }

  @Override
  public Optional<ValidatorList> validators() {
    return Optional.of(new RegistryReader(pool, rsm(), options.registry()));
  }

  @Override
  public InboxState inbox(StreamId stream, BlockRef at) throws ChainUnavailableException {
    requireDestination(stream);
    InboxState state = inboxStreams.state(stream, at);
    // Fetch the stream's logs ahead of their use. Without a new-head notification, this is the
    // first moment at which the latest block's state is known.
    prefetcher.prefetch(stream.source());
    return state;
  }

  @Override
  public List<InboxEvent> inboxEvents(StreamId incoming, long fromBlock, long toBlock)
      throws ChainUnavailableException {
    requireDestination(incoming);
    List<InboxEvent> events = inboxStreams.events(incoming, fromBlock, toBlock);
    events.forEach(routine::onEvent);
    return events;
  }

  @Override
  public Optional<ChainHistory> history() {
    RpcPool own = new RpcPool(rsm(), newEndpoints(), options.limits(), environment.steadyClock());
    return Optional.of(
        new PastLogs(pool, own, inboxStreams, options.outbox(), options.deploymentBlock()));
  }

  @Override
  public List<UnfinalEntries> unfinal(long fromBlock, BlockHead latest)
      throws ChainUnavailableException {
    if (fromBlock == latest.ref().number() && stateCache.showsNoEntriesIn(latest)) {
      return List.of();
    }
    Optional<List<UnfinalEntries>> cached =
        recent.unfinal(rsm(), stateCache.watched(), fromBlock, latest);
    return cached.isPresent()
        ? cached.get()
        : unfinalReaders.get(pool.indexInUse()).read(fromBlock, latest);
  }

  @Override
  public StakeTable remoteStakeTable(RsmId source, Epoch epoch) throws ChainUnavailableException {
    return inboxStreams.stakeTable(source, epoch);
  }

  @Override
  public Optional<Instant> believesUntil(RsmId source, BlockRef at)
      throws ChainUnavailableException {
    View<BigInteger> end = new InboxReader(options.inbox()).tableEnd(id(source));
    return pool.confirmedConstant(
        "the end of the Inbox's trusting period for the validators of chain " + source,
        endpoint -> Optional.of(Instant.ofEpochSecond(AbiReader.toLong(end.from(endpoint, at)))));
  }

  @Override
  public BelievedTable believed(RsmId source, InboxState inbox) throws ChainUnavailableException {
    // The node stores the resulting epoch and the number of its first bundle. The given Inbox state
    // may rest on a single RPC response, so it is read again with confirmation.
    return ChainConnector.super.believed(
        source, inboxStreams.confirmedState(new StreamId(source, rsm()), inbox.at()));
  }

  @Override
  public Epoch firstEpoch(StreamId outgoing) throws ChainUnavailableException {
    requireSource(outgoing);
    View<BigInteger> first =
        new OutboxReader(options.outbox()).firstEpoch(id(outgoing.destination()));
    BlockRef finalized = heads().finalized().ref();
    return pool.confirmedConstant(
        "the first epoch of stream " + outgoing,
        endpoint -> new Epoch(Math.max(1, AbiReader.toLong(first.from(endpoint, finalized)))));
  }

  @Override
  public BundleLimits bundleLimits(StreamId outgoing) throws ChainUnavailableException {
    requireSource(outgoing);
    return BundleLimitsQuery.read(pool, options.outbox(), outgoing, heads().finalized().ref());
  }

  @Override
  public Optional<NamedOutboxes> namedOutboxes(StreamId outgoing) throws ChainUnavailableException {
    requireSource(outgoing);
    return connections.namedOutboxes(outgoing, heads().finalized().ref());
  }

  @Override
  public InboxRecovery recovery(StreamId incoming, BlockRef at) throws ChainUnavailableException {
    requireDestination(incoming);
    return connections.recovery(incoming, at);
  }

  @Override
  public Optional<RoutineWork> routine() {
    return Optional.of(routine);
  }

  @Override
  public ValidatorDuties duties() {
    return new RegistryDuties(pool, registryCalls(), chainClock());
  }

  private ChainClock chainClock() {
    return new ChainClock(environment.wallClock(), this::hasEmptyBlocks);
  }

  private RegistryCalls registryCalls() {
    return new RegistryCalls(pool, options.registry(), payer, nonceQueue);
  }

  @Override
  public LieReport report(BridgeAddress signer, List<SignedStatement> signed) {
    StreamId stream = signed.getFirst().stream();
    requireSource(stream);
    return new RegistryReport(
        heads,
        new AccumulatorHistory(pool, options.outbox(), stream),
        registryCalls(),
        environment.steadyClock(),
        chainClock(),
        signer,
        signed);
  }

  @Override
  public List<Mistake> mistakes(StreamId outgoing) throws ChainUnavailableException {
    requireSource(outgoing);
    return new ContractsCheck(pool, options).findErrors(outgoing);
  }

  @Override
  public Optional<Funds> funds(BridgeAddress payer, int chains) throws ChainUnavailableException {
    return Optional.of(nonceQueue.funds(payer, chains));
  }

  @Override
  public boolean hasEmptyBlocks() {
    return heads.hasEmptyBlocks();
  }

  @Override
  public Optional<SendingProblem> sendingProblem() {
    return nonceQueue.health().problem();
  }

  @Override
  public boolean isAllReported(StreamId outgoing) throws ChainUnavailableException {
    requireSource(outgoing);
    return outboxStreams.isAllReported(outgoing);
  }

  @Override
  public DeliverySubmitter submitter(StreamId incoming) {
    requireDestination(incoming);
    nonceQueue.connect(incoming);
    return new EvmSubmitter(
        pool,
        options.inbox(),
        payer,
        nonceQueue,
        profile.transactionBytesMax(),
        this::hasEmptyBlocks,
        transaction -> recent.hasEventsOf(incoming.source(), transaction));
  }

  @Override
  public void onHeadHint(Runnable hint) {
    headListeners.add(hint);
  }

  @Override
  public ChainHealth health() {
    return pool.health();
  }

  @Override
  public void close() {
    environment.close();
  }

  @Override
  public int endpointQuorum() {
    return pool.quorum();
  }

  @Override
  public List<EndpointStatus> endpoints() {
    return pool.statuses();
  }

  private List<RpcEndpoint> newEndpoints() {
    return options.rpcUrls().stream()
        .map(url -> RpcEndpoint.ofNode(url, rsm(), environment, options.limits(), profile))
        .toList();
  }

  private void onNewHead(Optional<Hash32> block) {
    block.ifPresent(stateCache::onNewHead);
    headListeners.forEach(Runnable::run);
  }

  private void requireSource(StreamId stream) {
    if (!stream.source().equals(rsm())) {
      throw new IllegalArgumentException("stream " + stream + " does not start at " + rsm());
    }
  }

  private void requireDestination(StreamId stream) {
    if (!stream.destination().equals(rsm())) {
      throw new IllegalArgumentException("stream " + stream + " does not end at " + rsm());
    }
  }
}
