/** The read model: the state that a running node publishes for REST, metrics and health checks. */
@NullMarked
package dev.mallard.status;

import org.jspecify.annotations.NullMarked;
