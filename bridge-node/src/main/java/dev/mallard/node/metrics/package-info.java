/**
 * Exports the node's status snapshots and counters in the Prometheus text format.
 *
 * <p>Most values are read at each scrape from the same snapshots that the REST API shows, so that
 * the two agree and the protocol code keeps no second set of counters.
 */
@NullMarked
package dev.mallard.node.metrics;

import org.jspecify.annotations.NullMarked;
