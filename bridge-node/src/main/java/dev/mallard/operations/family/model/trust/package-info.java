/** One chain's trust in the validator set of another. */
@NullMarked
package dev.mallard.operations.family.model.trust;

import org.jspecify.annotations.NullMarked;
