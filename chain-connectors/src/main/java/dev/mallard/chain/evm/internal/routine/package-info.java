/** The routine work of a node on an EVM chain. */
@NullMarked
package dev.mallard.chain.evm.internal.routine;

import org.jspecify.annotations.NullMarked;
