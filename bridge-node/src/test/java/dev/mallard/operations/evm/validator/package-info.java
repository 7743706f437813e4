/** Tests of {@code dev.mallard.operations.evm.validator}. */
@NullMarked
package dev.mallard.operations.evm.validator;

import org.jspecify.annotations.NullMarked;
