package dev.mallard.chain;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.time.Instant;

/**
 * An arrival or a refund that waits in the local TokenBridge.
 *
 * @param key the payout's key in the TokenBridge
 * @param name the name by which commands take the payout
 * @param remote the chain whose entry caused the payout
 * @param token the token's address on this chain
 * @param amount in the token's smallest unit
 * @param capacity the capacity of the token's rate limit when the payout was read; zero if it had
 *     no limit
 * @param readyAt the end of the rate limit's delay; in the past if there is none
 * @param block a block whose state includes the payout's cause
 */
public record DelayedPayout(
    BigInteger key,
    String name,
    RsmId remote,
    BridgeAddress token,
    BigInteger amount,
    BigInteger capacity,
    Instant readyAt,
    long block) {}
