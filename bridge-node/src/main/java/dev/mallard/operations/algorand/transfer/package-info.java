/** Sends and finds token transfers on Algorand. */
@NullMarked
package dev.mallard.operations.algorand.transfer;

import org.jspecify.annotations.NullMarked;
