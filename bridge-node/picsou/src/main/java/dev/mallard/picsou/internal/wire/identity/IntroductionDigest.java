package dev.mallard.picsou.internal.wire.identity;

import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.TypedData;
import dev.mallard.stake.Hash32;

/**
 * Computes the EIP-712 digest that a validator's bridge key signs in the peer handshake. The digest
 * covers the node's TLS key. TLS proves that the node holds that key, and this signature binds the
 * key to the validator, so a peer can neither impersonate a validator nor replay another node's
 * introduction.
 */
public final class IntroductionDigest {
  private static final String DOMAIN = "Domain(uint64 chain,address inbox)";
  private static final Hash32 DOMAIN_TYPE = TypedData.hash(DOMAIN);
  private static final Hash32 TYPE =
      TypedData.hash(
          "Introduction(bytes32 tlsKey,uint64 calledChain,address calledKey,"
              + "Domain[] signsFor)"
              + DOMAIN);

  private IntroductionDigest() {}

  /** Returns the 32-byte digest to sign. */
  public static Hash32 of(Introduction introduction, Hash32 tlsKey) {
    return KeccakAccumulator.keccak(text(introduction, tlsKey));
  }

  /** Returns the EIP-712 encoding of an introduction, whose keccak256 hash is the digest. */
  public static byte[] text(Introduction introduction, Hash32 tlsKey) {
    return TypedData.text(
        TypedData.domain(introduction.rsm()),
        TypedData.hash(
            TYPE.toBytes(),
            tlsKey.toBytes(),
            TypedData.word(introduction.called().rsm().value()),
            TypedData.word(introduction.called().key()),
            signsFor(introduction).toBytes()));
  }

  private static Hash32 signsFor(Introduction introduction) {
    return TypedData.hash(
        introduction.signsFor().stream()
            .map(domain ->
                TypedData.hash(
                        DOMAIN_TYPE.toBytes(),
                        TypedData.word(domain.chain().value()),
                        TypedData.word(domain.inbox()))
                    .toBytes())
            .toArray(byte[][]::new));
  }
}
