package dev.mallard.evm.client;

import static dev.mallard.evm.client.ContractViews.callView;

import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Optional;

/**
 * A rate limit on a token's payouts. Amounts are in the token's smallest unit.
 *
 * @param capacity the maximum amount that can be paid at once
 * @param perSecond the rate at which used capacity refills
 * @param room the unused capacity, which can be paid now
 */
public record RateLimit(BigInteger capacity, BigInteger perSecond, BigInteger room) {
  /**
   * Reads a deployment's rate limit on a token's payouts for transfers from chain {@code from};
   * returns empty if there is none.
   */
  public static Optional<RateLimit> read(
      DeployedChain deployment, BridgeAddress token, BigInteger from) throws IOException {
    var limit = callView(deployment.bridge().limitOf(token.toHex(), from));
    return Optional.of(new RateLimit(limit.component1(), limit.component2(), limit.component3()))
        .filter(set -> set.capacity().signum() != 0);
  }
}
