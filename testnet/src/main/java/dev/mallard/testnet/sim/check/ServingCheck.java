package dev.mallard.testnet.sim.check;

import dev.mallard.picsou.internal.c3b.receive.ServeBudget;
import dev.mallard.picsou.internal.journal.RecoveredDestination;
import dev.mallard.picsou.internal.journal.RecoveredSource;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.testnet.sim.spec.Clause;
import dev.mallard.testnet.sim.world.ChainPair;
import dev.mallard.testnet.sim.world.SimReplica;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks how replicas serve fetch requests from local peers that are catching up ([CATCH-1]). A
 * replica may send a bundle to a local peer once for each copy that it received from the source,
 * and once for each request by that peer. It may serve each peer an initial burst of requests, and
 * then one request per ack interval, so that catch-up traffic has a budget separate from live
 * traffic. {@link FetchCheck} checks the replicas that send the requests.
 */
final class ServingCheck extends PairCheck {
  /**
   * How many more copies of one bundle a replica may send to each peer, as broadcasts and as
   * responses to fetch requests.
   */
  private static final class Allowance {
    final int[] broadcasts;
    final int[] requested;

    Allowance(int nodes) {
      broadcasts = new int[nodes];
      requested = new int[nodes];
    }
  }

  private final long batch;
  private final long refillMillis;
  private final long budgetMax;
  private final int nodes;
  private final long[] budget;
  private final long[] refilledAt;
  private final Map<Long, Allowance> allowances = new HashMap<>();

  ServingCheck(ChainPair pair) {
    super(pair);
    this.batch = plan.c3b().fetchBatchBundles();
    this.refillMillis = plan.c3b().ackIntervalMillis();
    this.nodes = plan.nodes();
    this.budgetMax = (ServeBudget.BURST_REQUESTS + inFlight()) * batch;
    this.budget = new long[nodes * nodes];
    this.refilledAt = new long[nodes * nodes];
    Arrays.fill(budget, budgetMax);
  }

  /**
   * Returns how many fetch requests a replica may have accepted but not yet served, because it is
   * still reading their bundles from disk. The rate limit admits one request per {@code
   * refillMillis}, so this is the number admitted during the longest read, plus one.
   */
  private long inFlight() {
    return plan.machine().workMillis() / refillMillis + 1;
  }

  @Override
  public void onStart(
      SimReplica replica, RecoveredSource source, RecoveredDestination destination) {
    Arrays.fill(budget, replica.node() * nodes, (replica.node() + 1) * nodes, budgetMax);
  }

  @Override
  public void onArrival(int from, SimReplica to, PeerMessage message) {
    if (message instanceof PeerMessage.BundleMessage bundle && !to.isLocal(from)) {
      Allowance allowance = allowanceOf(to.node(), bundle.bundle().header().sequence());
      for (int peer = 0; peer < nodes; peer++) {
        allowance.broadcasts[peer]++;
      }
    } else if (message instanceof PeerMessage.FetchMessage fetch && to.isLocal(from)) {
      long last = Math.min(fetch.from() + fetch.count() - 1L, pair.bundles(1 - to.side()).count());
      for (long k = Math.max(1, fetch.from()); k <= last; k++) {
        allowanceOf(to.node(), k).requested[from]++;
      }
    }
  }

  @Override
  public void onSend(SimReplica from, int to, PeerMessage message) {
    if (message instanceof PeerMessage.BundleMessage bundle && from.isLocal(to)) {
      onCopy(from, to, bundle.bundle().header().sequence());
    }
  }

  private void onCopy(SimReplica from, int to, long sequence) {
    Allowance allowance = allowanceOf(from.node(), sequence);
    if (allowance.broadcasts[to] > 0) {
      allowance.broadcasts[to]--;
      return;
    }
    check(
        Clause.CATCH_1,
        allowance.requested[to] > 0,
        () ->
            text(
                "%s sends %s a copy of bundle %s that is neither a broadcast nor requested",
                from.name(), plan.nameOf(to), sequence));
    allowance.requested[to]--;
    onServed(from, to);
  }

  private void onServed(SimReplica from, int to) {
    int link = from.node() * nodes + to;
    long earned = (now() - refilledAt[link]) / refillMillis;
    refilledAt[link] += earned * refillMillis;
    budget[link] = Math.min(budgetMax, budget[link] + earned * batch) - 1;
    check(
        Clause.CATCH_1,
        budget[link] >= 0,
        () ->
            text(
                "%s serves %s more than %s bundles per %s ms",
                from.name(), plan.nameOf(to), batch, refillMillis));
  }

  private Allowance allowanceOf(int node, long sequence) {
    return allowances.computeIfAbsent(
        ((long) node << 40) | sequence, ignored -> new Allowance(nodes));
  }
}
