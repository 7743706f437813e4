package dev.mallard.chain.spi;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import org.apache.tuweni.bytes.Bytes;

/**
 * How a chain's users write its addresses and ids. Entries, and the released fields of the REST
 * API, hold them as 20 or 32 bytes on every chain. The defaults write those bytes in hex.
 */
public interface Notation {
  /** The notation of EVM chains. */
  Notation HEX = new Notation() {};

  /** Writes the address of a contract, or of a message's sender or recipient. */
  default String address(BridgeAddress address) {
    return address.toHex();
  }

  /** Writes the address of the account that a bridge key controls. */
  default String account(BridgeAddress key) {
    return key.toHex();
  }

  /** Writes the id of a transaction or the hash of a block. */
  default String hash(Hash32 hash) {
    return Bytes.wrap(hash.toBytes()).toHexString();
  }
}
