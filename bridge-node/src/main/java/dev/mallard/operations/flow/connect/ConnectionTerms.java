package dev.mallard.operations.flow.connect;

import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.family.model.connect.Candidates;
import dev.mallard.operations.flow.register.LimitChoices;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The administrator's choices for a {@link Connection}.
 *
 * @param coinValue the value of the first chain's native token in native tokens of the second
 * @param weiPerGas the price of gas on the first chain, or empty to use the chains' current costs
 * @param excluded the bridge keys to leave out of a first epoch
 * @param isReviewed whether a person sees the validators before a first epoch begins with them
 * @param acceptsRisk tells by a finding's code whether the user has accepted it
 */
public record ConnectionTerms(
    Optional<BigDecimal> coinValue,
    Optional<BigInteger> weiPerGas,
    Set<BridgeAddress> excluded,
    AdmittedKeys admitted,
    boolean isReviewed,
    LimitChoices limits,
    Predicate<String> acceptsRisk,
    boolean isHandOverRequested) {

  /** Signals, before any transaction, that the terms do not suit this pair of chains. */
  public static final class Unsuitable extends Refusal {
    private static final long serialVersionUID = 1L;

    Unsuitable(String message) {
      super(message);
    }
  }

  /**
   * Reads the validators that have registered for a chain's first epoch, and marks those whose keys
   * the administrator has excluded.
   */
  Candidates candidates(Deployment chain) throws IOException {
    return chain.registry().candidates(excluded, admitted.on(chain));
  }

  /**
   * Fails if a chain is about to be connected while either deployment is unfinished, or has
   * shortened safety delays, unless the user has accepted that. Shortened delays on a chain that
   * this account administers pass, because they are its own choice.
   */
  void requireSafeguards(Side side) throws IOException {
    if (side.chain().tokenBridge().peer(side.remote().id()).isPresent()) {
      return;
    }
    for (Side checked : List.of(side, side.opposite())) {
      for (Finding finding : checked.chain().check()) {
        boolean isRisk =
            finding.is(Finding.Code.DEPLOYMENT_UNFINISHED)
                || (finding.is(Finding.Code.SHORTENED_DELAY) && !checked.planner().isAdmin());
        if (isRisk && !acceptsRisk.test(finding.code())) {
          throw new Refusal(
              finding.summaryAndRemedy()
                  + ". To connect at your own risk, add --accept "
                  + finding.code());
        }
      }
    }
  }

  /**
   * Fails if the validator set with which a chain's stream begins has a bridge key that the
   * administrator's choices rule out.
   */
  void requireExpected(Deployment chain, Candidates set) throws IOException {
    Set<BridgeAddress> named = admitted.on(chain);
    for (BridgeAddress key : set.stakes().keySet()) {
      if (excluded.contains(key) || (!named.isEmpty() && !named.contains(key))) {
        throw new Refusal(
            (chain.label() + " has begun an epoch with " + key.toHex())
                + ", which --leave-out or --admit excludes: ask its administrator");
      }
    }
  }
}
