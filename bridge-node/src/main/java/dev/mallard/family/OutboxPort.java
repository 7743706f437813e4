package dev.mallard.family;

import dev.mallard.family.model.Opening;
import dev.mallard.family.model.StreamPosition;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.Optional;

/** Reads the Outbox of a {@link Deployment}. */
public interface OutboxPort {
  /** Returns how far the Outbox has written the stream to a chain. */
  StreamPosition stream(RsmId destination) throws IOException;

  /** Returns the stream to a chain, or empty if it is not open. */
  Optional<Opening> opening(RsmId destination) throws IOException;
}
