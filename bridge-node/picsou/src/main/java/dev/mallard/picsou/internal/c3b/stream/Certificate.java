package dev.mallard.picsou.internal.c3b.stream;

import java.util.BitSet;
import java.util.List;

/**
 * The signatures of source replicas over one attestation ([CERT-2]). An instance is not necessarily
 * valid; {@code CertificateVerifier} checks it.
 *
 * @param signers the signers' indices in the source's validator set of the attestation's epoch
 * @param signatures one signature per signer, in ascending order of index
 */
public record Certificate(Attestation attestation, BitSet signers, List<Signature> signatures) {
  public Certificate {
    signers = (BitSet) signers.clone();
    signatures = List.copyOf(signatures);
    if (signers.cardinality() != signatures.size()) {
      throw new IllegalArgumentException(
          signers.cardinality() + " signers with " + signatures.size() + " signatures");
    }
  }

  @Override
  public BitSet signers() {
    return (BitSet) signers.clone();
  }
}
