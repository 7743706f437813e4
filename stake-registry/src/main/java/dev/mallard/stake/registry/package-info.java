/**
 * Validator sets together with their validators' network endpoints, as read from a chain's
 * registry.
 */
@NullMarked
package dev.mallard.stake.registry;

import org.jspecify.annotations.NullMarked;
