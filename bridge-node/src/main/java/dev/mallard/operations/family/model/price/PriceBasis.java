package dev.mallard.operations.family.model.price;

import java.math.BigInteger;

/**
 * The part of a stream's {@link PriceTerms} that is cheap enough to poll.
 *
 * @param isSet whether the stream has a price, which may be zero
 * @param centreWei the centre of the allowed prices, in 10^-18 native tokens per gas; zero if no
 *     price is set
 * @param share the share of a fee that the contracts give to the validator that delivers
 */
public record PriceBasis(boolean isSet, BigInteger centreWei, FeeShare share) {}
