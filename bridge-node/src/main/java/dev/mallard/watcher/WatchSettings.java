package dev.mallard.watcher;

import dev.mallard.operations.family.model.audit.Acknowledgement;
import dev.mallard.operations.family.model.audit.RouteBounds;
import dev.mallard.stake.RsmId;
import dev.mallard.watcher.route.ChosenAllowances;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The watcher's settings.
 *
 * @param quorum how many RPC endpoints of a chain must agree
 * @param clockMargin how far a chain's timestamps may be ahead of this machine's clock
 * @param grace how long an accepted entry may stay unverified, or an endpoint may fail, without an
 *     alert
 * @param pauseUnchecked how long an entry may stay unverified without a pause; empty for no limit
 * @param headAgeMax the age of its newest block from which an endpoint is stalled; zero for none
 * @param acknowledged the known shortfalls of locked tokens that the audits accept, for each pair
 *     of chains
 * @param ignored the connected chains that the watcher leaves out without an alert
 */
public record WatchSettings(
    int quorum,
    Duration poll,
    Duration auditInterval,
    Duration clockMargin,
    Duration grace,
    Optional<Duration> pauseUnchecked,
    Duration headAgeMax,
    Map<Set<RsmId>, List<Acknowledgement>> acknowledged,
    Set<RsmId> ignored,
    RouteBounds routeBounds,
    ChosenAllowances allowances) {
  public WatchSettings {
    acknowledged = Map.copyOf(acknowledged);
    ignored = Set.copyOf(ignored);
  }

  /**
   * Creates settings whose audits accept no shortfall of locked tokens, and that ignore no chain.
   */
  public WatchSettings(
      int quorum,
      Duration poll,
      Duration auditInterval,
      Duration clockMargin,
      Duration grace,
      Optional<Duration> pauseUnchecked,
      Duration headAgeMax) {
    this(
        quorum,
        poll,
        auditInterval,
        clockMargin,
        grace,
        pauseUnchecked,
        headAgeMax,
        Map.of(),
        Set.of(),
        RouteBounds.DEFAULT,
        ChosenAllowances.NONE);
  }

  /** Returns these settings with other shortfalls, ignored chains, route bounds and allowances. */
  public WatchSettings expecting(
      Map<Set<RsmId>, List<Acknowledgement>> shortfalls,
      Set<RsmId> unwatched,
      RouteBounds bounds,
      ChosenAllowances chosen) {
    return new WatchSettings(
        quorum,
        poll,
        auditInterval,
        clockMargin,
        grace,
        pauseUnchecked,
        headAgeMax,
        shortfalls,
        unwatched,
        bounds,
        chosen);
  }

  /** Returns whether an endpoint whose newest block has this time counts as stalled. */
  boolean isStalled(Instant head, Instant now) {
    return headAgeMax.isPositive() && head.isBefore(now.minus(headAgeMax));
  }
}
