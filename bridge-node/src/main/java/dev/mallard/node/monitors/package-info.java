/**
 * A node's periodic monitors, which read chains for health checks, metrics and the REST API. {@link
 * dev.mallard.node.monitors.MonitorScheduler} runs them, and also the index's backfill and the
 * routine work. No signature or acknowledgement waits for a monitor.
 */
@NullMarked
package dev.mallard.node.monitors;

import org.jspecify.annotations.NullMarked;
