package dev.mallard.evm.transfer;

import static dev.mallard.chain.evm.ContractsFeature.SHARED_NOTICE;

import dev.mallard.evm.client.RemoteSetStatus;
import dev.mallard.evm.client.ReplacementNotice;
import dev.mallard.guide.Quote;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Builds the warnings that a sender needs about both chains' contract versions and trusted
 * validator sets.
 */
final class TrustWarnings {
  static final String OLD_CONTRACTS = "old-contracts";
  private static final String REPLACEMENT = "set-replacement";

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
  static List<Quote.Warning> of(
      RemoteSetStatus onSource, Optional<RemoteSetStatus> onDestination, boolean isDeposit) {
    List<RemoteSetStatus> both =
        Stream.concat(Stream.of(onSource), onDestination.stream()).toList();
    List<Quote.Warning> warnings = new ArrayList<>();
    both.stream()
        .filter(set -> !set.version().weaknesses().isEmpty())
        .min(Comparator.comparingLong(set -> set.version().major()))
        .ifPresent(set -> warnings.add(oldContracts(set)));
    // If both chains support SHARED_NOTICE, the source refuses deposits once it learns that the
    // destination has announced a validator set replacement. The warning is fatal even while that
    // report is still in flight.
    boolean isShared = both.stream().allMatch(set -> set.version().has(SHARED_NOTICE));
    for (RemoteSetStatus set : both) {
      boolean isOnSource = set.chain() == onSource.chain();
      if (set.isExpired()) {
        warnings.add(expired(set, isOnSource, isDeposit));
      }
      boolean isFatal = isDeposit && (isOnSource || isShared);
      if (set.isLapsed()) {
        warnings.add(lapsed(set.notice(), isFatal));
      } else {
        set.notice().readyAt().ifPresent(readyAt -> warnings.add(announced(set, readyAt, isFatal)));
      }
    }
    if (onSource.notice().isOnlyRemote()
        && onDestination.flatMap(set -> set.notice().readyAt()).isEmpty()) {
      warnings.add(remoteAnnouncement(onSource.notice(), isDeposit));
    }
    return warnings;
  }

  private static Quote.Warning oldContracts(RemoteSetStatus set) {
    return new Quote.Warning(
        OLD_CONTRACTS,
        QuoteWarnings.sentence(
            "chain "
                + set.chain()
                + " has version "
                + (set.version().protectsHolders() ? set.version() : "1")
                + " contracts: "
                + set.version().weaknesses().getFirst()),
        "If the bridge has a successor, move there with `mallard migrate`.",
        false);
  }

  private static Quote.Warning expired(RemoteSetStatus set, boolean isOnSource, boolean isDeposit) {
    return new Quote.Warning(
        "set-expired",
        QuoteWarnings.sentence(
            set.describeExpiry()
                + (isOnSource
                    ? ", so no tokens or refunds can come back"
                    : ", so nothing can be delivered to the destination chain")),
        isDeposit
            ? "Deposit nothing until the administrator has replaced the set."
            : "Delivery resumes once the administrator replaces the set.",
        isDeposit);
  }

  private static Quote.Warning lapsed(ReplacementNotice notice, boolean isFatal) {
    return new Quote.Warning(
        REPLACEMENT,
        QuoteWarnings.sentence(notice.describeLapse()),
        QuoteWarnings.sentence(notice.describeWithdrawal()),
        isFatal);
  }

  /**
   * Returns the warning for a validator set replacement that the destination has reported to the
   * source, but that the destination's contracts do not confirm. Either the destination is
   * unreachable, or its announcement has ended and the source has not learned that yet.
   */
  private static Quote.Warning remoteAnnouncement(ReplacementNotice notice, boolean isFatal) {
    return new Quote.Warning(
        REPLACEMENT,
        QuoteWarnings.sentence(notice.describeRemote()),
        "`mallard audit` shows whether the announcement still stands. If so, return your wrapped"
            + " tokens to their origin chain unless you trust that administrator.",
        isFatal);
  }

  private static Quote.Warning announced(RemoteSetStatus set, BigInteger readyAt, boolean isFatal) {
    return new Quote.Warning(
        REPLACEMENT,
        "The administrator of chain "
            + set.chain()
            + " has announced a replacement of the validator set of chain "
            + set.remote()
            + ", possible from "
            + RemoteSetStatus.time(readyAt)
            + (isFatal ? "; the bridge accepts no deposits meanwhile." : "."),
        "Unless you trust that administrator, return your wrapped tokens to their origin chain"
            + " before then.",
        isFatal);
  }
}
