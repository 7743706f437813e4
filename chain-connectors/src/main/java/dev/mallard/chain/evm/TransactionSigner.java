package dev.mallard.chain.evm;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.stake.BridgeAddress;
import org.apache.tuweni.bytes.Bytes;

/**
 * Signs the transactions of one account: that of a bridge node, or the wallet of a CLI command. The
 * key may be local or in a remote signer. Thread-safe.
 */
public interface TransactionSigner {
  /** Returns the address of the key's account on this chain. */
  BridgeAddress address();

  /**
   * Signs the keccak256 hash of an encoded transaction.
   *
   * @return 64 bytes: r, then s (in the lower half of the curve order) with the y parity in its top
   *     bit (EIP-2098)
   * @throws ChainUnavailableException if the key is in a remote signer that is currently
   *     unavailable
   */
  Bytes sign(byte[] transaction) throws ChainUnavailableException;
}
