package dev.mallard.operations.evm.issuer;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.evm.internal.contracts.PayoutEvent.Kind;
import dev.mallard.contracts.TokenRoute;
import dev.mallard.operations.evm.port.EvmDeployment;
import dev.mallard.operations.evm.route.RouteIntake;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.chain.ListedApplications;
import dev.mallard.operations.family.model.audit.AuditReport;
import dev.mallard.operations.family.model.audit.RouteBounds;
import dev.mallard.operations.family.model.audit.RouteReport;
import dev.mallard.operations.family.model.audit.RouteVerdict;
import dev.mallard.operations.family.model.route.RouteLink;
import dev.mallard.operations.flow.audit.Audit;
import dev.mallard.operations.flow.audit.SnapshotSeries;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;

/**
 * A route's unfinished transfers, according to the audits of all its connections.
 *
 * @param amounts the whole tokens of each transfer that is neither paid nor refunded, by its ID
 * @param mismatches the losses and wrong links that the audits have found
 * @param unverified the checks that they could not decide, which may hide open transfers
 * @param notFinal the chains on which a reorg could still add an open transfer
 */
public record OpenTransfers(
    SequencedMap<String, BigDecimal> amounts,
    SequencedSet<String> mismatches,
    SequencedSet<String> unverified,
    SequencedSet<String> notFinal) {
  /** The events by which a route stops transfers with a chain, or pays or refunds a transfer. */
  private static final List<Hash32> ENDINGS =
      List.of(
          RouteIntake.topicOf(TokenRoute.OPENSET_EVENT),
          Kind.PAID.topic(),
          Kind.REFUNDED.topic(),
          Kind.RELEASED.topic());

  /** Audits the route, whether or not it is listed. */
  public static OpenTransfers of(Chains chains, LinkedRoute route, RouteBounds bounds)
      throws IOException {
    OpenTransfers open =
        new OpenTransfers(
            new LinkedHashMap<>(),
            new LinkedHashSet<>(),
            new LinkedHashSet<>(),
            new LinkedHashSet<>());
    open.checkFinality(route);
    for (RouteEnd one : route.ends()) {
      for (RouteEnd other : route.ends()) {
        if (one.id().value() < other.id().value()
            && (hasCarried(one, other) || hasCarried(other, one))) {
          open.add(
              Audit.run(
                  series(chains, one, other, bounds),
                  series(chains, other, one, bounds),
                  Optional.empty(),
                  List.of()));
        }
      }
    }
    open.checkFinality(route);
    return open;
  }

  /**
   * Records the chains that have one of the {@link #ENDINGS} in a block that is not final. It runs
   * both before and after the audits, so that they cannot rely on an event that a reorg removes
   * meanwhile.
   */
  private void checkFinality(LinkedRoute route) throws IOException {
    for (RouteEnd end : route.ends()) {
      if (!isFinal(end)) {
        notFinal.add(chainLabel(end.id()));
      }
    }
  }

  private static boolean hasCarried(RouteEnd end, RouteEnd peer) {
    RouteLink link = end.links().get(peer.id());
    return link != null && link.isPermanent();
  }

  private static SnapshotSeries series(
      Chains chains, RouteEnd end, RouteEnd other, RouteBounds bounds) throws IOException {
    var file = end.chain().file().with(ListedApplications.NONE.withRoute(end.address()));
    return new SnapshotSeries(EvmDeployment.in(chains, file), other.id(), bounds);
  }

  private void add(AuditReport report) {
    for (RouteReport route : report.routes()) {
      route
          .openTransfers()
          .forEach((id, units) -> amounts.put(id, new BigDecimal(units, route.decimals())));
    }
    for (RouteVerdict verdict : report.routeVerdicts()) {
      mismatches.addAll(verdict.mismatches());
      unverified.addAll(verdict.unverified());
    }
  }

  private static boolean isFinal(RouteEnd end) throws IOException {
    var blocks = end.chain().chain().blocks();
    long first =
        end.chain()
            .finalizedHead()
            .map(head -> head.ref().number() + 1)
            .orElse(end.chain().file().deploymentBlock());
    long newest = blocks.blockNumber();
    return first > newest
        || blocks.logs(List.of(end.address()), List.of(ENDINGS)).all(first, newest).isEmpty();
  }
}
