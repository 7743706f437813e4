/** Manages a validator's bond, bridge key and fees in the contracts. */
@NullMarked
package dev.mallard.evm.validator;

import org.jspecify.annotations.NullMarked;
