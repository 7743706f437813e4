package dev.mallard.testnet.campaign.check;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.node.status.HealthCode;
import dev.mallard.node.status.NodeStatus.Health;
import dev.mallard.node.status.Overdue;
import dev.mallard.picsou.internal.replica.BridgeReplica;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.campaign.chain.ModelChain;
import dev.mallard.testnet.campaign.check.Verdict.Property;
import dev.mallard.testnet.campaign.node.CampaignNode;
import dev.mallard.testnet.campaign.node.CampaignWorld;
import dev.mallard.testnet.campaign.node.NodeProcess;
import dev.mallard.testnet.campaign.rpc.ModelEndpoint;
import dev.mallard.testnet.campaign.schedule.Fault;
import dev.mallard.testnet.campaign.schedule.Fault.Mode;
import dev.mallard.testnet.campaign.schedule.Fault.Part;
import dev.mallard.testnet.campaign.schedule.Schedule;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Checks that each node's health checks and overdue-message warnings agree with the injected faults
 * and with the real state of the simulated chains.
 */
public final class TruthCheck implements CampaignWorld.Observer {

  /** How long a failed health check or a warning may outlast its cause. */
  private static final long LINGER_MILLIS = 75_000;

  /** How long a node may take to become unready after a lasting fault begins. */
  private static final long DETECTION_MILLIS = 100_000;

  /**
   * How long a node may take to report that its remote signer fails. It covers a test signature,
   * the back-off between attempts, and a timeout.
   */
  private static final long SIGNER_DETECTION_MILLIS = 20_000;

  private static final long OVERDUE_MILLIS = 60_000;

  /**
   * The longest time that the rejection of a transaction takes to show in a health check. A
   * rejection is attributed to a fault only if that fault began at least this much earlier.
   */
  private static final long REFUSAL_SETTLE_MILLIS = 15_000;

  private final CampaignWorld world;
  private final FaultHistory faults;
  private final Verdict verdict;
  private final Map<NodeProcess, Observations> observations = new HashMap<>();

  /**
   * What this check remembers about one node process between ticks, such as when the process read
   * each outgoing entry and when it stored each incoming bundle.
   */
  private static final class Observations {
    final NavigableMap<Long, Long> read = new TreeMap<>();
    final NavigableMap<Long, Long> held = new TreeMap<>();
    long pendingAt;
    String shown = "";

    /**
     * The time at which the process was last unready because a chain node rejected its
     * transactions, in virtual milliseconds; -1 if never.
     */
    long refusalShownAt = -1;

    /**
     * The {@code NETWORK} faults (an RPC endpoint serves another network) that the node has had
     * enough time to detect.
     */
    final Set<Fault> detectedNetworkFaults = new HashSet<>();
  }

  public TruthCheck(CampaignWorld world, Verdict verdict) {
    this.world = world;
    this.faults = new FaultHistory(world);
    this.verdict = verdict;
  }

  @Override
  public void onTick() {
    for (CampaignNode node : world.nodes()) {
      node.process()
          .ifPresent(process -> process.replica().ifPresent(it -> check(node, process, it)));
    }
  }

  private void check(CampaignNode node, NodeProcess process, BridgeReplica replica) {
    Observations observed = observations.computeIfAbsent(process, _ -> new Observations());
    List<Health> checks = process.health();
    List<Overdue> overdue = process.monitor().overdue();
    trace(node, observed, checks);
    if (faults.isAfterReorg()) {
      return;
    }
    observed.read.putIfAbsent(replica.source().status().count(), faults.now());
    observed.held.putIfAbsent(replica.destination().status().held(), faults.now());
    recordDetectedNetworkFaults(node, observed);
    requireSteadyRefusal(node, observed, checks);
    requireSignerNamed(node, process, checks);
    requireWarnings(node, process, observed, overdue);
    if (!isSettled(0) || !isSettled(1)) {
      observed.pendingAt = faults.now();
    }
    for (Overdue warning : overdue) {
      boolean isWaiting =
          faults.now() - observed.pendingAt < LINGER_MILLIS
              || !faults.wereAllSound(node, LINGER_MILLIS)
              || faults.any(LINGER_MILLIS, fault -> true);
      verdict.require(
          isWaiting
              && isPossible(node, observed, warning.cause())
              && namesRightChain(node, process, warning),
          Property.TRUTH,
          () -> node.name() + " gives a false warning: " + warning);
    }
    checks.stream()
        .filter(health -> !health.ok())
        .forEach(item -> requireCause(node, process, observed, item));
    verdict.require(
        !mustBeUnready(node, process) || checks.stream().anyMatch(row -> !row.ok()),
        Property.TRUTH,
        () -> node.name() + " reports ready during a persistent fault");
  }

  private void requireSignerNamed(CampaignNode node, NodeProcess process, List<Health> checks) {
    long since = faults.now() - SIGNER_DETECTION_MILLIS;
    boolean isFailing =
        process.startedMillis() < since
            && faults.any(0, fault -> failsSigner(node, fault) && fault.fromMillis() < since);
    verdict.require(
        !isFailing || checks.stream().anyMatch(it -> !it.ok() && it.is(HealthCode.SIGNER)),
        Property.TRUTH,
        () -> node.name() + " does not name its failing signer");
  }

  private static boolean failsSigner(CampaignNode node, Fault fault) {
    return node.has(fault, Part.SIGNER) && fault.mode() != Mode.LAG;
  }

  /**
   * Requires that a node which has reported a rejected transaction stays unready for as long as all
   * its RPC endpoints keep rejecting transactions.
   */
  private void requireSteadyRefusal(CampaignNode node, Observations observed, List<Health> checks) {
    List<Health> failing = checks.stream().filter(health -> !health.ok()).toList();
    if (failing.stream().anyMatch(item -> item.detail().contains("the chain node says"))) {
      observed.refusalShownAt = faults.now();
    }
    long since = observed.refusalShownAt - REFUSAL_SETTLE_MILLIS;
    boolean isRefusedThroughout =
        observed.refusalShownAt >= 0
            && node.endpoints().stream().allMatch(endpoint -> refusesSince(endpoint, since));
    verdict.require(
        !isRefusedThroughout || !failing.isEmpty(),
        Property.TRUTH,
        () ->
            node.name()
                + " reports ready again, although all its endpoints still reject every"
                + " transaction");
  }

  private boolean refusesSince(ModelEndpoint endpoint, long sinceMillis) {
    boolean isHolding =
        faults.had(
            endpoint,
            faults.now() - sinceMillis,
            fault -> fault.is(Part.POOL, Mode.STALL) || fault.is(Part.POOL, Mode.LAG));
    return endpoint.faults().stream()
        .filter(fault -> fault.percent() == 100)
        .filter(fault -> fault.fromMillis() < sinceMillis && fault.untilMillis() > faults.now())
        .anyMatch(fault ->
            fault.is(Part.POOL, Mode.ERROR)
                || (fault.is(Part.POOL, Mode.WRONG) && fault.variant(4) < 2 && !isHolding));
  }

  /**
   * Records each {@code NETWORK} fault (an RPC endpoint serves another network) that the node must
   * have detected by now, because its working endpoints have shown new blocks of the real chain for
   * {@link #DETECTION_MILLIS}.
   */
  private void recordDetectedNetworkFaults(CampaignNode node, Observations observed) {
    if (node.chain().spec().cadence() != Schedule.Cadence.PERIODIC
        || !faults.wasSound(node, DETECTION_MILLIS)
        || faults.had(node, DETECTION_MILLIS, Part.HALT, Part.CADENCE)) {
      return;
    }
    for (ModelEndpoint endpoint : node.endpoints()) {
      if (!faults.had(endpoint, DETECTION_MILLIS, fault -> fault.part() != Part.NETWORK)) {
        endpoint.faults().stream()
            .filter(fault -> fault.part() == Part.NETWORK)
            .filter(fault -> fault.fromMillis() < faults.now() - DETECTION_MILLIS)
            .forEach(observed.detectedNetworkFaults::add);
      }
    }
  }

  private boolean mayLookLikeReorg(CampaignNode node, Observations observed) {
    return faults.any(
        faults.now(),
        fault ->
            node.isAffectedBy(fault)
                && (fault.part() == Part.NETWORK || fault.part() == Part.FORGERY)
                && !observed.detectedNetworkFaults.contains(fault));
  }

  private void trace(CampaignNode node, Observations observed, List<Health> checks) {
    List<Health> notable =
        checks.stream().filter(health -> !health.ok() || health.isNotice()).toList();
    String shown = notable.stream().map(Health::component).collect(Collectors.joining(", "));
    if (!shown.equals(observed.shown)) {
      observed.shown = shown;
      world.trace(
          node.name()
              + " shows "
              + notable.stream().map(item -> item.component() + ": " + item.detail()).toList());
    }
  }

  /**
   * Returns whether every entry that the chain sent has been executed in a finalized block of the
   * destination.
   */
  private boolean isSettled(int side) {
    return world.chain(side).latest().state().sent()
        == world.chain(1 - side).finalized().state().inbox().count();
  }

  /**
   * Requires that the node warns about each of its streams in which a message has waited too long
   * for execution. A process is exempt once one of its endpoints has served false contract state,
   * forged blocks, another network or a wrong chain id, because it may then not know what is
   * overdue.
   */
  private void requireWarnings(
      CampaignNode node, NodeProcess process, Observations observed, List<Overdue> overdue) {
    long uptime = faults.now() - process.startedMillis();
    if (faults.any(
        uptime,
        fault ->
            node.isAffectedBy(fault)
                && (fault.is(Part.STATE, Mode.WRONG)
                    || fault.part() == Part.FORGERY
                    || fault.part() == Part.NETWORK
                    || fault.is(Part.CHAIN_ID, Mode.WRONG)))) {
      return;
    }
    ModelChain remote = world.chain(1 - node.side());
    long executed = remote.latest().state().inbox().count();
    OptionalLong oldest =
        node.chain().finalEntries().reversed().stream()
            .takeWhile(block -> block.entries().getLast().index() > executed)
            .flatMap(block -> block.entries().stream())
            .filter(entry -> entry.index() > executed && !entry.has(OutboxEntry.SYSTEM))
            .mapToLong(OutboxEntry::index)
            .min();
    StreamId outgoing = node.chain().outgoing();
    if (oldest.isPresent()) {
      requireWarning(node, outgoing, observed.read.ceilingEntry(oldest.getAsLong()), overdue);
    }
    long delivered = node.chain().latest().state().inbox().sequence();
    requireWarning(node, outgoing.reverse(), observed.held.higherEntry(delivered), overdue);
  }

  private void requireWarning(
      CampaignNode node,
      StreamId stream,
      Map.@Nullable Entry<Long, Long> since,
      List<Overdue> shown) {
    long waited = since == null ? 0 : faults.now() - since.getValue();
    verdict.require(
        waited <= OVERDUE_MILLIS + roundTripMillisMax()
            || shown.stream().anyMatch(warning -> warning.stream().equals(stream)),
        Property.TRUTH,
        () ->
            node.name()
                + " gives no warning of an overdue message in stream "
                + stream
                + " after "
                + waited / 1000
                + " s");
  }

  /** Returns an upper bound on a message's round trip without faults. */
  private long roundTripMillisMax() {
    long millis = 35_000;
    for (Schedule.Chain chain : world.schedule().chains()) {
      boolean isPeriodic = chain.cadence() == Schedule.Cadence.PERIODIC;
      millis += (isPeriodic ? chain.blockMillis() : 1_000) * (chain.finalityDepth() + 2L);
    }
    return millis;
  }

  /**
   * Returns whether an overdue-message warning names the chain to which its cause belongs. Also
   * returns false if it blames the remote chain or other validators although the node's own RPC has
   * been down, or its own chain halted, for more than {@link #DETECTION_MILLIS}.
   */
  private boolean namesRightChain(CampaignNode node, NodeProcess process, Overdue warning) {
    boolean isRemote = warning.cause() == Overdue.Cause.REMOTE_CHAIN;
    StakeTable named = isRemote ? node.chain().remote() : node.chain().validators();
    boolean blamesOthers = isRemote || warning.cause() == Overdue.Cause.VALIDATORS;
    return warning.chain().equals(named.rsm()) && !(blamesOthers && mustBeUnready(node, process));
  }

  private boolean isPossible(CampaignNode node, Observations observed, Overdue.Cause cause) {
    boolean isRpcFaulty =
        !faults.wereAllSound(node, LINGER_MILLIS)
            || faults.had(node, LINGER_MILLIS, Part.STUCK_FOLLOWER);
    return switch (cause) {
      // A node halts a stream when false blocks look like a reorg. The stream stays halted until
      // the RPC works well enough to confirm that the node's stored blocks are still canonical.
      case HALTED -> isRpcFaulty && mayLookLikeReorg(node, observed);
      case RPC -> isRpcFaulty || faults.had(node, LINGER_MILLIS, Part.NOISE);
      case NO_BLOCKS -> isRpcFaulty || faults.had(node, LINGER_MILLIS, Part.HALT);
      case FINALITY -> isRpcFaulty || faults.had(node, LINGER_MILLIS, Part.HALT, Part.CADENCE);
      case CLOCK -> faults.had(node, LINGER_MILLIS, Part.CLOCK);
      case TRANSACTIONS ->
          isRpcFaulty
              || faults.had(node, LINGER_MILLIS, Part.HALT, Part.SIGNER, Part.STUCK_SUBMITTER)
              || faults.hadNewRules(node, LINGER_MILLIS);
      case VALIDATORS, REMOTE_CHAIN -> true; // Checked in namesRightChain instead.
    };
  }

  /**
   * Records a violation if a health check fails without a cause. Valid causes are a recent start of
   * the node, and a recent fault that the node could not avoid by using its other RPC endpoints.
   */
  private void requireCause(
      CampaignNode node, NodeProcess process, Observations observed, Health health) {
    boolean isRpcFaulty = isHindered(node) || faults.had(node, LINGER_MILLIS, Part.STUCK_FOLLOWER);
    boolean isNew = faults.now() - process.startedMillis() < LINGER_MILLIS;
    boolean isJustified =
        switch (health.code()) {
          case "chain", "remote-not-served" ->
              isRpcFaulty || faults.had(node, LINGER_MILLIS, Part.HALT);
          case "chain-unseen" -> isRpcFaulty || isNew || faults.had(node, LINGER_MILLIS, Part.HALT);
          // If the chain makes no empty blocks or the clock is wrong, a node can't tell that its
          // RPC has stalled. Acks for bundles that it has not read then look like a forgery.
          case "forgery" ->
              isRpcFaulty
                  && (node.chain().spec().cadence() == Schedule.Cadence.NO_EMPTY
                      || faults.had(node, LINGER_MILLIS, Part.CLOCK));
          // On a chain without empty blocks, a wrong clock can make the remote validator set's
          // trusting period appear to be ending.
          case "trusting-period" ->
              node.chain().spec().cadence() == Schedule.Cadence.NO_EMPTY
                  && faults.had(node, LINGER_MILLIS, Part.CLOCK);
          case "history" -> isRpcFaulty;
          case "signer" -> faults.any(LINGER_MILLIS, fault -> failsSigner(node, fault));
          // A node cannot tell its own stale state from a halted chain or from wrong responses.
          case "follower" -> isRpcFaulty || faults.had(node, LINGER_MILLIS, Part.HALT);
          case "clock" -> faults.had(node, LINGER_MILLIS, Part.CLOCK);
          case "transactions", "submitter", "stream-waiting", "stream-cannot-deliver" ->
              isPossible(node, observed, Overdue.Cause.TRANSACTIONS);
          case "stream-halted" -> isPossible(node, observed, Overdue.Cause.HALTED);
          default -> false;
        };
    verdict.require(
        isJustified,
        Property.TRUTH,
        () -> node.name() + " reports not ready without cause: " + health);
  }

  /**
   * Returns whether the node recently had a wrong clock, or lacked a quorum of usable endpoints. An
   * endpoint still counts as usable if some of its requests fail at random, or if some show an
   * outdated head block, but not if both happen.
   */
  private boolean isHindered(CampaignNode node) {
    Predicate<Fault> isSerious =
        fault ->
            fault.part() != Part.NOISE
                && !(fault.is(Part.HEAD, Mode.LAG)
                    && fault.percent() < 100
                    && !faults.had(node, LINGER_MILLIS, Part.NOISE));
    long usable =
        node.endpoints().stream()
            .filter(endpoint -> !faults.had(endpoint, LivenessCheck.KEEP_UP_MILLIS, isSerious))
            .count();
    return usable < node.quorum() || faults.had(node, LINGER_MILLIS, Part.CLOCK);
  }

  private boolean mustBeUnready(CampaignNode node, NodeProcess process) {
    long since = faults.now() - DETECTION_MILLIS;
    Predicate<Fault> isLasting =
        fault -> fault.fromMillis() < since && fault.untilMillis() > faults.now();
    Predicate<Fault> isDown = fault -> fault.part() == Part.TRANSPORT && fault.mode() != Mode.LAG;
    long reachable =
        node.endpoints().stream()
            .filter(endpoint -> endpoint.faults().stream().noneMatch(isLasting.and(isDown)))
            .count();
    boolean isHalted =
        node.chain().spec().cadence() != Schedule.Cadence.NO_EMPTY
            && faults.wereAllSound(node, DETECTION_MILLIS)
            && faults.any(0, isLasting.and(fault -> node.has(fault, Part.HALT)));
    return process.startedMillis() < since && (reachable < node.quorum() || isHalted);
  }
}
