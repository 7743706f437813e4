/** Algorand's operations for joining, leaving and listing the validator set. */
@NullMarked
package dev.mallard.operations.algorand.validator;

import org.jspecify.annotations.NullMarked;
