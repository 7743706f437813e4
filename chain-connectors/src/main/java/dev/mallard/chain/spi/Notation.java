package dev.mallard.chain.spi;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.util.Optional;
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

  /**
   * Describes the text that {@link #parseContract} accepts. Empty if contracts are written in hex.
   */
  default Optional<String> contractForm() {
    return Optional.empty();
  }

  /**
   * Parses a contract's address. Like the other parsers, it returns empty for invalid text, and
   * leaves hex to the caller.
   */
  default Optional<BridgeAddress> parseContract(String text) {
    return Optional.empty();
  }

  /**
   * Parses the address of a contract or an account, and returns the form that it has in entries.
   */
  default Optional<BridgeAddress> parseAddress(String text) {
    return parseContract(text);
  }

  /** Parses the id of a transaction. */
  default Optional<Hash32> parseHash(String text) {
    return Optional.empty();
  }
}
