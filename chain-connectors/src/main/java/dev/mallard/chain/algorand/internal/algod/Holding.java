package dev.mallard.chain.algorand.internal.algod;

import java.math.BigInteger;

/** An account's amount of an asset, after a round. */
public record Holding(long round, BigInteger amount, boolean isFrozen) {
  static Holding of(Json json) {
    Json holding = json.object("asset-holding");
    return new Holding(
        json.uint63("round"), holding.unsigned("amount"), holding.isTrue("is-frozen"));
  }
}
