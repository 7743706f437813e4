package dev.mallard.watch;

import java.io.IOException;

/** The guardian's key on the destination of one stream. It cannot resume. Calls block. */
interface Guardian {
  /** Pauses the stream's payouts through the endpoint with this index, unless they are paused. */
  void pause(int endpoint) throws IOException;

  /**
   * Fails with the reason if the chain would refuse a pause now, the account cannot pay, or its
   * signer is unreachable. It signs nothing.
   */
  void requireReady() throws IOException;
}
