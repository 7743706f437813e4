package dev.mallard.c3b.stream;

/**
 * A bundle that the source RSM sent, with the certificate that proves it. A replica obtains one
 * either by certifying a bundle of its own chain with its local peers, or by verifying a bundle
 * received from a peer ([RECV-1]).
 */
public record CertifiedBundle(BundleHeader header, EncodedEntries body, Certificate proof) {
  /** Returns the bundle's C3B sequence number. */
  public long sequence() {
    return header.sequence();
  }
}
