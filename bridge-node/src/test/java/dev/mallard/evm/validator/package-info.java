/** Tests of {@code dev.mallard.evm.validator}. */
@NullMarked
package dev.mallard.evm.validator;

import org.jspecify.annotations.NullMarked;
