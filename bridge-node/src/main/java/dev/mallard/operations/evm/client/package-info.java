/**
 * Client-side access to an EVM chain: contract calls, logs, wallets and transaction plans.
 *
 * <p>A command describes its transactions as a {@link dev.mallard.operations.family.model.Plan}
 * before it sends any, so that the user can review the steps and their cost. A step can check on
 * chain whether it is already complete, which lets an interrupted command be repeated. Calls block,
 * and trust the RPC node that the user has chosen.
 */
@NullMarked
package dev.mallard.operations.evm.client;

import org.jspecify.annotations.NullMarked;
