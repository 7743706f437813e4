/**
 * Algorand's operations for announcing the replacement of a remote validator set, and for replacing
 * the set after the required waiting period.
 */
@NullMarked
package dev.mallard.operations.algorand.replace;

import org.jspecify.annotations.NullMarked;
