/** Tests of {@code dev.mallard.operations.evm.price}. */
@NullMarked
package dev.mallard.operations.evm.price;

import org.jspecify.annotations.NullMarked;
