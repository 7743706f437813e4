/**
 * Sends the transactions that a node makes by itself on an EVM chain, within a budget, such as
 * releases of delayed payouts.
 */
@NullMarked
package dev.mallard.chain.evm.internal.routine;

import org.jspecify.annotations.NullMarked;
