package dev.mallard.evm.client;

import java.math.BigInteger;

/** A rate limit on payouts; {@code room} can be paid at once. */
public record RateLimit(BigInteger capacity, BigInteger perSecond, BigInteger room) {}
