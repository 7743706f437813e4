package dev.mallard.operations.family.model.price;

import java.math.BigInteger;

/**
 * The few facts about a stream's message price that are cheap enough to poll, unlike the full
 * {@link PriceTerms}.
 *
 * @param isSet whether the stream has a price, which may be zero
 * @param centreWei the centre of the range of allowed prices, in 10^-18 native tokens per gas; zero
 *     if no price is set
 * @param share the share of a fee that the contracts give to the validator that delivers
 */
public record PriceBasis(boolean isSet, BigInteger centreWei, FeeShare share) {}
