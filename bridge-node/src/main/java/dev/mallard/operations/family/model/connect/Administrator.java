package dev.mallard.operations.family.model.connect;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.stake.RsmId;
import java.util.Optional;

/**
 * The kind of a chain's administrator, the only account that can replace an expired remote
 * validator set.
 */
public sealed interface Administrator {
  /**
   * An account that signs for itself.
   *
   * @param address the account in its chain's notation
   * @param mayBeMultisignature whether a multisignature account would look the same
   * @param hasCouncil whether the chain has a council that can take over
   */
  record Account(String address, boolean mayBeMultisignature, boolean hasCouncil)
      implements Administrator {}

  /** A contract, such as the council or a multisignature wallet. */
  record Contract() implements Administrator {}

  /** The role was given up. */
  record None() implements Administrator {}

  /**
   * Returns a warning if this administrator is a single account, or absent. An expired remote
   * validator set might then never be replaced, which would lock the chain's escrow forever. The
   * warning has no capital letter or full stop.
   */
  default Optional<String> escrowRisk(RsmId chain, RsmId remote) {
    String expiry = "if the validator set of " + chainLabel(remote) + " expires there";
    String loss = ", the set cannot be replaced, and the escrow is locked forever";
    return switch (this) {
      case Account account ->
          Optional.of(
              ("a single account, " + account.address() + ", administers " + chainLabel(chain))
                  + (account.mayBeMultisignature()
                      ? " (unless it is a multisignature account): "
                      : ": ")
                  + (expiry + " and that account's key is lost" + loss));
      case None _ -> Optional.of(chainLabel(chain) + " has no administrator: " + expiry + loss);
      case Contract _ -> Optional.empty();
    };
  }

  /**
   * Returns a clause that names the command which makes the validators' council the administrator
   * in place of a single account. Returns empty if there is no such account or no council.
   */
  default Optional<String> remedy() {
    return this instanceof Account account && account.hasCouncil()
        ? Optional.of("`mallard connect --hand-over` makes the council the administrator")
        : Optional.empty();
  }
}
