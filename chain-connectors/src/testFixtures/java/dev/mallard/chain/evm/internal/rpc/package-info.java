/** Gives the tests of other modules access to the new-head subscription. */
@NullMarked
package dev.mallard.chain.evm.internal.rpc;

import org.jspecify.annotations.NullMarked;
