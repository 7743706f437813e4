/** Reads the facts of a recovery between EVM chains, and plans the transactions of its steps. */
@NullMarked
package dev.mallard.operations.evm.runbook;

import org.jspecify.annotations.NullMarked;
