/** One chain's trust in the validator set of another. */
@NullMarked
package dev.mallard.bridge.family.model.trust;

import org.jspecify.annotations.NullMarked;
