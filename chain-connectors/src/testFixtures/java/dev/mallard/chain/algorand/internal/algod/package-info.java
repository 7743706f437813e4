/** Runs an algod for tests. */
@NullMarked
package dev.mallard.chain.algorand.internal.algod;

import org.jspecify.annotations.NullMarked;
