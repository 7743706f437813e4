/** Tests of {@code dev.mallard.evm.price}. */
@NullMarked
package dev.mallard.evm.price;

import org.jspecify.annotations.NullMarked;
