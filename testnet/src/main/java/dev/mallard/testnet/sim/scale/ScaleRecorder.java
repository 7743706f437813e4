package dev.mallard.testnet.sim.scale;

import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.picsou.internal.wire.MessageSize;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.testnet.sim.plan.SimPlan;
import dev.mallard.testnet.sim.trace.Trace;
import dev.mallard.testnet.sim.world.ChainPair;
import dev.mallard.testnet.sim.world.Checker;
import dev.mallard.testnet.sim.world.FinalizedBundles;
import dev.mallard.testnet.sim.world.SimReplica;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;

/**
 * Counts the messages that honest replicas send, and measures the time until the last honest
 * destination replica holds each bundle.
 */
final class ScaleRecorder implements Checker {
  private record Sum(long messages, long bytes) {
    Sum plus(Sum other) {
      return new Sum(messages + other.messages, bytes + other.bytes);
    }
  }

  private final ChainPair pair;
  private final Map<Trace.Kind, Sum> sums = new EnumMap<>(Trace.Kind.class);
  private final List<Map<Long, Integer>> crossings = List.of(new HashMap<>(), new HashMap<>());
  private final List<Map<Long, Long>> heldAt = List.of(new HashMap<>(), new HashMap<>());

  private long laterControl;

  ScaleRecorder(ChainPair pair) {
    this.pair = pair;
  }

  @Override
  public void onSend(SimReplica from, int to, PeerMessage message) {
    long bytes = MessageSize.bytes(message);
    if (message instanceof PeerMessage.BundleMessage bundle) {
      bytes -= bundle.bundle().body().sizeBytes();
      if (!from.isLocal(to)) {
        crossings.get(from.side()).merge(bundle.bundle().header().sequence(), 1, Integer::sum);
      }
    } else if (isPastFirstBundle(message)) {
      laterControl++;
    }
    sums.merge(pair.trace().kindOf(from.node(), to, message), new Sum(1, bytes), Sum::plus);
  }

  /**
   * Returns whether the source chain has finalized at least two bundles of the stream that the
   * message is about.
   */
  private boolean isPastFirstBundle(PeerMessage message) {
    boolean isOfFirst = message.subject().equals(Optional.of(pair.bundles(0).stream()));
    return pair.bundles(isOfFirst ? 0 : 1).count() > 1;
  }

  @Override
  public void onDurable(SimReplica replica, StoreWrite write) {
    if (write instanceof StoreWrite.Inbound inbound) {
      heldAt.get(1 - replica.side()).put(inbound.bundle().sequence(), pair.time().now());
    }
  }

  /** Returns the measurements of both streams. Call it at the end of the run. */
  ScaleRow row(ScaleStakes stakes, int silentPercent, long runMillis) {
    SimPlan plan = pair.plan();
    return new ScaleRow(
        plan.nodes() / 2,
        stakes,
        silentPercent,
        plan.nodes() - plan.byzantine().size(),
        pair.bundles(0).count() + pair.bundles(1).count(),
        crossings.stream().flatMap(ofStream -> ofStream.values().stream()).reduce(0, Math::max),
        byKind(Sum::messages),
        byKind(Sum::bytes),
        laterControl,
        heldMillis(50),
        heldMillis(99),
        heldMillis(100),
        runMillis);
  }

  private Map<String, Long> byKind(ToLongFunction<Sum> figure) {
    Map<String, Long> figures = new TreeMap<>();
    sums.forEach((kind, sum) -> figures.put(kind.label(), figure.applyAsLong(sum)));
    return figures;
  }

  /**
   * Returns the given percentile of the time from a bundle's finalization until the last honest
   * destination replica holds it.
   */
  private long heldMillis(int percent) {
    long[] sorted =
        LongStream.concat(heldMillis(pair.bundles(0), 0), heldMillis(pair.bundles(1), 1))
            .sorted()
            .toArray();
    return sorted.length == 0
        ? 0
        : sorted[Math.min(sorted.length - 1, sorted.length * percent / 100)];
  }

  private LongStream heldMillis(FinalizedBundles bundles, int side) {
    return heldAt.get(side).entrySet().stream()
        .mapToLong(held -> held.getValue() - bundles.finalizedAt(held.getKey()));
  }
}
