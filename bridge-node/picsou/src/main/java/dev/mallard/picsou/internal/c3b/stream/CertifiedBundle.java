package dev.mallard.picsou.internal.c3b.stream;

/**
 * A bundle that the source RSM sent, with the certificate that proves it. A replica obtains one by
 * certifying a bundle of its own chain with its local peers, by verifying a bundle received from a
 * peer ([RECV-1]), or by reading its journal. The constructor verifies nothing, so an instance
 * parsed from another node's HTTP response is still untrusted.
 */
public record CertifiedBundle(BundleHeader header, EncodedEntries body, Certificate proof) {
  /** Returns the bundle's C3B sequence number. */
  public long sequence() {
    return header.sequence();
  }
}
