/**
 * Validator sets together with their validators' network endpoints, as read from a chain's
 * registry.
 *
 * <p>Endpoints are kept apart from the validator set, because each validator writes its own. They
 * are untrusted text, and affect no quorum or schedule.
 */
@NullMarked
package dev.mallard.stake.registry;

import org.jspecify.annotations.NullMarked;
