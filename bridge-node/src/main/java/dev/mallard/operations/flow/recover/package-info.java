/**
 * Derives the next steps of the recovery from a forgery, and words them. Only {@code PauseSwitch}
 * and {@code RouteAttention} read a chain; the other classes work on given facts.
 */
@NullMarked
package dev.mallard.operations.flow.recover;

import org.jspecify.annotations.NullMarked;
