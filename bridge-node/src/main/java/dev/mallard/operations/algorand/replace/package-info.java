/** Algorand's operations for replacing a remote validator set after notice. */
@NullMarked
package dev.mallard.operations.algorand.replace;

import org.jspecify.annotations.NullMarked;
