package dev.mallard.picsou.internal.sign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mallard.picsou.internal.c3b.stream.Signature;
import dev.mallard.picsou.internal.certify.Validators;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Test;

class SignatureSchemeTest {
  private static final BigInteger ORDER =
      new BigInteger("fffffffffffffffffffffffffffffffebaaedce6af48a03bbfd25e8cd0364141", 16);

  private final SignatureScheme fast = new Secp256k1Native();
  private final SignatureScheme portable = new Secp256k1Java();

  @Test
  void nativeLibraryIsAvailableOnThisPlatform() {
    assertInstanceOf(Secp256k1Native.class, SignatureSchemes.fastest());
  }

  /** Uses the well-known first account of Ethereum development chains. */
  @Test
  void addressesAreThoseOfEthereum() {
    byte[] secret =
        Bytes.fromHexString("0xac0974bec39a17e36ba4a6b4d238ff944bacb478cbed5efcae784d7bf4f2ff80")
            .toArray();
    BridgeAddress expected = BridgeAddress.fromHex("0xf39fd6e51aad88f6f4ce6ab8827279cfffb92266");
    assertEquals(expected, fast.addressOf(secret));
    assertEquals(expected, portable.addressOf(secret));
  }

  @Property(tries = 100)
  void bothSchemesSignAlikeAndRecoverEachOther(
      @ForAll @Size(32) byte[] digestBytes, @ForAll @IntRange(min = 1, max = 60_000) int number) {
    Hash32 digest = Hash32.of(digestBytes);
    byte[] secret = Validators.key(number).exportPrivateKey();
    Signature signature = fast.sign(digest, secret);
    assertEquals(signature, portable.sign(digest, secret));
    assertEquals(signature, new LocalSigner(fast, secret).sign(digest));
    assertEquals(Optional.of(fast.addressOf(secret)), fast.recover(digest, signature));
    assertEquals(Optional.of(fast.addressOf(secret)), portable.recover(digest, signature));
  }

  @Property(tries = 300)
  void bothSchemesAgreeOnGarbage(@ForAll @Size(32) byte[] digest, @ForAll @Size(64) byte[] bytes) {
    Signature signature = new Signature(Bytes.wrap(bytes));
    assertEquals(
        fast.recover(Hash32.of(digest), signature), portable.recover(Hash32.of(digest), signature));
  }

  /**
   * A signature's s must not exceed half of the group order. The compact form (EIP-2098) stores s
   * in 255 bits, which can still hold values just above that half, so recovery must reject them.
   */
  @Test
  void valuesOutsideTheGroupAreRefused() {
    Hash32 digest = Hash32.of(new byte[32]);
    byte[] order = Bytes.wrap(ORDER.toByteArray()).slice(1).toArray();
    byte[] justAboveHalf =
        Bytes.wrap(ORDER.shiftRight(1).add(BigInteger.ONE).toByteArray()).toArray();
    byte[] one = Hash32.fromHex(String.format(java.util.Locale.ROOT, "0x%064x", 1)).toBytes();
    byte[] zero = new byte[32];
    List<Bytes> bad =
        List.of(
            Bytes.concatenate(Bytes.wrap(zero), Bytes.wrap(one)),
            Bytes.concatenate(Bytes.wrap(one), Bytes.wrap(zero)),
            Bytes.concatenate(Bytes.wrap(order), Bytes.wrap(one)),
            Bytes.concatenate(Bytes.wrap(one), Bytes.wrap(justAboveHalf)));
    for (Bytes bytes : bad) {
      assertEquals(
          Optional.empty(), fast.recover(digest, new Signature(bytes)), bytes.toHexString());
      assertEquals(
          Optional.empty(), portable.recover(digest, new Signature(bytes)), bytes.toHexString());
    }
  }

  @Test
  void rejectsInvalidPrivateKeys() {
    byte[] order = Bytes.wrap(ORDER.toByteArray()).slice(1).toArray();
    for (SignatureScheme scheme : List.of(fast, portable)) {
      for (byte[] secret : List.of(new byte[32], order, new byte[31], new byte[33])) {
        assertThrows(IllegalArgumentException.class, () -> new LocalSigner(scheme, secret));
      }
    }
  }
}
