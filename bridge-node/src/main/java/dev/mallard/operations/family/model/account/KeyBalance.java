package dev.mallard.operations.family.model.account;

import java.math.BigInteger;

/**
 * The balance of a bridge key's account, in the smallest unit.
 *
 * @param locked the minimum balance, which the account cannot spend
 * @param lacksFunds whether the account cannot pay for any transaction
 */
public record KeyBalance(BigInteger spendable, BigInteger locked, boolean lacksFunds) {}
