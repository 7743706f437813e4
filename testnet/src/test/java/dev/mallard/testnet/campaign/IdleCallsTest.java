package dev.mallard.testnet.campaign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.FinalityProof;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.InboxRecovery;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.OutboxRead;
import dev.mallard.chain.evm.ChainProfile;
import dev.mallard.chain.evm.CredentialsSigner;
import dev.mallard.chain.evm.EvmConnector;
import dev.mallard.chain.evm.EvmOptions;
import dev.mallard.chain.evm.FeeOptions;
import dev.mallard.chain.evm.RpcEnvironment;
import dev.mallard.chain.evm.RpcLimits;
import dev.mallard.chain.evm.TransactionSigner;
import dev.mallard.node.follow.ChainFollower;
import dev.mallard.node.follow.LinkFollower;
import dev.mallard.node.follow.LinkListener;
import dev.mallard.node.follow.OutboxRecovery;
import dev.mallard.node.follow.UnfinalFollower;
import dev.mallard.node.health.ChainMonitor;
import dev.mallard.node.health.ChainStatus;
import dev.mallard.node.health.NodeClock;
import dev.mallard.node.health.RestoreDiagnosis;
import dev.mallard.node.index.EntrySource;
import dev.mallard.node.index.LinkIndex;
import dev.mallard.node.index.OutboxPosition;
import dev.mallard.node.index.OutgoingStream;
import dev.mallard.node.store.index.NoOpIndex;
import dev.mallard.operations.family.model.traits.ChainTraits;
import dev.mallard.stake.BelievedTable;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.testnet.campaign.chain.ModelChain;
import dev.mallard.testnet.campaign.node.CampaignWorld;
import dev.mallard.testnet.campaign.rpc.ModelEndpoint;
import dev.mallard.testnet.campaign.schedule.Schedule;
import dev.mallard.testnet.sim.time.Fibers;
import dev.mallard.testnet.sim.time.Timeline;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.web3j.crypto.Credentials;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Counts the JSON-RPC calls with which a node follows an idle chain with 12 s blocks, in virtual
 * time. It counts the calls of the chain follower and the endpoint checks, and the reads of the
 * account's balance and of unfinalized blocks. It also counts the sweep, a periodic log query that
 * finds released payouts and retried messages in blocks without a delivery.
 */
final class IdleCallsTest implements RpcEnvironment, RpcEnvironment.Timer, NodeClock, LinkListener {
  private static final int BLOCK_MILLIS = 12_000;
  private static final int POLL_MILLIS = 1_000;
  private static final int LATENCY_MILLIS = 10;
  private static final long MEASURED_MINUTES = 12;

  private static final BridgeAddress TOKEN_BRIDGE = BridgeAddress.fromHex("0x" + "a4".repeat(20));

  /**
   * The daily RPC calls of the sweep, which searches blocks without a delivery for released payouts
   * and retried messages. The figure is from docs/reference/CHAIN_COSTS.md.
   */
  private static final int SWEEP_CALLS = 2_160;

  /**
   * The daily RPC calls allowed for the work that this test does not run: a node's duties towards
   * the StakeRegistry, and its polls of governance and other state.
   */
  private static final int OTHER_CALLS = 22_000 - SWEEP_CALLS;

  private final Map<String, Long> calls = new TreeMap<>();
  private final List<Throwable> crashes = new ArrayList<>();
  private final Timeline time = new Timeline();
  private final Fibers fibers = new Fibers(time, crashes::add);
  private ModelChain model;
  private ModelEndpoint endpoint;
  private Consumer<Optional<Hash32>> onNewHead = _ -> {};
  private ChainProfile profile = ChainProfile.NONE;
  private LinkIndex index;
  private int logRangeMax = RpcLimits.DEFAULT.logRangeBlocksMax();
  private boolean isSweeping = true;
  private boolean isNotified;
  private long readMillis;

  private record EmptyStream(
      Optional<OutboxPosition> end, BundleLimits limits, long firstEpoch, long quacked)
      implements OutgoingStream {}

  private void start(int finalityDepth, boolean hasWebSocket) {
    Schedule.Node node =
        new Schedule.Node(List.of(new Schedule.Endpoint(LATENCY_MILLIS, 100, logRangeMax)), 1);
    Schedule.Chain spec =
        new Schedule.Chain(
            Schedule.Cadence.PERIODIC, BLOCK_MILLIS, finalityDepth, false, List.of(node));
    Schedule schedule = new Schedule(1, List.of(spec, spec), 1, List.of(), 0);
    ModelChain sets = new CampaignWorld(schedule, _ -> {}).chain(0);
    model = new ModelChain(schedule, 0, time, sets.validators(), sets.remote());
    endpoint = new ModelEndpoint(schedule, 0, 0, 0, model, time, fibers);
    model.start(block -> onNewHead.accept(Optional.of(block.head().ref().hash())));
    EvmOptions options =
        new EvmOptions(
            model.validators().rsm(),
            List.of(URI.create("http://rpc.invalid")),
            Optional.of(URI.create("ws://rpc.invalid")).filter(_ -> hasWebSocket),
            ModelChain.OUTBOX,
            ModelChain.INBOX,
            ModelChain.REGISTRY,
            Optional.of(TOKEN_BRIDGE),
            1,
            Duration.ofSeconds(Schedule.HEAD_AGE_SECONDS),
            limits(),
            FeeOptions.DEFAULT);
    TransactionSigner signer = new CredentialsSigner(Credentials.create("0x01"));
    ChainConnector chain =
        new EvmConnector(
            options,
            profile,
            FinalityProof.NODE_IS_TRUSTED,
            new KeccakAccumulator(),
            signer,
            1,
            this);
    index =
        new LinkIndex(
            new LinkIndex.Setup(
                new NoOpIndex(),
                model.outgoing().reverse(),
                ChainTraits.DEFAULT,
                0,
                InboxRecovery.NONE,
                time::now),
            chain
                .history()
                .map(past ->
                    new LinkIndex.PastChain(
                        past, new EmptyStream(Optional.empty(), BundleLimits.V1, 1, 0))),
            EntrySource.NONE);
    chain.onHeadHint(() -> isNotified = true);
    execute(() -> follow(chain));
  }

  private RpcLimits limits() {
    RpcLimits usual = RpcLimits.DEFAULT;
    return new RpcLimits(
        usual.connectTimeout(),
        usual.requestTimeout(),
        usual.responseBytesMax(),
        usual.backoffMin(),
        usual.backoffMax(),
        logRangeMax);
  }

  private void follow(ChainConnector chain) {
    ChainMonitor.Settings settings =
        new ChainMonitor.Settings(
            model.validators().replica(0).key(), POLL_MILLIS, Schedule.HEAD_AGE_SECONDS, 1_800, 1);
    ChainStatus status =
        new ChainStatus(settings, chain::hasEmptyBlocks, chain::endpoints, RestoreDiagnosis.NONE);
    UnfinalFollower unfinal = new UnfinalFollower(chain, new NoOpIndex());
    ChainFollower follower =
        new ChainMonitor(chain, status, settings, this, heads -> execute(() -> unfinal.read(heads)))
            .follower();
    follower.add(
        new LinkFollower(chain, model.outgoing(), Optional.empty(), 0, this, OutboxRecovery.NONE));
    while (crashes.isEmpty()) {
      boolean wasNotified = isNotified;
      isNotified = false;
      int wait = follower.poll(wasNotified);
      for (int waited = 0; waited < wait && !isNotified; waited += 100) {
        fibers.sleep(100);
      }
    }
  }

  private void pass(long millis) {
    long until = time.now() + millis;
    boolean hasMore = true;
    while (hasMore) {
      hasMore = time.advance(until);
    }
  }

  @AfterEach
  void stop() {
    fibers.killAll();
    assertEquals(List.of(), crashes);
  }

  @ParameterizedTest
  @CsvSource({"0, false, 150000", "2, false, 150000", "0, true, 100000", "2, true, 100000"})
  void anIdleNodeStaysWithinItsDailyCallsAndReadsAMessageAtOnce(
      int finalityDepth, boolean hasWebSocket, int callsMax) {
    requireCallsAndLatency(finalityDepth, hasWebSocket, callsMax);
  }

  /**
   * Each sweep, the periodic log query for released payouts and retries, covers ten or eleven new
   * blocks and again the blocks of the previous sweep.
   */
  @ParameterizedTest
  @CsvSource({"2000, 1", "11, 1", "6, 2", "3, 4"})
  void theSweepAddsItsDocumentedCalls(int logRange, int queriesOfNewBlocks) {
    IdleCallsTest unswept = new IdleCallsTest();
    unswept.isSweeping = false;
    unswept.logRangeMax = logRange;
    logRangeMax = logRange;
    try {
      unswept.start(2, false);
      start(2, false);

      long added = dailyCalls() - unswept.dailyCalls();
      assertTrue(
          added > 0 && added <= (long) SWEEP_CALLS * queriesOfNewBlocks,
          () -> added + " calls: " + calls + " " + unswept.calls);
    } finally {
      unswept.stop();
    }
  }

  private long dailyCalls() {
    pass(120_000);
    calls.clear();
    pass(TimeUnit.MINUTES.toMillis(MEASURED_MINUTES));

    calls.replaceAll((_, count) -> count * TimeUnit.DAYS.toMinutes(1) / MEASURED_MINUTES);
    return calls.values().stream().mapToLong(count -> count).sum();
  }

  private void requireCallsAndLatency(int finalityDepth, boolean hasWebSocket, int callsMax) {
    start(finalityDepth, hasWebSocket);
    long daily = dailyCalls();
    assertTrue(daily <= callsMax - OTHER_CALLS, daily + " calls a day: " + calls);

    Bytes user = Bytes.repeat((byte) 1, BridgeAddress.ADDRESS_BYTES);
    model.send(new OutboxEntry(0, user, user, 50_000, 0, 0, BigInteger.TEN, Bytes.EMPTY));
    while (model.finalEntries().isEmpty()) {
      pass(100);
    }
    assertEquals(0, readMillis);
    pass((hasWebSocket ? 100 : POLL_MILLIS) + 20 * LATENCY_MILLIS);
    assertTrue(readMillis > 0, "the message is read in the first poll after it is final");
  }

  /**
   * Chains with instant finality usually have a staking module. Reading that module takes further
   * RPC calls, which this saving makes up for.
   */
  @Test
  void instantFinalitySavesACallForEachBlock() {
    profile = ChainProfile.INSTANT;
    requireCallsAndLatency(0, false, 140_000);
  }

  @Override
  public Transport connect(URI url, Duration timeout, int responseBytesMax) {
    return body -> {
      JsonNode request = JsonMapper.shared().readTree(body);
      for (JsonNode call : request.isArray() ? request : List.of(request)) {
        calls.merge(call.get("method").stringValue(), 1L, Long::sum);
      }
      return endpoint.post(body, timeout);
    };
  }

  @Override
  public RpcEnvironment.Timer timer() {
    return this;
  }

  @Override
  public InstantSource wallClock() {
    return () -> Instant.ofEpochMilli(wallMillis());
  }

  @Override
  public void execute(Runnable task) {
    fibers.start(task, () -> true);
  }

  @Override
  public void watchHeads(URI url, Consumer<Optional<Hash32>> listener) {
    onNewHead = listener;
  }

  @Override
  public void close() {}

  @Override
  public long nanoTime() {
    return TimeUnit.MILLISECONDS.toNanos(time.now());
  }

  @Override
  public void sleep(Duration duration) {
    fibers.sleep(Math.max(1, duration.toMillis()));
  }

  @Override
  public long nowMillis() {
    return time.now();
  }

  @Override
  public long wallMillis() {
    return 1_000 * ModelChain.START_SECONDS + time.now();
  }

  @Override
  public boolean isReadWanted() {
    return true;
  }

  @Override
  public boolean isAwaitingEvents() {
    return index.watch().isAwaitingEvents();
  }

  @Override
  public boolean isSweepWanted() {
    return isSweeping && index.watch().isSweepWanted();
  }

  @Override
  public boolean isSweepDue() {
    return index.watch().isSweepDue();
  }

  @Override
  public void onFinalEvents(long firstBlock, long lastBlock, List<InboxEvent> events) {
    index.events().onFinalized(firstBlock, lastBlock, events, wallMillis());
  }

  @Override
  public void onOutbox(OutboxRead.Progress progress) {
    if (!progress.blocks().isEmpty()) {
      readMillis = time.now();
    }
  }

  @Override
  public void onFinalityBroken(BlockRef expected, BlockRef found) {
    throw new AssertionError("the chain has replaced no finalized block");
  }

  @Override
  public void onInbox(InboxState latest, InboxState finalized) {}

  @Override
  public void onInboxEpoch(BelievedTable trustedSet) {}
}
