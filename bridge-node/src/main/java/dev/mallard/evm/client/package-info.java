/**
 * Reads and writes an EVM chain as a user does: chain files, calls, logs, wallets and transaction
 * plans.
 */
@NullMarked
package dev.mallard.evm.client;

import org.jspecify.annotations.NullMarked;
