package dev.mallard.testnet.sim.check;

import dev.mallard.c3b.StreamReceiver;
import dev.mallard.c3b.receive.PendingBundle;
import dev.mallard.certify.Certifier;
import dev.mallard.replica.BridgeReplica;
import dev.mallard.replica.DestinationStream;
import dev.mallard.replica.SourceStream;
import dev.mallard.store.journal.CommitQueue;
import dev.mallard.store.kv.StoreLimits;
import dev.mallard.testnet.sim.spec.Clause;
import dev.mallard.testnet.sim.world.Pair;
import dev.mallard.testnet.sim.world.SimReplica;
import dev.mallard.testnet.sim.world.World;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Every queue and table behind the ports stays within its limit ([G-4], docs/LIMITS.md), whatever
 * Byzantine replicas pour in: what waits on the loops, on the workers and for the disk, what is not
 * verified yet, and what certification remembers.
 */
final class QueueCheck extends PairCheck {
  /** Heads of the chain, deliveries and readings that may wait on a loop. */
  private static final int CHAIN_NEWS_MAX = 64;

  private final int window;
  private final long windowBytes;
  private final int unquackedMax;
  private final int attestedMax;
  private final int completionsMax;
  private final int offeredMax;
  private final StoreLimits storeLimits;

  QueueCheck(Pair pair) {
    super(pair);
    this.window = plan.c3b().windowBundles();
    this.windowBytes = plan.c3b().windowBytes();
    this.unquackedMax = 2 * window + World.READING_BUNDLES_MAX;
    this.attestedMax = Certifier.KEPT_MAX + window + unquackedMax;
    this.offeredMax = pair.world().plan.queueMax();
    this.storeLimits = plan.storeLimits();
    this.completionsMax = 2 * unquackedMax + 4 * plan.nodes() + CHAIN_NEWS_MAX;
  }

  @Override
  public void onStep(SimReplica replica, BridgeReplica running) {
    Supplier<String> state = () -> state(replica.name(), running);
    check(Clause.G_4, isReceiverWithin(running.destination().core()), state);
    check(Clause.G_4, isWithin(running.source(), running.destination()), state);
    check(Clause.G_4, isWithin(replica.process().commits(), storeLimits), state);
  }

  /** Unverified bytes within two windows', but for a single bundle that is larger. */
  private boolean isReceiverWithin(StreamReceiver receiver) {
    return receiver.pendingBundles() <= 2 * window
        && receiver.unverifiedCopies() <= 2 * window * (1 + PendingBundle.ALTERNATES_MAX)
        && (receiver.unverifiedBytes() <= 2 * windowBytes || receiver.unverifiedCopies() == 1)
        && receiver.relaysRemembered() <= 2 * window;
  }

  private boolean isWithin(SourceStream source, DestinationStream destination) {
    return source.waiting() <= offeredMax + completionsMax
        && destination.waiting() <= offeredMax + completionsMax
        && source.bundlesWaiting() <= unquackedMax
        && source.attestedBundles() <= attestedMax;
  }

  /** What was in flight when the disk fell behind is written all the same. */
  private boolean isWithin(@Nullable CommitQueue commits, StoreLimits limits) {
    return commits == null
        || (commits.waitingCommits() <= limits.journalQueueCommitsMax() + completionsMax
            && commits.waitingBytes() <= limits.journalQueueBytesMax());
  }

  private static String state(String name, BridgeReplica running) {
    SourceStream source = running.source();
    StreamReceiver receiver = running.destination().core();
    return text(
        "%s has more than its limits allow: on its loops %s and %s, bundles waiting %s, attested %s, pending %s,"
            + " unverified %s with %s bytes, broadcasts remembered %s",
        name,
        source.waiting(),
        running.destination().waiting(),
        source.bundlesWaiting(),
        source.attestedBundles(),
        receiver.pendingBundles(),
        receiver.unverifiedCopies(),
        receiver.unverifiedBytes(),
        receiver.relaysRemembered());
  }
}
