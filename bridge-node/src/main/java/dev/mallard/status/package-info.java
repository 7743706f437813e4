/** The read model: what a running node publishes for REST, metrics and health checks. */
@NullMarked
package dev.mallard.status;

import org.jspecify.annotations.NullMarked;
