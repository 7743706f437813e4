/** The family interface for joining, leaving and listing the validator set. */
@NullMarked
package dev.mallard.family.validator;

import org.jspecify.annotations.NullMarked;
