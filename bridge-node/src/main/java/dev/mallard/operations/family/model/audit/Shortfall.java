package dev.mallard.operations.family.model.audit;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.util.Optional;

/**
 * The amount by which a token's backing falls short of what its holders are owed.
 *
 * @param chain the token's origin chain
 * @param token its address there; zero for the native token
 * @param amount in the token's smallest unit on that chain
 * @param value the command-line value with which an operator can acknowledge this amount as lost
 *     ({@link Acknowledgement}). For a shortfall that is not acknowledged yet, it is empty while a
 *     forgery is unresolved or the audit is incomplete
 */
public record Shortfall(
    String symbol,
    RsmId chain,
    BridgeAddress token,
    BigInteger amount,
    boolean isAcknowledged,
    Optional<String> value) {}
