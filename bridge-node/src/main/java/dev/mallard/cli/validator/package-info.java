/** {@code mallard validator}, with which a validator manages its registration, bond and fees. */
@NullMarked
package dev.mallard.cli.validator;

import org.jspecify.annotations.NullMarked;
