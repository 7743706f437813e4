/** Reports on a chain's validator set, and on a validator's fees. */
@NullMarked
package dev.mallard.operations.flow.validator;

import org.jspecify.annotations.NullMarked;
