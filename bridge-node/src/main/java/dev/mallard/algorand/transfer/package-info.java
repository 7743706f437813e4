/** Implements the family interface for token transfers on Algorand. */
@NullMarked
package dev.mallard.algorand.transfer;

import org.jspecify.annotations.NullMarked;
