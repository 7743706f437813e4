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
 * @param value the text of the {@link Acknowledgement} for this amount; empty for an unacknowledged
 *     shortfall while a forgery is open or the audit is incomplete
 */
public record Shortfall(
    String symbol,
    RsmId chain,
    BridgeAddress token,
    BigInteger amount,
    boolean isAcknowledged,
    Optional<String> value) {}
