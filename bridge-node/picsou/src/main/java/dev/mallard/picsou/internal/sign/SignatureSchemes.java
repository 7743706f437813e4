package dev.mallard.picsou.internal.sign;

/** Selects a secp256k1 implementation that is available on this platform. */
public final class SignatureSchemes {
  private SignatureSchemes() {}

  /** Returns the native implementation if its library loads, and Bouncy Castle's otherwise. */
  public static SignatureScheme fastest() {
    try {
      return new Secp256k1Native();
    } catch (LinkageError | IllegalStateException e) {
      return new Secp256k1Java();
    }
  }
}
