/** Sends and finds token transfers on Algorand. */
@NullMarked
package dev.mallard.bridge.algorand.transfer;

import org.jspecify.annotations.NullMarked;
