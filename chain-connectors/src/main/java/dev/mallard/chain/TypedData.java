package dev.mallard.chain;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** What keys sign, as the contracts hash it: the little of EIP-712 that fixed structs need. */
public final class TypedData {
  private static final int WORD_BYTES = 32;
  private static final Hash32 DOMAIN_TYPE =
      hash("EIP712Domain(string name,string version,uint256 chainId)");

  private static final Hash32 CONTRACT_DOMAIN_TYPE =
      hash("EIP712Domain(string name,string version,uint256 chainId,address verifyingContract)");

  private static final Hash32 SALTED_DOMAIN_TYPE =
      hash(
          "EIP712Domain(string name,string version,uint256 chainId,address verifyingContract,bytes32 salt)");

  private TypedData() {}

  /** Of a type or a name. */
  public static Hash32 hash(String text) {
    return KeccakAccumulator.keccak(text.getBytes(StandardCharsets.US_ASCII));
  }

  /** A number as a field. */
  public static byte[] word(long value) {
    return ByteBuffer.allocate(WORD_BYTES).putLong(WORD_BYTES - Long.BYTES, value).array();
  }

  /** An address as a field. */
  public static byte[] word(BridgeAddress address) {
    byte[] word = new byte[WORD_BYTES];
    address.copyTo(word, WORD_BYTES - BridgeAddress.ADDRESS_BYTES);
    return word;
  }

  /** keccak256 over words laid end to end. */
  public static Hash32 hash(byte[]... words) {
    ByteBuffer buffer = ByteBuffer.allocate(words.length * WORD_BYTES);
    for (byte[] word : words) {
      buffer.put(word);
    }
    return KeccakAccumulator.keccak(buffer.array());
  }

  /** Of what validators of a chain sign for each other, and no contract checks. */
  public static Hash32 domain(RsmId chain) {
    return hash(
        DOMAIN_TYPE.toBytes(), hash("Mallard").toBytes(), hash("1").toBytes(), word(chain.value()));
  }

  /** Of what a contract checks. */
  public static Hash32 domain(RsmId chain, BridgeAddress contract) {
    return hash(
        CONTRACT_DOMAIN_TYPE.toBytes(),
        hash("Mallard").toBytes(),
        hash("1").toBytes(),
        word(chain.value()),
        word(contract));
  }

  /** Of what a contract checks about one Outbox of another chain. */
  public static Hash32 domain(RsmId chain, BridgeAddress contract, BridgeAddress sourceOutbox) {
    return hash(
        SALTED_DOMAIN_TYPE.toBytes(),
        hash("Mallard").toBytes(),
        hash("2").toBytes(),
        word(chain.value()),
        word(contract),
        word(sourceOutbox));
  }

  /** What is signed, before it is hashed: 0x1901, the domain, the struct. */
  public static byte[] text(Hash32 domain, Hash32 struct) {
    return ByteBuffer.allocate(2 + 2 * WORD_BYTES)
        .put((byte) 0x19)
        .put((byte) 0x01)
        .put(domain.toBytes())
        .put(struct.toBytes())
        .array();
  }
}
