package dev.mallard.operations.family.model.validator;

import java.math.BigInteger;

/**
 * The fees, in the paying chain's smallest unit, that one validator has earned in a remote Outbox
 * during one epoch of its own chain.
 *
 * @param index the validator's index in that epoch's validator set, or -1 if it is not in it
 * @param byStake its share of the fees that all validators divide by stake
 * @param paid the amount already paid to its bridge key's account, as far as the Outbox records it
 * @param forDeliveries the amount that it has earned by submitting deliveries; zero on contracts
 *     version 1
 * @param due the amount that a claim would pay now
 */
public record EpochFees(
    long epoch,
    int index,
    BigInteger byStake,
    BigInteger paid,
    BigInteger forDeliveries,
    BigInteger due) {}
