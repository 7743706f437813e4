/**
 * One replica: drives the pure state machines of a pair of streams, in a node and in the simulator
 * alike. This package has no threads, clocks, randomness or sockets of its own; event loops,
 * workers, peers, storage and the chain are injected.
 */
@NullMarked
package dev.mallard.picsou.internal.replica;

import org.jspecify.annotations.NullMarked;
