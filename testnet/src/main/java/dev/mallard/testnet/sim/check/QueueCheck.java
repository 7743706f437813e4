package dev.mallard.testnet.sim.check;

import dev.mallard.picsou.internal.c3b.StreamReceiver;
import dev.mallard.picsou.internal.c3b.receive.PendingBundle;
import dev.mallard.picsou.internal.certify.Certifier;
import dev.mallard.picsou.internal.journal.CommitQueue;
import dev.mallard.picsou.internal.kv.StoreLimits;
import dev.mallard.picsou.internal.replica.BridgeReplica;
import dev.mallard.picsou.internal.replica.destination.DestinationStream;
import dev.mallard.picsou.internal.replica.source.SourceStream;
import dev.mallard.testnet.sim.spec.Clause;
import dev.mallard.testnet.sim.world.ChainPair;
import dev.mallard.testnet.sim.world.SimReplica;
import dev.mallard.testnet.sim.world.World;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a replica's main queues and in-memory collections stay within their limits ([G-4]),
 * even when Byzantine replicas flood a node. It covers the event loops' tasks, the commits that
 * wait for the disk, the bundles that wait to be sent or verified, and the attestations collected
 * for certificates.
 */
final class QueueCheck extends PairCheck {
  /**
   * The number of tasks that an event loop may have queued for new chain heads, delivery results
   * and Outbox reads, in addition to its other tasks.
   */
  private static final int CHAIN_EVENTS_MAX = 64;

  private final int window;
  private final long windowBytes;
  private final int unquackedMax;
  private final int attestedMax;
  private final int completionsMax;
  private final int offeredMax;
  private final StoreLimits storeLimits;

  QueueCheck(ChainPair pair) {
    super(pair);
    this.window = plan.c3b().windowBundles();
    this.windowBytes = plan.c3b().windowBytes();
    this.unquackedMax = 2 * window + World.READING_BUNDLES_MAX;
    this.attestedMax = Certifier.KEPT_MAX + window + unquackedMax;
    this.offeredMax = pair.world().plan.queueMax();
    this.storeLimits = plan.storeLimits();
    this.completionsMax = 2 * unquackedMax + 4 * plan.nodes() + CHAIN_EVENTS_MAX;
  }

  @Override
  public void onStep(SimReplica replica, BridgeReplica running) {
    Supplier<String> state = () -> state(replica.name(), running);
    check(Clause.G_4, isReceiverWithin(running.destination().core()), state);
    check(Clause.G_4, isWithin(running.source(), running.destination()), state);
    check(Clause.G_4, isWithin(replica.process().commits(), storeLimits), state);
  }

  /**
   * Returns whether the bundles that the receiver keeps in memory are within their limits.
   * Unverified bundles may take up more than twice the send window's bytes only if there is just
   * one of them.
   */
  private boolean isReceiverWithin(StreamReceiver receiver) {
    return receiver.pendingBundles() <= 2 * window
        && receiver.unverifiedCopies() <= 2 * window * (1 + PendingBundle.ALTERNATES_MAX)
        && (receiver.unverifiedBytes() <= 2 * windowBytes || receiver.unverifiedCopies() == 1)
        && receiver.trackedRelays() <= 2 * window;
  }

  private boolean isWithin(SourceStream source, DestinationStream destination) {
    return source.waiting() <= offeredMax + completionsMax
        && destination.waiting() <= offeredMax + completionsMax
        && source.bundlesWaiting() <= unquackedMax
        && source.attestedBundles() <= attestedMax;
  }

  /**
   * Returns whether the journal's commit queue is null or within its limits. The number of commits
   * may exceed the configured limit by {@code completionsMax}, because tasks that were already
   * running when the queue filled up still commit their results.
   */
  private boolean isWithin(@Nullable CommitQueue commits, StoreLimits limits) {
    return commits == null
        || (commits.waitingCommits() <= limits.journalQueueCommitsMax() + completionsMax
            && commits.waitingBytes() <= limits.journalQueueBytesMax());
  }

  private static String state(String name, BridgeReplica running) {
    SourceStream source = running.source();
    StreamReceiver receiver = running.destination().core();
    return text(
        "%s exceeds its limits: event loop queues %s and %s, bundles waiting %s, attested %s,"
            + " pending %s, unverified %s with %s bytes, tracked relays %s",
        name,
        source.waiting(),
        running.destination().waiting(),
        source.bundlesWaiting(),
        source.attestedBundles(),
        receiver.pendingBundles(),
        receiver.unverifiedCopies(),
        receiver.unverifiedBytes(),
        receiver.trackedRelays());
  }
}
