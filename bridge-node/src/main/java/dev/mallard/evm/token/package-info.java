/** Reads the tokens of an EVM chain's TokenBridge. */
@NullMarked
package dev.mallard.evm.token;

import org.jspecify.annotations.NullMarked;
