package dev.mallard.picsou.internal.certify;

import dev.mallard.picsou.internal.bundle.BundleHeaderHash;
import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;

/** Derives the unique attestation that corresponds to a bundle header ([CERT-1]). */
public final class Attestations {
  private Attestations() {}

  /** Returns the attestation that a replica signs for a bundle with this header. */
  public static Attestation of(BundleHeader header) {
    return new Attestation(
        header.stream(),
        header.epoch(),
        header.sequence(),
        header.lastIndex(),
        header.accAfter(),
        BundleHeaderHash.of(header));
  }
}
