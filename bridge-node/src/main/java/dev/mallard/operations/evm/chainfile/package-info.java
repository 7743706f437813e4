/** Reads and writes chain files, which describe the bridge contracts on one EVM chain. */
@NullMarked
package dev.mallard.operations.evm.chainfile;

import org.jspecify.annotations.NullMarked;
