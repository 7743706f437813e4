/** Reads and sets up the tokens of Algorand's TokenBridge. */
@NullMarked
package dev.mallard.bridge.algorand.token;

import org.jspecify.annotations.NullMarked;
