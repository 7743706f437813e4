package dev.mallard.evm.transfer;

import dev.mallard.evm.client.RemoteSetStatus;
import dev.mallard.guide.Quote;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What a sender must know of the contracts' version and the validator sets of both chains. */
final class TrustWarnings {
  static final String OLD_CONTRACTS = "old-contracts";

  private TrustWarnings() {}

  /**
   * @param here the sending chain's view of the other one's set
   * @param there the reverse; empty if that chain is unreachable
   * @param isDeposit whether the tokens are locked here; otherwise they return to their origin
   *     chain, which is never refused
   */
  static List<Quote.Warning> of(
      RemoteSetStatus here, Optional<RemoteSetStatus> there, boolean isDeposit) {
    List<RemoteSetStatus> both = Stream.concat(Stream.of(here), there.stream()).toList();
    List<Quote.Warning> warnings = new ArrayList<>();
    both.stream()
        .filter(set -> !set.version().protectsHolders())
        .findFirst()
        .ifPresent(set -> warnings.add(version1(set)));
    for (RemoteSetStatus set : both) {
      boolean isHere = set.chain() == here.chain();
      if (set.isExpired()) {
        warnings.add(expired(set, isHere, isDeposit));
      }
      set.replaceableAt()
          .ifPresent(readyAt -> warnings.add(announced(set, readyAt, isHere && isDeposit)));
    }
    return warnings;
  }

  private static Quote.Warning version1(RemoteSetStatus set) {
    return new Quote.Warning(
        OLD_CONTRACTS,
        QuoteWarnings.sentence(
            "chain "
                + set.chain()
                + " has version 1 contracts: "
                + set.version().weaknesses().getFirst()),
        "If the bridge has a successor, move there with `mallard migrate`.",
        false);
  }

  private static Quote.Warning expired(RemoteSetStatus set, boolean isHere, boolean isDeposit) {
    return new Quote.Warning(
        "set-expired",
        QuoteWarnings.sentence(
            set.expiry()
                + (isHere
                    ? ", so no tokens or refunds can come back"
                    : ", so nothing arrives there")),
        isDeposit
            ? "Deposit nothing until the administrator has replaced the set."
            : "That lasts until the administrator replaces the set.",
        isDeposit);
  }

  private static Quote.Warning announced(RemoteSetStatus set, BigInteger readyAt, boolean isFatal) {
    return new Quote.Warning(
        "set-replacement",
        "The administrator of chain "
            + set.chain()
            + " has announced a replacement of the validator set of chain "
            + set.remote()
            + ", possible from "
            + RemoteSetStatus.time(readyAt)
            + (isFatal ? "; the bridge takes no deposits meanwhile." : "."),
        "Unless you trust that administrator, return your wrapped tokens to their origin chain before then.",
        isFatal);
  }
}
