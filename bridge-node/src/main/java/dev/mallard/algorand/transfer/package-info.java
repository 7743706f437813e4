/** Sends and finds token transfers on Algorand. */
@NullMarked
package dev.mallard.algorand.transfer;

import org.jspecify.annotations.NullMarked;
