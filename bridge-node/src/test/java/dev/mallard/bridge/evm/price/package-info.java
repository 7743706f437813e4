/** Tests of {@code dev.mallard.bridge.evm.price}. */
@NullMarked
package dev.mallard.bridge.evm.price;

import org.jspecify.annotations.NullMarked;
