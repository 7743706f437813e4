package dev.mallard.family;

import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.Optional;

/** Reads the logs and past blocks of a {@link Deployment}. */
public interface History {
  /** Returns the Outbox's accumulator after an earlier entry, if the chain's node still has it. */
  Optional<Hash32> accumulatorAt(RsmId destination, long count) throws IOException;
}
