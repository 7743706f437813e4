/** Algorand's operations for joining, leaving and listing the validator set. */
@NullMarked
package dev.mallard.algorand.validator;

import org.jspecify.annotations.NullMarked;
