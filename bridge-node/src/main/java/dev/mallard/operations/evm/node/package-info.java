/** Polls EVM contracts with few requests, for the data that a running node shows. */
@NullMarked
package dev.mallard.operations.evm.node;

import org.jspecify.annotations.NullMarked;
