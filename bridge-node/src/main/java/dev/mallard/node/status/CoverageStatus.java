package dev.mallard.node.status;

import dev.mallard.operations.family.model.guide.StakeCoverage;
import dev.mallard.operations.family.model.guide.StakeSource;
import java.math.BigDecimal;
import java.util.Optional;

/**
 * A node's latest reading of the share of its chain's stake that runs a bridge node.
 *
 * @param coverage empty until a read succeeds; it has amounts only while they are current
 * @param readMillis the wall-clock time of the last successful read; 0 if there was none
 * @param reason a clause on why the node has no current reading; empty if it has one
 * @param failure the error of the last read, which may quote an RPC URL; empty if it succeeded
 */
public record CoverageStatus(
    Optional<StakeCoverage> coverage, long readMillis, String reason, String failure) {
  /** The status of a chain that has no StakeRegistry, such as an etcd cluster or a ledger. */
  public static final CoverageStatus NO_REGISTRY =
      new CoverageStatus(Optional.empty(), 0, "the chain has no stake registry", "");

  /** The status before the first read. */
  public static final CoverageStatus UNREAD =
      new CoverageStatus(Optional.empty(), 0, "the node has not read it yet", "");

  /** Whether there is a share to show. */
  public enum State {
    KNOWN,
    UNKNOWN,
    /** The validators post bonds, so the set is independent of the chain's consensus. */
    INDEPENDENT
  }

  /** Returns the status after a successful read. */
  public static CoverageStatus of(StakeCoverage coverage, long readMillis) {
    return new CoverageStatus(Optional.of(coverage), readMillis, "", "");
  }

  /**
   * Returns this status without its stake amounts, because they are out of date. The source of the
   * validators' weights, such as bonds, is retained, because a registry cannot change it.
   */
  public CoverageStatus outdated(String newReason, String newFailure) {
    return new CoverageStatus(
        source().map(kind -> new StakeCoverage(kind, Optional.empty())),
        readMillis,
        newReason,
        newFailure);
  }

  /** Returns the source of the validators' weights, once the node has read it. */
  public Optional<StakeSource> source() {
    return coverage.map(StakeCoverage::source);
  }

  /** Returns the covered share between 0 and 1, if it is known and current. */
  public Optional<BigDecimal> share() {
    return coverage.flatMap(StakeCoverage::share);
  }

  /** Returns whether the share is known, unknown or does not apply. */
  public State state() {
    if (source().equals(Optional.of(StakeSource.BONDS))) {
      return State.INDEPENDENT;
    }
    return share().isPresent() ? State.KNOWN : State.UNKNOWN;
  }

  /** Returns a sentence for users, without a capital letter, a full stop or quoted errors. */
  public String describe() {
    if (state() != State.UNKNOWN) {
      return coverage.orElseThrow().describe();
    }
    return "the share of the chain's stake that runs a bridge node is unknown: "
        + (reason.isEmpty()
            ? "the stake source's amounts are missing, stale or inconsistent"
            : reason);
  }
}
