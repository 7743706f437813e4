package dev.mallard.operations.family.model.route;

import java.math.BigInteger;
import java.time.Instant;

/**
 * The terms on which a gas pool sells one other chain's native token, and pays that chain's
 * purchases. All amounts are in the wei of the pool's own chain.
 *
 * @param rate the price of one whole native token of the other chain
 * @param expiresAt the end of the offer; the Unix epoch if there never was one
 * @param purchaseMax the most that one purchase may cost here, or pay out here
 * @param leftToday the amount that the other chain's purchases may still take today
 * @param available the funds from which purchases are paid
 */
public record GasPoolTerms(
    boolean isPaused,
    BigInteger rate,
    Instant expiresAt,
    BigInteger purchaseMax,
    BigInteger dailyMax,
    BigInteger leftToday,
    BigInteger available) {}
