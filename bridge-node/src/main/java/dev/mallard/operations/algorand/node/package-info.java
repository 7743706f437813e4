/** Algorand's operations for the data that a running node reads from the contracts. */
@NullMarked
package dev.mallard.operations.algorand.node;

import org.jspecify.annotations.NullMarked;
