/**
 * Client-side access to an EVM chain: chain files, contract calls, logs, wallets and transaction
 * plans.
 */
@NullMarked
package dev.mallard.evm.client;

import org.jspecify.annotations.NullMarked;
