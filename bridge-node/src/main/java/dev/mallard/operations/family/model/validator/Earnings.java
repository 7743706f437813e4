package dev.mallard.operations.family.model.validator;

import java.math.BigInteger;
import java.util.List;

/**
 * The fees that an Outbox holds for another chain's validator.
 *
 * @param claimCost the estimated cost of claiming one epoch's fees, in the smallest unit
 */
public record Earnings(List<EpochFees> epochs, BigInteger claimCost) {}
