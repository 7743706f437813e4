package dev.mallard.node.routine;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.Funds;
import dev.mallard.chain.RoutineWork;
import dev.mallard.chain.ValidatorList;
import dev.mallard.config.NodeConfig;
import dev.mallard.config.RoutineSettings;
import dev.mallard.node.metrics.MetricSource;
import dev.mallard.node.metrics.Samples;
import dev.mallard.node.monitors.MonitorScheduler;
import dev.mallard.node.status.HealthCode;
import dev.mallard.node.status.NodeStatus;
import dev.mallard.node.status.NodeView;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs a node's routine work: it releases due payouts, votes on message prices, and reports waiting
 * payouts and how long the node's funds will last. It keeps its durable state in the data folder,
 * so it can be closed and built again from another configuration. Releases have their own monitor,
 * because the other work reads remote chains, which may be slow.
 */
public final class RoutineService implements MetricSource, AutoCloseable {
  /**
   * The interval between polls while no work is in progress. It can be short, because such a poll
   * sends no request unless work is due.
   */
  private static final Duration IDLE = Duration.ofSeconds(3);

  /** The wait after a failed poll. */
  private static final Duration RETRY = Duration.ofSeconds(15);

  private final NodeConfig config;
  private final ChainConnector chain;
  private final InstantSource clock;
  private final RoutineRecords records;
  private final DailyBudget releaseBudget;
  private final DailyBudget priceBudget;
  private final RoutineChains chains;
  private final Accounts accounts;
  private final Optional<Releases> releases;
  private final Map<RsmId, PriceFollower> followers = new TreeMap<>();
  private final MonitorScheduler scheduler = new MonitorScheduler();
  private volatile @Nullable NodeView view;
  private volatile Instant chainTime = Instant.EPOCH;
  private volatile Optional<StakeTable> validators = Optional.empty();
  private volatile boolean arePayoutsCurrent;
  private volatile MetricSource figures = _ -> {};

  private interface Job {
    /** Returns whether more work may be possible at the next block. */
    boolean poll(Round round, NodeStatus status) throws IOException;
  }

  /**
   * Creates the service without a request or a thread.
   *
   * @param files the configuration's chain files
   * @param key the bridge key, which pays
   * @param clock tells whether the chain's newest block is old; all periods count the chain's time
   */
  public RoutineService(
      NodeConfig config,
      List<ChainDescriptor> files,
      ChainConnector chain,
      BridgeAddress key,
      InstantSource clock) {
    this.config = config;
    this.chain = chain;
    this.clock = clock;
    this.records = new RoutineRecords(config.dataFolder());
    RoutineSettings settings = config.routine();
    this.releaseBudget =
        new DailyBudget(records, "release", settings.releaseBudget(), () -> chainTime);
    this.priceBudget = new DailyBudget(records, "price", settings.priceBudget(), () -> chainTime);
    this.chains = new RoutineChains(config, files, key, clock);
    this.accounts = new Accounts(records, chains.feeReaders());
    Optional<RoutineWork> work = chain.routine();
    this.releases = work.map(means -> new Releases(means, key, releaseBudget, this::objection));
    if (work.isPresent() && priceBudget.isOn()) {
      chains
          .priceReaders()
          .forEach((remote, reader) ->
              followers.put(remote, new PriceFollower(remote, reader, work.get(), priceBudget)));
    }
  }

  /** Starts the monitors, unless the chain has no routine work. */
  public void start(NodeView node) {
    view = node;
    releases.ifPresent(payouts -> {
      scheduler.start(
          "releases", RETRY, () -> poll(node, (round, _) -> pollReleases(payouts, round)));
      scheduler.start("prices", RETRY, () -> poll(node, this::pollPrices));
    });
  }

  private boolean pollReleases(Releases payouts, Round round) throws IOException {
    boolean isPolled = false;
    try {
      boolean isBusy = payouts.poll(round);
      isPolled = true;
      return isBusy;
    } finally {
      arePayoutsCurrent = isPolled;
    }
  }

  private Optional<String> objection(RsmId remote, ChainHeads heads) throws IOException {
    return scheduler.isClosed()
        ? Optional.of("the node is shutting down")
        : new StreamVerifier(chain, Objects.requireNonNull(view)).objection(remote, heads);
  }

  /** Polls a job once the node runs, and returns the delay until its next poll. */
  private Duration poll(NodeView node, Job job) throws IOException {
    NodeStatus status = node.status();
    Optional<BlockHead> latest = status.chain().latest();
    Optional<BlockHead> finalized = status.chain().finalized();
    if (status.destinations().isEmpty() || latest.isEmpty() || finalized.isEmpty()) {
      return IDLE;
    }
    Round round = round(new ChainHeads(latest.get(), finalized.get()), status);
    return job.poll(round, status) ? Duration.ofMillis(config.chain().pollMillis()) : IDLE;
  }

  private Round round(ChainHeads heads, NodeStatus status) throws IOException {
    Instant block = Instant.ofEpochSecond(heads.latest().timestampSeconds());
    Instant wall = clock.instant();
    Instant now = chain.hasEmptyBlocks() || block.isAfter(wall) ? block : wall;
    chainTime = now;
    List<Long> progress =
        status.destinations().stream()
            .flatMap(stream ->
                Stream.of(
                    stream.executedFinal(),
                    // On Algorand, accepted entries are executed later, in any order and in any
                    // block ([AVM-3]). While some are waiting, every finalized block therefore
                    // counts as progress.
                    stream.acceptedCount() > stream.executedCount()
                        ? heads.finalized().ref().number()
                        : 0))
            .toList();
    return new Round(heads, now, turn(status.identity()), progress);
  }

  private Turn turn(NodeStatus.Identity self) throws IOException {
    Optional<ValidatorList> registry = chain.validators();
    if (self.index() < 0 || registry.isEmpty() || (!releaseBudget.isOn() && followers.isEmpty())) {
      return new Turn(-1, 1);
    }
    Optional<StakeTable> known = validators.filter(table -> table.epoch().equals(self.epoch()));
    StakeTable table = known.isPresent() ? known.get() : registry.get().read().table();
    validators = Optional.of(table);
    return new Turn(table.indexOf(self.key()).orElse(-1), table.size());
  }

  private boolean pollPrices(Round round, NodeStatus status) throws IOException {
    Optional<BigInteger> balance = status.chain().funds().map(Funds::balance);
    RoutineRecords.State state =
        records.update(
            round.now(), stored -> balance.ifPresent(known -> Accounts.onBalance(stored, known)));
    List<NodeStatus.Health> losses =
        status.health().stream().filter(check -> check.is(HealthCode.FEES)).toList();
    figures =
        samples -> {
          RoutineReport.budget(samples, releaseBudget, state);
          RoutineReport.budget(samples, priceBudget, state);
          balance.ifPresent(known -> RoutineReport.spending(samples, state, known));
          accounts
              .fees()
              .forEach((remote, fees) -> RoutineReport.fees(samples, remote, fees, state));
          losses.forEach(check -> RoutineReport.loss(samples, check));
        };
    boolean isBusy = false;
    for (PriceFollower follower : followers.values()) {
      isBusy |= !scheduler.isClosed() && follower.poll(round);
    }
    accounts.poll(round);
    chains.pollCoinValues(round);
    return isBusy;
  }

  /**
   * Returns a health check for each stream with delayed payouts, and for each stream on whose
   * message price this node votes.
   */
  public List<NodeStatus.Health> health() {
    RsmId own = config.chain().id();
    List<NodeStatus.Health> checks = new ArrayList<>();
    new TreeMap<>(payouts())
        .forEach((remote, report) ->
            checks.add(
                RoutineReport.payouts(new StreamId(remote, own), report, releaseBudget.isOn())));
    followers.forEach((remote, follower) ->
        checks.add(RoutineReport.price(new StreamId(own, remote), follower.report())));
    return checks;
  }

  private Map<RsmId, Releases.Report> payouts() {
    return releases.map(Releases::reports).orElse(Map.of());
  }

  @Override
  public void writeTo(Samples samples) {
    if (releases.isEmpty()) {
      return;
    }
    RsmId own = config.chain().id();
    if (releases.get().hasReportedAll()) {
      Map<RsmId, Releases.Report> reports = new HashMap<>(payouts());
      config.remotes().forEach(remote -> reports.putIfAbsent(remote.id(), Releases.Report.NONE));
      reports.forEach(
          (remote, report) -> RoutineReport.payouts(samples, new StreamId(remote, own), report));
    }
    followers.forEach((remote, follower) ->
        RoutineReport.price(samples, new StreamId(own, remote), follower.report()));
    chains.coinValues().forEach((remote, value) -> RoutineReport.coinValue(samples, remote, value));
    RoutineReport.current(samples, arePayoutsCurrent);
    figures.writeTo(samples);
  }

  /** Stops the work without waiting. A pending transaction stays charged to its budget. */
  @Override
  public void close() {
    scheduler.close();
    chains.close();
  }
}
