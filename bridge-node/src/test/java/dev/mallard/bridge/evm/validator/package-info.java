/** Tests of {@code dev.mallard.bridge.evm.validator}. */
@NullMarked
package dev.mallard.bridge.evm.validator;

import org.jspecify.annotations.NullMarked;
