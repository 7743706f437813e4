/** Exports the node's status snapshots and counters in the Prometheus text format. */
@NullMarked
package dev.mallard.metrics;

import org.jspecify.annotations.NullMarked;
