/**
 * Builds and checks the contract calls of administrators, councils and guardians: connecting
 * chains, registering tokens, pausing and recovery.
 *
 * <p>Many of these calls are irreversible, so their arguments are verified against the chains
 * before they are sent, proposed or approved. Progress is read from the contracts and never stored
 * locally. Each party can therefore run the same command, and repeat it after an interruption.
 */
@NullMarked
package dev.mallard.operations.evm.admin;

import org.jspecify.annotations.NullMarked;
