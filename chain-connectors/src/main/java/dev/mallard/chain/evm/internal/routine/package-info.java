/**
 * Performs a node's routine work on an EVM chain: optional transactions that it sends by itself
 * within a budget, such as releases of delayed payouts.
 */
@NullMarked
package dev.mallard.chain.evm.internal.routine;

import org.jspecify.annotations.NullMarked;
