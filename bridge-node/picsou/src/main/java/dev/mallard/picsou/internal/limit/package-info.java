/**
 * Limits on rates, log output and cache sizes ([G-4]). These classes have no clock: the caller
 * supplies the time, which keeps them deterministic in tests. They bound the work and memory that
 * peers and clients can cause.
 */
@NullMarked
package dev.mallard.picsou.internal.limit;

import org.jspecify.annotations.NullMarked;
