package dev.mallard.chain.algorand;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.ChainHealth;
import dev.mallard.chain.ChainHistory;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.EndpointStatus;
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
import dev.mallard.chain.StoredEntries;
import dev.mallard.chain.ValidatorDuties;
import dev.mallard.chain.ValidatorList;
import dev.mallard.chain.algorand.internal.contracts.model.Deposits;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.algorand.internal.contracts.model.SourceBox;
import dev.mallard.chain.algorand.internal.contracts.model.StreamBox;
import dev.mallard.chain.algorand.internal.read.AlgodPool;
import dev.mallard.chain.algorand.internal.read.BlockReader;
import dev.mallard.chain.algorand.internal.read.BridgeState;
import dev.mallard.chain.algorand.internal.read.HeadWatcher;
import dev.mallard.chain.algorand.internal.read.InboxEvents;
import dev.mallard.chain.algorand.internal.read.OutboxReader;
import dev.mallard.chain.algorand.internal.read.PastBlocks;
import dev.mallard.chain.algorand.internal.read.RoundStates;
import dev.mallard.chain.algorand.internal.read.SentHistory;
import dev.mallard.chain.algorand.internal.registry.RegistryDuties;
import dev.mallard.chain.algorand.internal.registry.RegistryReader;
import dev.mallard.chain.algorand.internal.registry.RegistryReport;
import dev.mallard.chain.algorand.internal.send.AlgorandRoutine;
import dev.mallard.chain.algorand.internal.send.AlgorandSubmitter;
import dev.mallard.chain.algorand.internal.send.GroupSender;
import dev.mallard.chain.algorand.internal.send.Settler;
import dev.mallard.chain.algorand.internal.send.Settlers;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.Fees;
import dev.mallard.chain.algorand.internal.transactions.calls.BridgeKeyAccount;
import dev.mallard.chain.spi.NodeContext;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * Connects an Algorand network through algod's REST API. Every block is final. The Inbox accepts
 * entries before it executes them ([AVM-3]), so this connector also settles the accepted entries:
 * it executes each, or gives it up as failed. That work starts with the first call of {@link
 * #onHeadHint}. See docs/integrate/CONNECTORS.md.
 */
public final class AlgorandConnector implements ChainConnector {
  /**
   * The latest end of a validator set's trusting period that is reported, in Unix seconds. The cap
   * keeps a conversion to milliseconds from overflowing.
   */
  private static final long END_SECONDS_MAX = Long.MAX_VALUE / 2_000;

  /** {@link Funds} counts in units of 10^-18, and a microALGO is 10^-6. */
  private static final BigInteger UNITS_PER_MICROALGO = BigInteger.TEN.pow(12);

  private final AlgorandOptions options;
  private final int quorum;
  private final InstantSource clock;
  private final AlgodPool pool;
  private final BridgeState state;
  private final BlockReader blocks;
  private final RoundStates rounds;
  private final SentHistory history = new SentHistory();
  private final OutboxReader outbox;
  private final RegistryReader registry;
  private final GroupSender sender;
  private final RegistryDuties duties;
  private final RoutineWork routine;
  private final Settlers settlers;
  private final HeadWatcher watcher;
  private final AtomicBoolean isStarted = new AtomicBoolean();
  private final AtomicLong suspectReads = new AtomicLong();
  private volatile Runnable headHint = () -> {};
  private volatile StoredEntries stored = (_, _) -> List.of();

  /**
   * Creates a connector that accepts the response of any single algod, without sending any request.
   *
   * @param key the bridge key, whose account pays for this node's transactions
   * @param poll the interval between requests while algod sends no new-head notification
   */
  public AlgorandConnector(
      RsmId chain,
      AlgorandOptions options,
      BridgeAddress key,
      NodeContext.Signer signer,
      Duration poll,
      InstantSource clock) {
    this(chain, options, 1, key, signer, poll, clock);
  }

  /**
   * Creates a connector that needs {@code quorum} algods to agree on a block or on state ([OUT-5]).
   */
  public AlgorandConnector(
      RsmId chain,
      AlgorandOptions options,
      int quorum,
      BridgeAddress key,
      NodeContext.Signer signer,
      Duration poll,
      InstantSource clock) {
    int algods = options.algodUrls().size();
    if (quorum < 1 || quorum > algods) {
      throw new IllegalArgumentException(
          "a quorum of " + quorum + " is not between 1 and the " + algods + " algods");
    }
    this.quorum = quorum;
    this.options = options;
    this.clock = clock;
    this.pool = new AlgodPool(chain, options.genesisHash(), options.algods(), quorum, clock);
    this.state = new BridgeState(pool, options.apps());
    this.blocks = new BlockReader(pool, state.apps());
    this.rounds = new RoundStates(state, blocks);
    this.outbox = new OutboxReader(state, blocks, rounds, history, options.deploymentRound());
    this.registry = new RegistryReader(state);
    this.sender = new GroupSender(pool, state.apps(), key, signer);
    this.duties = new RegistryDuties(state, blocks, registry, sender);
    this.routine = new AlgorandRoutine(state, sender);
    this.settlers = new Settlers(blocks, poll);
    this.watcher = new HeadWatcher(pool, blocks, poll, this::onHead);
  }

  @Override
  public RsmId rsm() {
    return pool.chain();
  }

  @Override
  public ChainHeads heads() throws ChainUnavailableException {
    Optional<BlockHead> before = blocks.known();
    BlockHead head = rounds.capture(watcher.latest());
    if (!before.equals(Optional.of(head))) {
      settlers.onHead(); // No notification has announced this block.
    }
    return new ChainHeads(head, head);
  }

  @Override
  public void dropCaches() {
    blocks.clear();
    rounds.clear();
  }

  // --- Outbox ---

  @Override
  public OutboxCursor start(StreamId stream) throws ChainUnavailableException {
    return outbox.start();
  }

  @Override
  public OutboxRead readOutbox(
      StreamId stream, OutboxCursor cursor, BlockHead finalized, int blocksMax)
      throws ChainUnavailableException {
    OutboxRead read = outbox.read(stream, cursor, finalized, blocksMax);
    if (read instanceof OutboxRead.Suspect) {
      suspectReads.incrementAndGet();
    }
    return read;
  }

  @Override
  public OutboxCursor resume(
      StreamId stream, BlockRef block, long count, Hash32 acc, BlockHead finalized)
      throws ChainUnavailableException {
    return outbox.resume(stream, block, count, acc, finalized);
  }

  @Override
  public OptionalLong sentCount(StreamId outgoing, BlockRef at) {
    return rounds.cached(outgoing.destination(), at).stream()
        .mapToLong(known -> known.stream().count())
        .findFirst();
  }

  @Override
  public Epoch firstEpoch(StreamId outgoing) throws ChainUnavailableException {
    return new Epoch(stream(outgoing).firstEpoch());
  }

  @Override
  public BundleLimits bundleLimits(StreamId outgoing) throws ChainUnavailableException {
    return stream(outgoing).limits();
  }

  @Override
  public Optional<NamedOutboxes> namedOutboxes(StreamId outgoing) throws ChainUnavailableException {
    return Optional.of(
        new NamedOutboxes(
            ShortAddresses.ofApplication(options.outbox()), stream(outgoing).remoteOutbox()));
  }

  @Override
  public boolean isAllReported(StreamId outgoing) throws ChainUnavailableException {
    return stream(outgoing).held() == 0;
  }

  @Override
  public long receipted(StreamId outgoing, BlockRef at) throws ChainUnavailableException {
    return rounds.at(outgoing.destination(), at).stream().receipted();
  }

  private StreamBox stream(StreamId outgoing) throws ChainUnavailableException {
    return state.stream(outgoing.destination()).value();
  }

  // --- Inbox ---

  @Override
  public InboxState inbox(StreamId stream, BlockRef at) throws ChainUnavailableException {
    SourceBox source = rounds.at(stream.source(), at).source();
    return new InboxState(
        at, source.count(), source.sequence(), new Epoch(source.epoch()), source.acc());
  }

  @Override
  public InboxState settled(StreamId incoming, InboxState accepted)
      throws ChainUnavailableException {
    return rounds
        .at(incoming.source(), accepted.at())
        .oldestBase()
        .map(base ->
            new InboxState(
                accepted.at(), base.count(), base.sequence(), new Epoch(base.epoch()), base.acc()))
        .orElse(accepted);
  }

  @Override
  public List<InboxEvent> inboxEvents(StreamId incoming, long fromBlock, long toBlock)
      throws ChainUnavailableException {
    return new InboxEvents(blocks, registry::keyOf).read(incoming.source(), fromBlock, toBlock);
  }

  @Override
  public Optional<ChainHistory> history() {
    // Only the message index reads history, and no signature depends on it. So this pool needs no
    // quorum, and one archival algod is enough.
    AlgodPool own = new AlgodPool(rsm(), options.genesisHash(), options.algods(), clock);
    return Optional.of(
        new PastBlocks(new BlockReader(own, state.apps()), options.deploymentRound()));
  }

  @Override
  public StakeTable remoteStakeTable(RsmId source, Epoch epoch) throws ChainUnavailableException {
    SourceBox inbox = state.source(source).value();
    if (inbox.epoch() != epoch.number()) {
      throw pool.unavailable(
          "the Inbox holds epoch "
              + inbox.epoch()
              + " of chain "
              + source
              + ", not epoch "
              + epoch.number());
    }
    return state.trustedTable(source, inbox);
  }

  @Override
  public Optional<Instant> believesUntil(RsmId source, BlockRef at)
      throws ChainUnavailableException {
    long end = rounds.at(source, at).source().tableEnd();
    return Optional.of(
        Instant.ofEpochSecond(end < 0 ? END_SECONDS_MAX : Math.min(end, END_SECONDS_MAX)));
  }

  /**
   * Returns how often the administrator has replaced the remote validator set. The other values are
   * zero, because Algorand's Inbox cannot be rewound to an earlier entry.
   */
  @Override
  public InboxRecovery recovery(StreamId incoming, BlockRef at) throws ChainUnavailableException {
    return new InboxRecovery(rounds.at(incoming.source(), at).source().replacements(), 0, 0);
  }

  @Override
  public void useStoredEntries(StoredEntries entries) {
    stored = entries;
  }

  @Override
  public DeliverySubmitter submitter(StreamId incoming) {
    Settler settler =
        settlers.of(
            incoming,
            stream -> new Settler(state, blocks, sender, stream, stored, duties::turnsAhead));
    return new AlgorandSubmitter(state, blocks, sender, settler, incoming.source(), clock);
  }

  /**
   * Executes or gives up all accepted entries that are due at the newest block, with no time limit.
   */
  void settle() throws ChainUnavailableException {
    settle(Duration.ofNanos(Long.MAX_VALUE));
  }

  /**
   * Tries the accepted entries that are due, within a time budget for each stream. The thread
   * {@code settler} does the same after each block.
   */
  void settle(Duration budget) throws ChainUnavailableException {
    settlers.settle(blocks.latest(), budget);
  }

  /**
   * Waits for the block after the given round, and then tries the accepted entries that are due. It
   * does on the calling thread what the connector's own threads do in a running node.
   */
  void onBlockAfter(long round) {
    long _ = watcher.roundAfter(round);
    blocks.known().ifPresent(head -> settlers.settle(head, Duration.ofNanos(Long.MAX_VALUE)));
  }

  // --- Validators ---

  @Override
  public Optional<ValidatorList> validators() {
    return Optional.of(registry);
  }

  @Override
  public Optional<RoutineWork> routine() {
    return Optional.of(routine);
  }

  @Override
  public ValidatorDuties duties() {
    return duties;
  }

  @Override
  public LieReport report(BridgeAddress signer, List<SignedStatement> signed) {
    return new RegistryReport(
        new RegistryReport.Chain(state, blocks, outbox, history, registry, sender, clock),
        signer,
        signed);
  }

  // --- Health and lifecycle ---

  @Override
  public List<Mistake> mistakes(StreamId outgoing) throws ChainUnavailableException {
    return pool.state(algod -> new DeploymentCheck(options).mistakes(algod, rsm()));
  }

  @Override
  public Optional<Funds> funds(BridgeAddress key, int chains) throws ChainUnavailableException {
    Address account = BridgeKeyAccount.address(key);
    long spendable = pool.call(algod -> algod.account(account)).spendable();
    return Optional.of(new Funds(key, chains, units(spendable), units(Fees.GROUP_MAX)));
  }

  @Override
  public String payee(BridgeAddress key) {
    return BridgeKeyAccount.address(key).toString();
  }

  @Override
  public List<Warning> warnings() {
    Stream<Warning> reserves =
        rounds.newest().entrySet().stream()
            .filter(each -> each.getValue().stream().reserve() < Deposits.KEPT_ENTRY)
            .map(each -> emptyReserve(each.getKey()));
    return Stream.concat(pool.upgradeWarning().stream(), reserves).toList();
  }

  private Warning emptyReserve(RsmId remote) {
    return new Warning(
        "reserve " + remote,
        "the Outbox's reserve for kept entries from chain "
            + remote
            + " is empty, so further ones get no box, and must be restored from their blocks before"
            + " a retry or a claim",
        "call add_reserve of application "
            + options.outbox()
            + " for chain "
            + remote
            + " from any account, with "
            + Fees.format(Deposits.KEPT_ENTRY)
            + " for each entry");
  }

  private static BigInteger units(long microAlgos) {
    return BigInteger.valueOf(microAlgos).multiply(UNITS_PER_MICROALGO);
  }

  @Override
  public Optional<SendingProblem> sendingProblem() {
    return settlers.problem();
  }

  @Override
  public List<EndpointStatus> endpoints() {
    return pool.endpoints();
  }

  @Override
  public int endpointQuorum() {
    return quorum;
  }

  @Override
  public ChainHealth health() {
    return new ChainHealth(pool.health(), suspectReads.get());
  }

  @Override
  public void onHeadHint(Runnable hint) {
    headHint = hint;
    if (isStarted.compareAndSet(false, true)) {
      watcher.start();
      settlers.start();
    }
  }

  private void onHead() {
    headHint.run();
    settlers.onHead();
  }

  @Override
  public void close() {
    watcher.close();
    settlers.close();
  }
}
