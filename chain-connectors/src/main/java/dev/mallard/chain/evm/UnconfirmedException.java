package dev.mallard.chain.evm;

import java.io.IOException;

/** A transaction has left this program and may be mined, so that a second one could pay twice. */
public final class UnconfirmedException extends IOException {
  /**
   * @param transaction its hash, or the hashes of its versions
   * @param why no receipt is known
   */
  public UnconfirmedException(String transaction, String why) {
    super(
        "transaction "
            + transaction
            + " is unconfirmed ("
            + why
            + "). It may still be mined: look it up before you repeat this command");
  }
}
