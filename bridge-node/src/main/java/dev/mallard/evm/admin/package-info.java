/**
 * Builds and checks the contract calls of administrators, councils and guardians: connecting
 * chains, registering tokens, pausing and recovery.
 */
@NullMarked
package dev.mallard.evm.admin;

import org.jspecify.annotations.NullMarked;
