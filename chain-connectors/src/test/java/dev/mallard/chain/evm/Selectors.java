package dev.mallard.chain.evm;

import org.web3j.crypto.Hash;

/** Computes selectors from signature strings, independently of the generated wrappers. */
public final class Selectors {
  private Selectors() {}

  /** Returns the four-byte selector of a function or error, as {@code 0x} and eight hex digits. */
  public static String of(String signature) {
    return Hash.sha3String(signature).substring(0, 10);
  }
}
