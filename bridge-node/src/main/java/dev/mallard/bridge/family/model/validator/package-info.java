/** The values that describe a validator set, a key's membership and its fees. */
@NullMarked
package dev.mallard.bridge.family.model.validator;

import org.jspecify.annotations.NullMarked;
