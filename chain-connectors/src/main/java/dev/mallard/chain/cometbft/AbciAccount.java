package dev.mallard.chain.cometbft;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.stake.BridgeAddress;
import org.apache.tuweni.bytes.Bytes;

/** The key that signs this node's transactions, so that the others know who has delivered. */
public interface AbciAccount {
  /** Its address. */
  BridgeAddress address();

  /** Signs the keccak256 of a text: 64 bytes (EIP-2098). */
  Bytes sign(byte[] text) throws ChainUnavailableException;
}
