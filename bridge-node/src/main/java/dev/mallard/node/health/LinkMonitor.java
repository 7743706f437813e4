package dev.mallard.node.health;

import dev.mallard.chain.BlockEntries;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.SendingProblem;
import dev.mallard.node.link.RemoteStatusQuery;
import dev.mallard.node.status.NodeStatus.Health;
import dev.mallard.node.status.NodeView;
import dev.mallard.node.status.Overdue;
import dev.mallard.picsou.internal.replica.BridgeReplica;
import dev.mallard.picsou.internal.replica.destination.DestinationStatus;
import dev.mallard.picsou.internal.replica.destination.DestinationStream;
import dev.mallard.picsou.internal.replica.source.SourceStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Produces the health checks and overdue warnings of the pair of streams with one remote chain.
 * Thread-safe.
 */
final class LinkMonitor {

  private final BridgeReplica replica;
  private final RemoteStatusQuery remote;
  private final ChainStatus chainStatus;
  private final StreamAges ages;
  private final LinkHealth health;
  private final PruningHealth pruning;
  private final RemoteExecution execution;
  private final OverdueWatch overdue;
  private final boolean isBetweenLedgers;

  /**
   * The index up to which outgoing entries may get a receipt. The later entries that were read
   * neither paid a fee nor asked for one. Confined to the follower's thread.
   */
  private long newestWithReceipt;

  /**
   * Creates a monitor for a replica that has not started yet.
   *
   * @param isBetweenLedgers whether both chains are crash-fault ledgers; their nodes are assumed
   *     honest, so the checks for forged entries are skipped
   */
  LinkMonitor(
      BridgeReplica replica,
      RemoteStatusQuery remote,
      ChainStatus chainStatus,
      PruningHealth pruning,
      StreamAges ages,
      int waitSecondsMax,
      boolean isBetweenLedgers) {
    this.replica = replica;
    this.chainStatus = chainStatus;
    this.remote = remote;
    this.execution =
        new RemoteExecution(replica.source().stream(), remote::request, remote::executedTo);
    this.ages = ages;
    this.health = new LinkHealth(chainStatus, execution::executed, ages, waitSecondsMax);
    this.pruning = pruning;
    this.overdue = new OverdueWatch(chainStatus, execution);
    this.isBetweenLedgers = isBetweenLedgers;
    this.newestWithReceipt = replica.recovered().cursor().map(OutboxCursor::count).orElse(0L);
  }

  BridgeReplica replica() {
    return replica;
  }

  PruningHealth pruning() {
    return pruning;
  }

  /** Called when the follower has read the given blocks of the Outbox. */
  void onRead(List<BlockEntries> blocks) {
    blocks.stream()
        .flatMap(block -> block.entries().stream())
        .filter(entry -> entry.fee().signum() > 0 || entry.has(OutboxEntry.RECEIPT))
        .forEach(entry -> newestWithReceipt = entry.index());
    if (!isBetweenLedgers) {
      chainStatus
          .heads()
          .ifPresent(at -> execution.onRead(blocks, at.finalized().timestampSeconds()));
    }
  }

  /** Records the number of entries that the Inbox has accepted at the newest block. */
  void onAccepted(long count) {
    ages.onInbox(count);
  }

  /** Records the number of entries that the Outbox has at the newest block. */
  void onSent(long count) {
    overdue.onSent(count);
  }

  /**
   * Asks the remote chain's nodes about the status of messages, if a query or a retry is due.
   * Called on the follower's thread after each poll.
   */
  void onPoll(long nowMillis) {
    countWaitingReceipts();
    if (!isBetweenLedgers) {
      long reported = chainStatus.reported(replica.source().stream());
      execution.onPoll(() -> replica.source().status().count(), reported, nowMillis);
    }
    remote.retryDue();
    if (ages.isPollDue()) {
      SourceStatus source = replica.source().status();
      DestinationStatus destination = replica.destination().status();
      ages.poll(
          source.count(),
          chainStatus.reported(source.stream()),
          destination.held() > destination.delivered());
    }
  }

  /**
   * Counts outgoing messages as having their receipt if this node holds that receipt and is
   * postponing its delivery on purpose. Health checks then do not take the wait for a stall.
   */
  private void countWaitingReceipts() {
    long held = replica.destination().receiptsHeldTo();
    if (held > 0) {
      SourceStatus source = replica.source().status();
      chainStatus.onReported(
          source.stream(),
          held >= newestWithReceipt ? source.count() : Math.min(held, source.count()));
    }
  }

  List<Health> healthChecks(Optional<SendingProblem> sending, NodeClock clock) {
    long now = clock.nowMillis();
    SourceStatus source = replica.source().status();
    DestinationStream destination = replica.destination();
    List<Health> checks = new ArrayList<>();
    chainStatus.trustHealth(source.stream().destination(), clock).ifPresent(checks::add);
    Optional<Health> history = pruning.check(now);
    history.ifPresent(checks::add);
    if (!isBetweenLedgers) { // For two ledgers, LedgerLinkWatch reports mismatched streams.
      boolean isCurrent =
          pruning.isReading()
              && source.halted().isEmpty()
              && chainStatus.isCurrent(source.readBlock(), now);
      // A lagging RPC that keeps returning new blocks makes this node look up to date. To avoid a
      // false forgery alarm, also check the finalized block's timestamp against the wall clock.
      long wall = clock.wallMillis();
      health
          .forgedOutgoing(
              source, isCurrent, waited -> chainStatus.isFinalizedAfter(wall - waited), now)
          .ifPresent(checks::add);
      LinkHealth.forgedIncoming(destination.stream(), destination.inbox().divergence())
          .ifPresent(checks::add);
    }
    checks.add(health.source(source, now));
    checks.add(health.destination(destination.status(), sending, now));
    chainStatus
        .events(source.stream())
        .notice(destination.stream(), chainStatus.rpcKey(), now)
        .ifPresent(checks::add);
    return checks;
  }

  List<Overdue> overdue(Optional<SendingProblem> sending, NodeClock clock) {
    long now = clock.nowMillis();
    Optional<ChainStatus.Fault> reading =
        chainStatus
            .readFault(now)
            .or(() ->
                pruning
                    .check(now)
                    .map(check -> new ChainStatus.Fault(Overdue.Cause.RPC, check.finding())));
    Optional<Health> wrongClock =
        chainStatus.clockHealth(replica.source().stream().destination(), clock);
    return overdue
        .find(
            replica.source().status(),
            replica.destination().status(),
            new OverdueWatch.Findings(reading, wrongClock, sending),
            now)
        .stream()
        .map(late -> late.withWait(health.age(late.stream(), late.waitedMillis())))
        .toList();
  }

  List<NodeView.StreamWait> waits(long nowMillis) {
    return List.of(
        health.wait(replica.source().status(), nowMillis),
        health.wait(replica.destination().status(), nowMillis));
  }
}
