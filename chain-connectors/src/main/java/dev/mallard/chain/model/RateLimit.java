package dev.mallard.chain.model;

import java.math.BigInteger;

/**
 * A rate limit on a token's payouts. Amounts are in the token's smallest unit.
 *
 * @param capacity the maximum amount that can be paid at once
 * @param perSecond the rate at which used capacity refills
 * @param room the unused capacity, which can be paid now
 */
public record RateLimit(BigInteger capacity, BigInteger perSecond, BigInteger room) {}
