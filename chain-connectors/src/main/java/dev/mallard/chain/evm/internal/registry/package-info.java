/**
 * Sends a validator's transactions to the StakeRegistry: heartbeats, epoch ends and slashing
 * evidence. This package is internal and may change in any release.
 */
@NullMarked
package dev.mallard.chain.evm.internal.registry;

import org.jspecify.annotations.NullMarked;
