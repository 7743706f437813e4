package dev.mallard.chain.evm;

import org.web3j.crypto.Hash;

/** Selectors from typed signatures, independent of the generated wrappers. */
final class Selectors {
  private Selectors() {}

  /** The four bytes that name a function or an error, {@code 0x} and eight digits. */
  static String of(String signature) {
    return Hash.sha3String(signature).substring(0, 10);
  }
}
