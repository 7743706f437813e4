package dev.mallard.chain.evm;

import static dev.mallard.chain.evm.BridgeAbi.INBOX;
import static dev.mallard.chain.evm.BridgeAbi.OUTBOX;
import static dev.mallard.chain.evm.BridgeAbi.id;

import dev.mallard.chain.Accumulator;
import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.ChainHealth;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.DeliverySubmitter;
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
import dev.mallard.chain.SendingProblem;
import dev.mallard.chain.SignedStatement;
import dev.mallard.chain.UnfinalEntries;
import dev.mallard.chain.ValidatorDuties;
import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import java.net.http.HttpClient;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * An EVM chain as its bridge nodes see it. Asks nothing by itself: it works when called, but for
 * the WebSocket of the head hints. Opening it never fails because a chain is unreachable.
 */
public final class EvmConnector implements ChainConnector {
  /** Callers wait for their answers, which keeps the number of tasks far below this ([G-4]). */
  private static final int THREADS_MAX = 64;

  private static final long THREAD_IDLE_SECONDS = 60;

  private final EvmOptions options;
  private final long transactionBytesMax;
  private final InstantSource clock;

  /** Platform threads: the tasks are short, many, and mostly one after the other. */
  private final ExecutorService executor =
      new ThreadPoolExecutor(
          0,
          THREADS_MAX,
          THREAD_IDLE_SECONDS,
          TimeUnit.SECONDS,
          new SynchronousQueue<>(),
          Thread.ofPlatform().name("rpc-", 0).daemon().factory(),
          new ThreadPoolExecutor.CallerRunsPolicy());

  private final HttpClient http;
  private final RpcPool pool;
  private final HeadStates states;
  private final HeadReader heads;
  private final OutboxReader outboxReader;
  private final InboxReader inboxReader;
  private final ConnectionReader connections;
  private final UnfinalReader unfinalReader;
  private final BridgeAddress payer;
  private final FlightQueue flights;
  private final List<Runnable> hints = new CopyOnWriteArrayList<>();
  private final Optional<HeadHints> headHints;

  /**
   * A connector that has not asked anything yet.
   *
   * @param finality what it takes for a block to be final
   * @param accumulator the one that this chain's Outbox computes
   * @param signer pays for deliveries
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
   * As above, with overrides.
   *
   * @param profile its fee and gas bounds apply through {@link ChainProfile#fees} in the options
   */
  public EvmConnector(
      EvmOptions options,
      ChainProfile profile,
      FinalityProof finality,
      Accumulator accumulator,
      TransactionSigner signer,
      InstantSource clock) {
    this.options = options;
    this.transactionBytesMax = profile.transactionBytesMax();
    this.clock = clock;
    this.http = HttpEndpoint.client(options.limits().connectTimeout()).executor(executor).build();
    List<RpcEndpoint> endpoints =
        options.rpcUrls().stream()
            .map(url -> new RpcEndpoint(url, http, options.limits(), profile))
            .toList();
    this.pool = new RpcPool(options.chain(), endpoints, options.limits(), clock);
    this.states = new HeadStates(options.outbox(), options.inbox());
    this.heads = new HeadReader(pool, states, finality, options.headAgeMax(), profile, clock);
    this.outboxReader = new OutboxReader(pool, options.outbox(), accumulator, states);
    this.inboxReader = new InboxReader(pool, options.inbox(), options.tokenBridge(), states);
    this.connections = new ConnectionReader(pool, options.outbox(), options.inbox());
    this.unfinalReader =
        new UnfinalReader(options.chain(), options.outbox(), options.rpcUrls().getFirst(), http);
    this.payer = signer.address();
    this.flights =
        new FlightQueue(
            pool,
            new SenderAccount(options.chain().value(), signer),
            options.fees(),
            profile,
            clock);
    this.headHints =
        options.webSocketUrl().map(url -> new HeadHints(url, http, options.limits(), this::onHint));
    headHints.ifPresent(HeadHints::start);
  }

  @Override
  public RsmId rsm() {
    return options.chain();
  }

  @Override
  public ChainHeads heads() throws ChainUnavailableException {
    return heads.read();
  }

  @Override
  public OutboxCursor start(StreamId stream) throws ChainUnavailableException {
    requireSource(stream);
    return new OutboxStart(pool, options.outbox(), options.deploymentBlock()).find(stream);
  }

  @Override
  public OutboxCursor resume(
      StreamId stream, BlockRef block, long count, Hash32 acc, BlockHead finalized)
      throws ChainUnavailableException {
    requireSource(stream);
    return outboxReader.resume(stream, block, count, acc, finalized);
  }

  @Override
  public OutboxRead readOutbox(
      StreamId stream, OutboxCursor cursor, BlockHead finalized, int blocksMax)
      throws ChainUnavailableException {
    requireSource(stream);
    Optional<OutboxRead.FinalityBroken> broken = heads.broken();
    return broken.isPresent()
        ? broken.get()
        : outboxReader.read(stream, cursor, finalized, blocksMax);
  }

  @Override
  public InboxState inbox(StreamId stream, BlockRef at) throws ChainUnavailableException {
    requireDestination(stream);
    return inboxReader.state(stream, at);
  }

  @Override
  public List<InboxEvent> inboxEvents(StreamId incoming, long fromBlock, long toBlock)
      throws ChainUnavailableException {
    requireDestination(incoming);
    return inboxReader.events(incoming, fromBlock, toBlock);
  }

  @Override
  public List<UnfinalEntries> unfinal(long fromBlock, BlockHead latest)
      throws ChainUnavailableException {
    return unfinalReader.read(fromBlock, latest);
  }

  @Override
  public StakeTable remoteStakeTable(RsmId source, Epoch epoch) throws ChainUnavailableException {
    return inboxReader.stakeTable(source, epoch);
  }

  @Override
  public Optional<Instant> believesUntil(RsmId source, BlockRef at)
      throws ChainUnavailableException {
    RpcCall call = RpcCall.view(options.inbox(), INBOX.tableEnd(id(source)), at);
    return pool.view(
        "the end of the Inbox's trusting period for the validators of chain " + source,
        call,
        words -> Optional.of(Instant.ofEpochSecond(words.number(0))));
  }

  @Override
  public Epoch firstEpoch(StreamId outgoing) throws ChainUnavailableException {
    requireSource(outgoing);
    RpcCall call =
        RpcCall.view(options.outbox(), OUTBOX.firstEpoch(id(outgoing.destination())), "finalized");
    return pool.view(
        "in which epoch stream " + outgoing + " began",
        call,
        words -> new Epoch(Math.max(1, words.number(0))));
  }

  @Override
  public BundleLimits bundleLimits(StreamId outgoing) throws ChainUnavailableException {
    requireSource(outgoing);
    return BundleLimitsReader.read(pool, options.outbox(), outgoing, heads().finalized().ref());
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
  public ValidatorDuties duties() {
    return new RegistryDuties(pool, calls(), new ChainClock(clock, this::hasEmptyBlocks));
  }

  private RegistryCalls calls() {
    return new RegistryCalls(pool, options.registry(), payer, flights);
  }

  @Override
  public LieReport report(BridgeAddress signer, List<SignedStatement> signed) {
    StreamId stream = signed.getFirst().stream();
    requireSource(stream);
    return new RegistryReport(
        heads,
        new AccumulatorHistory(pool, options.outbox(), stream),
        calls(),
        clock,
        new ChainClock(clock, this::hasEmptyBlocks),
        signer,
        signed);
  }

  @Override
  public List<Mistake> mistakes(StreamId outgoing) throws ChainUnavailableException {
    requireSource(outgoing);
    return new ContractsCheck(pool, options).mistakes(outgoing);
  }

  @Override
  public Optional<Funds> funds(BridgeAddress payer, int chains) throws ChainUnavailableException {
    return Optional.of(flights.funds(payer, chains));
  }

  @Override
  public boolean hasEmptyBlocks() {
    return heads.hasEmptyBlocks();
  }

  @Override
  public Optional<SendingProblem> sendingProblem() {
    return flights.problem();
  }

  @Override
  public boolean isAllReported(StreamId outgoing) throws ChainUnavailableException {
    requireSource(outgoing);
    RpcCall call =
        RpcCall.view(options.outbox(), OUTBOX.feesHeld(id(outgoing.destination())), "latest");
    return pool.view(
        "the fees of messages that wait", call, words -> words.unsigned(0, 256).signum() == 0);
  }

  @Override
  public DeliverySubmitter submitter(StreamId incoming) {
    requireDestination(incoming);
    flights.connect(incoming);
    return new EvmSubmitter(
        pool,
        options.inbox(),
        payer,
        flights,
        options.fees().gasMax(),
        transactionBytesMax,
        this::hasEmptyBlocks);
  }

  @Override
  public void onHeadHint(Runnable hint) {
    hints.add(hint);
  }

  @Override
  public ChainHealth health() {
    return pool.health();
  }

  @Override
  public void close() {
    headHints.ifPresent(HeadHints::close);
    http.shutdownNow();
    executor.shutdownNow();
  }

  private void onHint(Optional<Hash32> block) {
    block.ifPresent(states::onHint);
    hints.forEach(Runnable::run);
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
