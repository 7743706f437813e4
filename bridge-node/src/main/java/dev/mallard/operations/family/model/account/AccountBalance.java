package dev.mallard.operations.family.model.account;

import java.math.BigInteger;
import java.util.Optional;

/**
 * An account's native tokens.
 *
 * @param spendable the part above the minimum balance; empty if the chain demands no minimum
 * @param signingObstacle why the key cannot sign for the account, as after rekeying
 */
public record AccountBalance(
    BigInteger total, Optional<BigInteger> spendable, Optional<String> signingObstacle) {}
