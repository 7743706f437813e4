package dev.mallard.chain;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * Hashes signed data in the same way as the contracts. Implements the subset of EIP-712 that
 * fixed-size structs need.
 */
public final class TypedData {
  private static final int WORD_BYTES = 32;
  private static final Hash32 DOMAIN_TYPE =
      hash("EIP712Domain(string name,string version,uint256 chainId)");

  private static final Hash32 CONTRACT_DOMAIN_TYPE =
      hash("EIP712Domain(string name,string version,uint256 chainId,address verifyingContract)");

  private static final Hash32 SALTED_DOMAIN_TYPE =
      hash(
          "EIP712Domain(string name,string version,uint256 chainId,address"
              + " verifyingContract,bytes32 salt)");

  private TypedData() {}

  /** Returns the keccak256 hash of an ASCII string, such as a type signature or a domain name. */
  public static Hash32 hash(String text) {
    return KeccakAccumulator.keccak(text.getBytes(StandardCharsets.US_ASCII));
  }

  /** Encodes an unsigned number as a 32-byte word. */
  public static byte[] word(long value) {
    return ByteBuffer.allocate(WORD_BYTES).putLong(WORD_BYTES - Long.BYTES, value).array();
  }

  /** Encodes an address as a left-padded 32-byte word. */
  public static byte[] word(BridgeAddress address) {
    byte[] word = new byte[WORD_BYTES];
    address.copyTo(word, WORD_BYTES - BridgeAddress.ADDRESS_BYTES);
    return word;
  }

  /** Returns the keccak256 hash of the concatenated 32-byte words. */
  public static Hash32 hash(byte[]... words) {
    ByteBuffer buffer = ByteBuffer.allocate(words.length * WORD_BYTES);
    for (byte[] word : words) {
      buffer.put(word);
    }
    return KeccakAccumulator.keccak(buffer.array());
  }

  /**
   * Returns the domain separator for messages between bridge nodes, such as acks, that no contract
   * verifies.
   */
  public static Hash32 domain(RsmId chain) {
    return hash(
        DOMAIN_TYPE.toBytes(), hash("Mallard").toBytes(), hash("1").toBytes(), word(chain.value()));
  }

  /** Returns the domain separator for messages that the given contract verifies. */
  public static Hash32 domain(RsmId chain, BridgeAddress contract) {
    return hash(
        CONTRACT_DOMAIN_TYPE.toBytes(),
        hash("Mallard").toBytes(),
        hash("1").toBytes(),
        word(chain.value()),
        word(contract));
  }

  /**
   * Returns the version 2 domain separator for messages that the given contract verifies. Its salt
   * binds a signature to one Outbox on the source chain.
   */
  public static Hash32 domain(RsmId chain, BridgeAddress contract, BridgeAddress sourceOutbox) {
    return hash(
        SALTED_DOMAIN_TYPE.toBytes(),
        hash("Mallard").toBytes(),
        hash("2").toBytes(),
        word(chain.value()),
        word(contract),
        word(sourceOutbox));
  }

  /**
   * Returns the bytes that are hashed and signed: 0x1901, the domain separator and the struct hash.
   */
  public static byte[] text(Hash32 domain, Hash32 struct) {
    return ByteBuffer.allocate(2 + 2 * WORD_BYTES)
        .put((byte) 0x19)
        .put((byte) 0x01)
        .put(domain.toBytes())
        .put(struct.toBytes())
        .array();
  }
}
