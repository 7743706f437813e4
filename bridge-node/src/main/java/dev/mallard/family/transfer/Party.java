package dev.mallard.family.transfer;

import dev.mallard.stake.BridgeAddress;
import org.apache.tuweni.bytes.Bytes;

/**
 * The sender or the recipient of a transfer.
 *
 * @param text the account in its chain's notation
 * @param address its 20-byte form in messages
 * @param account its full address, which may be longer
 */
public record Party(String text, BridgeAddress address, Bytes account) {}
