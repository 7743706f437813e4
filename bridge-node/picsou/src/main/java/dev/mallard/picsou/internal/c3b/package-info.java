/**
 * A replica's state machines for Cross-Cluster Consistent Broadcast, which turn {@link
 * dev.mallard.picsou.internal.c3b.Input}s into {@link dev.mallard.picsou.internal.c3b.Effect}s.
 * They use no clock, thread, randomness, I/O or logging, and receive the time with every input. The
 * same classes therefore run in the node and in the simulator (docs/internals/ARCHITECTURE.md).
 */
@NullMarked
package dev.mallard.picsou.internal.c3b;

import org.jspecify.annotations.NullMarked;
