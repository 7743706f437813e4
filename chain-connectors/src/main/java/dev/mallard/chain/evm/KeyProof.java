package dev.mallard.chain.evm;

import dev.mallard.chain.TypedData;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;

/**
 * The EIP-712 message that a bridge key signs to consent to its registration. The StakeRegistry
 * verifies the signature.
 */
public final class KeyProof {
  private KeyProof() {}

  /**
   * Returns the EIP-712 encoding of the message that the bridge key {@code key} signs to consent to
   * its registration.
   *
   * @param registry the address of the StakeRegistry on {@code chain}
   * @param owner the account that bonds stake for the key
   */
  public static byte[] text(
      RsmId chain, BridgeAddress registry, BridgeAddress owner, BridgeAddress key) {
    return TypedData.text(
        TypedData.domain(chain, registry),
        TypedData.hash(
            TypedData.hash("KeyProof(address owner,address bridgeKey)").toBytes(),
            TypedData.word(owner),
            TypedData.word(key)));
  }
}
