/** The values that describe a validator set, a key's membership and its fees. */
@NullMarked
package dev.mallard.operations.family.model.validator;

import org.jspecify.annotations.NullMarked;
