/** Checks and plans the votes of an EVM chain's council. */
@NullMarked
package dev.mallard.operations.evm.governance;

import org.jspecify.annotations.NullMarked;
