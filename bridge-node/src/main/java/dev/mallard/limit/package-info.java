/**
 * Limits on rates, log output and cache sizes ([G-4]). These classes have no clock: the caller
 * supplies the time.
 */
@NullMarked
package dev.mallard.limit;

import org.jspecify.annotations.NullMarked;
