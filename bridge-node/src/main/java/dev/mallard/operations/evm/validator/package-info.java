/**
 * Manages a validator's bond, bridge key and fees in the contracts.
 *
 * <p>Changes to the validator set take effect only when an epoch ends, and the StakeRegistry may
 * cap new stake. The classes mirror these rules, so that a command can tell the operator what will
 * happen, and when, before it sends a transaction.
 */
@NullMarked
package dev.mallard.operations.evm.validator;

import org.jspecify.annotations.NullMarked;
