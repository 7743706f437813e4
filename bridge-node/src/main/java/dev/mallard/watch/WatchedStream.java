package dev.mallard.watch;

import dev.mallard.stake.StreamId;
import java.util.List;
import java.util.Optional;

/**
 * One direction of the watched connection.
 *
 * @param hasRecovery whether {@code mallard recover} serves it
 */
record WatchedStream(
    StreamId id,
    List<ChainView> source,
    List<ChainView> destination,
    Optional<Guardian> guardian,
    boolean hasRecovery) {}
