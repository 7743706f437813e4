package dev.mallard.picsou.internal.sign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.TypedData;
import dev.mallard.picsou.internal.bundle.Blocks;
import dev.mallard.picsou.internal.c3b.stream.Signature;
import dev.mallard.picsou.internal.certify.Validators;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SignerCheckTest {
  private final Validators validators = Validators.ofSource(Blocks.STREAM, 10, 10);
  private final CountingScheme scheme = new CountingScheme(validators.scheme());
  private final SignerCheck check = new SignerCheck(scheme);

  @Test
  @Tag("G-4")
  void repeatedSignatureIsVerifiedOnlyOnce() {
    Hash32 one = TypedData.hash("one");
    Hash32 other = TypedData.hash("other");
    Signature signedOne = validators.keyOf(0).sign(one);
    Signature signedOther = validators.keyOf(0).sign(other);

    for (int i = 0; i < 1000; i++) {
      assertTrue(check.isSignedBy(key(0), one, signedOne));
      assertTrue(check.isSignedBy(key(0), other, signedOther));
    }

    assertEquals(2, scheme.recovered);
  }

  @Test
  void cachedResultDoesNotApplyToAnotherKeySignatureOrDigest() {
    Hash32 digest = TypedData.hash("one");
    Signature signature = validators.keyOf(0).sign(digest);
    assertTrue(check.isSignedBy(key(0), digest, signature));

    assertFalse(check.isSignedBy(key(1), digest, signature));
    assertFalse(check.isSignedBy(key(0), digest, validators.keyOf(1).sign(digest)));
    assertFalse(check.isSignedBy(key(0), TypedData.hash("other"), signature));
  }

  private BridgeAddress key(int replica) {
    return validators.table().keyOf(replica);
  }

  private static final class CountingScheme implements SignatureScheme {
    private final SignatureScheme scheme;
    private int recovered;

    CountingScheme(SignatureScheme scheme) {
      this.scheme = scheme;
    }

    @Override
    public Signature sign(Hash32 digest, byte[] privateKey) {
      return scheme.sign(digest, privateKey);
    }

    @Override
    public Optional<BridgeAddress> recover(Hash32 digest, Signature signature) {
      recovered++;
      return scheme.recover(digest, signature);
    }

    @Override
    public BridgeAddress addressOf(byte[] privateKey) {
      return scheme.addressOf(privateKey);
    }
  }
}
