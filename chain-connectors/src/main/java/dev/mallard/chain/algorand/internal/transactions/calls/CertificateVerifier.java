package dev.mallard.chain.algorand.internal.transactions.calls;

import dev.mallard.chain.algorand.internal.contracts.model.CompiledApp;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.LogicSignature;
import dev.mallard.chain.algorand.internal.transactions.Signer;
import org.apache.tuweni.bytes.Bytes;

/**
 * The logic signature that recovers the signers of a certificate ([AVM-2]). It needs a balance only
 * to pay the fee of a congested pool.
 */
public final class CertificateVerifier {
  private static final Bytes PROGRAM = CompiledApp.logicSignature("certificateVerifier");
  private static final int ARGUMENT_BYTES_MAX = 4_096;

  public static final Address ADDRESS = Address.ofProgram(PROGRAM);

  private CertificateVerifier() {}

  /** Returns the signer for up to 128 concatenated signatures of 64 bytes. */
  public static Signer signer(Bytes signatures) {
    Bytes first = signatures.slice(0, Math.min(signatures.size(), ARGUMENT_BYTES_MAX));
    return LogicSignature.of(PROGRAM, first, signatures.slice(first.size()));
  }
}
