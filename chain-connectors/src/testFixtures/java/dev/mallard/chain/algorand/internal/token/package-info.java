/** Assets and token transfers for tests on a real algod. */
@NullMarked
package dev.mallard.chain.algorand.internal.token;

import org.jspecify.annotations.NullMarked;
