package dev.mallard.watcher.key;

import dev.mallard.operations.family.model.pause.CooldownException;
import dev.mallard.operations.family.model.pause.Part;
import java.io.IOException;

/**
 * Pauses one stream's payouts with the guardian's key on the destination. It cannot resume them.
 * Calls block.
 */
public interface Guardian {
  /**
   * Pauses a contract for the stream through the endpoint with this index, unless it is paused.
   *
   * @throws CooldownException if that contract's last pause is too recent
   */
  void pause(Part part, int endpoint) throws IOException;

  /**
   * Fails with the reason if the chain would refuse a pause now, the account cannot pay, or its
   * signer is unreachable. It signs nothing.
   */
  void requireReady() throws IOException;

  /**
   * Returns whether a failure to pause is a problem. It is not for a key that serves token routes,
   * and has never been the TokenBridge's guardian.
   */
  default boolean isExpectedToPause() {
    return true;
  }
}
