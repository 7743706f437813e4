package dev.mallard.evm.validator;

import java.math.BigInteger;

/**
 * What one validator has earned in a remote Outbox in one epoch of its own chain, in wei.
 *
 * @param index its place in that epoch's validator set
 * @param byStake its share of what all validators divide by stake
 * @param paid what its bridge key's account has received, of that share and for deliveries
 * @param forDeliveries what it has earned by delivering; none on contracts version 1
 * @param due what a claim would pay now
 */
public record EpochFees(
    long epoch,
    int index,
    BigInteger byStake,
    BigInteger paid,
    BigInteger forDeliveries,
    BigInteger due) {}
