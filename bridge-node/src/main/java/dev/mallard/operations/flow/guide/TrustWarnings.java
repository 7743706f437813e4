package dev.mallard.operations.flow.guide;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;
import static dev.mallard.operations.family.chain.ChainNames.chainTitle;

import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.guide.OldContracts;
import dev.mallard.operations.family.model.guide.QuoteCode;
import dev.mallard.operations.family.model.trust.SetTrust;
import dev.mallard.stake.RsmId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Builds the warnings that a sender needs about both chains' contract versions and trusted
 * validator sets.
 */
public final class TrustWarnings {

  private TrustWarnings() {}

  /**
   * Returns warnings about outdated contracts, expired validator sets and announced replacements.
   *
   * @param onSource the status of the destination's validator set, as the source's contracts hold
   *     it
   * @param onDestination the status of the source's validator set on the destination; empty if the
   *     destination is unreachable
   * @param isDeposit whether the tokens leave their origin chain. If false, they return to it, and
   *     none of the warnings is fatal
   */
  public static List<Finding> of(
      SetTrust onSource, Optional<SetTrust> onDestination, boolean isDeposit) {
    List<SetTrust> both = Stream.concat(Stream.of(onSource), onDestination.stream()).toList();
    List<Finding> warnings = new ArrayList<>();
    Set<OldContracts> named = new HashSet<>();
    for (SetTrust set : both) {
      set.oldContracts()
          .filter(named::add)
          .ifPresent(old -> warnings.add(oldContracts(set.chain(), old)));
    }
    for (SetTrust set : both) {
      boolean isOnSource = set.chain().equals(onSource.chain());
      if (set.isExpired()) {
        warnings.add(expired(set, isOnSource, isDeposit));
      }
      if (set.notice().isLapsed()) {
        warnings.add(lapsed(set, isDeposit));
      } else {
        set.notice()
            .readyAt()
            .ifPresent(readyAt -> warnings.add(announced(set, readyAt, isDeposit)));
      }
    }
    // The newest of the source's validator sets that the destination has confirmed has expired. If
    // the destination was read and its Inbox's set has expired too, that is reported above. If the
    // Inbox's set is still valid, the destination has a later set, whose confirmation has not
    // reached the source yet. That stops only deposits.
    if (onSource.ownSetExpiredAt().isPresent()
        && onDestination.map(set -> isDeposit && !set.isExpired()).orElse(true)) {
      warnings.add(unconfirmed(onSource, isDeposit));
    }
    if (onSource.notice().isOnlyRemote() && onDestination.filter(SetTrust::isAnnounced).isEmpty()) {
      warnings.add(remoteAnnouncement(onSource, isDeposit));
    }
    return warnings;
  }

  /**
   * Returns a token route's warnings about outdated contracts, expired validator sets and announced
   * replacements. They differ from those of {@link #of} if the newest of the source's validator
   * sets that the destination has confirmed has expired. The TokenBridge then refuses only
   * deposits, but a route refuses every transfer, even to the chain that locks the token.
   */
  static List<Finding> ofRoute(SetTrust onSource, SetTrust onDestination, boolean isDeposit) {
    List<Finding> warnings = new ArrayList<>(of(onSource, Optional.of(onDestination), isDeposit));
    if (!isDeposit && onSource.ownSetExpiredAt().isPresent()) {
      warnings.add(unconfirmed(onSource, /* isDeposit= */ true));
    }
    if (!onSource.notice().isLapsed() && !onDestination.notice().isLapsed()) {
      String exit =
          "Unless you trust that administrator, send your tokens to the chain that locks them, if the route has one.";
      warnings.replaceAll(one -> one.is(QuoteCode.SET_REPLACEMENT) ? one.withRemedy(exit) : one);
    }
    return warnings;
  }

  private static Finding oldContracts(RsmId chain, OldContracts old) {
    return QuoteCode.OLD_CONTRACTS.warning(
        (chainTitle(chain) + " has version " + old.version())
            + (" contracts: " + old.weaknesses().getFirst() + "."),
        "`mallard audit` lists all weaknesses. If the bridge has a successor, move there: between"
            + " EVM chains, with `mallard migrate`; for Algorand, see \"Move to a successor\" in"
            + " docs/operate/ALGORAND.md.");
  }

  private static Finding expired(SetTrust set, boolean isOnSource, boolean isDeposit) {
    String expired =
        ("The validator set of "
                + chainLabel(set.remote())
                + " expired on "
                + chainLabel(set.chain()))
            + (" at " + set.trustedUntil().orElseThrow());
    if (isOnSource && !isDeposit) {
      return QuoteCode.SET_EXPIRED.warning(
          expired + ". That only affects refunds: none can come back.",
          "If the transfer fails, its refund waits until the administrator replaces the set.");
    }
    return QuoteCode.SET_EXPIRED.errorIf(
        isDeposit,
        expired
            + (isOnSource
                ? ", so no tokens or refunds can come back."
                : ", so nothing can be delivered to the destination chain."),
        isDeposit
            ? "Deposit nothing until the administrator has replaced the set."
            : "Delivery resumes once the administrator replaces the set.");
  }

  private static Finding unconfirmed(SetTrust set, boolean isDeposit) {
    return QuoteCode.SET_EXPIRED.errorIf(
        isDeposit,
        ("The last validator set of "
                + chainLabel(set.chain())
                + " that "
                + chainLabel(set.remote()))
            + (" has confirmed expired at " + set.ownSetExpiredAt().orElseThrow())
            + (isDeposit
                ? ", so the bridge accepts no deposits."
                : ", so delivery may have stopped."),
        ("Wait until " + chainLabel(set.remote()) + " has a later set, and its confirmation")
            + (" has been delivered to " + chainLabel(set.chain()) + "."));
  }

  private static Finding lapsed(SetTrust set, boolean isFatal) {
    return QuoteCode.SET_REPLACEMENT.errorIf(
        isFatal,
        ("The announcement on " + chainLabel(set.chain()) + " to replace the validator set of ")
            + (chainLabel(set.remote())
                + " lapsed at "
                + set.notice().lapsesAt().orElseThrow()
                + "."),
        "Deposits stay closed until it is withdrawn, which any account can do with `mallard council"
            + (" call Outbox.withdrawReplacement " + set.remote() + " --at " + set.chain() + "`."));
  }

  /**
   * Returns the warning for a validator set replacement that the destination has reported to the
   * source, but that the destination's contracts do not confirm. Either the destination is
   * unreachable, or its announcement has ended and the source has not learned that yet.
   */
  private static Finding remoteAnnouncement(SetTrust set, boolean isFatal) {
    return QuoteCode.SET_REPLACEMENT.errorIf(
        isFatal,
        ("The administrator of " + chainLabel(set.remote()))
            + (" has announced a replacement of the validator set of " + chainLabel(set.chain()))
            + ", so the bridge accepts no deposits.",
        "`mallard audit` shows whether the announcement still stands. If so, return your wrapped"
            + " tokens to their origin chain unless you trust that administrator.");
  }

  private static Finding announced(SetTrust set, Instant readyAt, boolean isFatal) {
    return QuoteCode.SET_REPLACEMENT.errorIf(
        isFatal,
        "The administrator of "
            + chainLabel(set.chain())
            + " has announced a replacement of the validator set of "
            + chainLabel(set.remote())
            + ", possible from "
            + readyAt
            + (isFatal ? "; Mallard accepts no deposits meanwhile." : "."),
        "Unless you trust that administrator, return your wrapped tokens to their origin chain"
            + " before then.");
  }
}
