package dev.mallard.bridge.flow.connect;

import dev.mallard.bridge.family.Deployment;
import dev.mallard.bridge.family.model.Refusal;
import dev.mallard.bridge.family.model.connect.Candidates;
import dev.mallard.bridge.flow.register.LimitChoices;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Optional;
import java.util.Set;

/**
 * The administrator's choices for a {@link Connection}.
 *
 * @param coinValue the value of the first chain's native token in native tokens of the second
 * @param weiPerGas the price of gas on the first chain, or empty to use the chains' current costs
 * @param excluded the bridge keys to leave out of a first epoch
 * @param admitted the only bridge keys of a first epoch, on a chain that admits keys; empty to
 *     consider all
 * @param limits the rate limits, or empty if the user has chosen none
 */
public record ConnectionTerms(
    Optional<BigDecimal> coinValue,
    Optional<BigInteger> weiPerGas,
    Set<BridgeAddress> excluded,
    Set<BridgeAddress> admitted,
    Optional<LimitChoices> limits,
    boolean isHandOverRequested) {

  /** Signals, before any transaction, that the terms do not suit this pair of chains. */
  public static final class Unsuitable extends Refusal {
    private static final long serialVersionUID = 1L;

    Unsuitable(String message) {
      super(message);
    }
  }

  /** Reads the candidates of a chain, and marks those that these terms exclude. */
  Candidates candidates(Deployment chain) throws IOException {
    return chain.registry().candidates(excluded, admitted);
  }
}
