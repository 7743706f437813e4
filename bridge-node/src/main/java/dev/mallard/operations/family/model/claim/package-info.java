/**
 * The values that describe what an account can still collect or retry: refunds of cancelled
 * payouts, delayed payouts and failed messages.
 */
@NullMarked
package dev.mallard.operations.family.model.claim;

import org.jspecify.annotations.NullMarked;
