package dev.mallard.picsou.internal.wire.identity;

import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.TypedData;
import dev.mallard.picsou.internal.sign.SignatureScheme;
import dev.mallard.stake.Hash32;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Computes the EIP-712 message that a validator's bridge key signs for its contact. Because of the
 * signature, any node can relay the contact but cannot alter it ([EPOCH-6]).
 */
public final class ContactDigest {
  private static final Hash32 TYPE =
      TypedData.hash("Contact(address key,string endpoint,uint64 writtenMillis)");

  private ContactDigest() {}

  /** Returns the EIP-712 encoding of a contact, whose keccak256 hash is the signed digest. */
  public static byte[] text(Contact contact) {
    byte[] endpoint = contact.endpoint().toString().getBytes(StandardCharsets.US_ASCII);
    return TypedData.text(
        TypedData.domain(contact.replica().rsm()),
        TypedData.hash(
            TYPE.toBytes(),
            TypedData.word(contact.replica().key()),
            KeccakAccumulator.keccak(endpoint).toBytes(),
            TypedData.word(contact.writtenMillis())));
  }

  /** Returns whether the contact was signed by the validator that it names. */
  public static boolean isGenuine(SignedContact signed, SignatureScheme scheme) {
    Hash32 digest = KeccakAccumulator.keccak(text(signed.contact()));
    return scheme
        .recover(digest, signed.signature())
        .equals(Optional.of(signed.contact().replica().key()));
  }
}
