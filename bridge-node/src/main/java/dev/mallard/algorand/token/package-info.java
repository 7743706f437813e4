/** Reads and sets up the tokens of Algorand's TokenBridge. */
@NullMarked
package dev.mallard.algorand.token;

import org.jspecify.annotations.NullMarked;
