package dev.mallard.watch;

import dev.mallard.bridge.family.model.pause.CooldownException;
import dev.mallard.bridge.family.model.pause.Part;
import dev.mallard.stake.StreamId;
import dev.mallard.watch.view.ChainView;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * One direction of a watched connection.
 *
 * @param hasRecovery whether {@code mallard recover} serves it
 */
record WatchedStream(
    StreamId id,
    List<ChainView> source,
    List<ChainView> destination,
    Optional<Guardian> guardian,
    boolean hasRecovery) {
  boolean hasInboxSwitch() {
    return destination.getFirst().hasInboxSwitch();
  }

  /** The guardian's key on the destination of one stream. It cannot resume. Calls block. */
  interface Guardian {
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
  }
}
