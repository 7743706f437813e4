package dev.mallard.picsou.internal.certify;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.picsou.internal.bundle.Blocks;
import dev.mallard.picsou.internal.bundle.BuiltBundle;
import dev.mallard.picsou.internal.c3b.stream.Certificate;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("CERT-4")
class CertificateCheckTest {
  private final Validators validators = Validators.ofSource(Blocks.STREAM, 25, 25, 25, 25);
  private final BuiltBundle bundle = Blocks.bundles(1).getFirst();
  private final Certificate first = validators.certificate(bundle, 0, 1, 2);
  private final Certificate second = validators.certificate(bundle, 1, 2, 3);
  private int recoveries;
  private final CertificateCheck check =
      new CertificateCheck(
          new CertificateVerifier(
              validators.tables(),
              validators.digests(),
              (digest, signature) -> {
                recoveries++;
                return validators.scheme().recover(digest, signature);
              },
              new KeccakAccumulator()));

  @Test
  void aSecondCertificateOfAStatementIsReplacedByTheVerifiedOne() {
    assertEquals(Optional.of(first), check.valid(first));
    assertEquals(Optional.of(first), check.valid(second));
    assertEquals(3, recoveries);
  }

  @Test
  void collectorSkipsVerificationForBundleItCertifiedItself() {
    check.remember(first);
    assertEquals(Optional.of(first), check.valid(second));
    assertEquals(0, recoveries);
  }

  @Test
  void anInvalidCertificateDoesNotHideAValidOne() {
    assertEquals(Optional.empty(), check.valid(validators.certificate(bundle, 0, 1)));
    assertEquals(Optional.of(second), check.valid(second));
  }
}
