/** Tests of {@code dev.mallard.evm.transfer}. */
@NullMarked
package dev.mallard.evm.transfer;

import org.jspecify.annotations.NullMarked;
