/**
 * Algorand's operations for checking that a network can be bridged, and for deploying the
 * contracts.
 */
@NullMarked
package dev.mallard.operations.algorand.deploy;

import org.jspecify.annotations.NullMarked;
