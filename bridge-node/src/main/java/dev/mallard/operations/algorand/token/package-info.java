/** Reads and sets up the tokens of Algorand's TokenBridge. */
@NullMarked
package dev.mallard.operations.algorand.token;

import org.jspecify.annotations.NullMarked;
