package dev.mallard.operations.family.model.recover;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;

/**
 * The refund of a forged transfer that has failed on the source, for example because it exceeds the
 * escrow. The Inbox keeps it, and any account can retry it at any time.
 *
 * @param index the index of the forged transfer
 * @param token the token's address on its origin chain
 * @param amount in the token's smallest unit
 */
public record KeptRefund(long index, RsmId origin, BridgeAddress token, BigInteger amount) {}
