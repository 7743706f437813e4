package dev.mallard.bridge.family.model.token;

import dev.mallard.stake.BridgeAddress;
import java.util.OptionalLong;

/**
 * The token bridge that a chain has bound for another.
 *
 * @param freeSlots how many more of its transfers can be delayed, if the chain limits that
 */
public record BridgePeer(BridgeAddress bridge, OptionalLong freeSlots) {}
