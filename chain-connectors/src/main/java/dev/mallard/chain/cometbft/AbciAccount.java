package dev.mallard.chain.cometbft;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.stake.BridgeAddress;
import org.apache.tuweni.bytes.Bytes;

/**
 * The key that signs this node's transactions, so that other nodes can identify the submitter of a
 * delivery.
 */
public interface AbciAccount {
  BridgeAddress address();

  /** Signs the keccak256 hash of the bytes, and returns a compact 64-byte signature (EIP-2098). */
  Bytes sign(byte[] text) throws ChainUnavailableException;
}
