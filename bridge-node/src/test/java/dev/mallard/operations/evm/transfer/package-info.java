/** Tests of {@code dev.mallard.operations.evm.transfer}. */
@NullMarked
package dev.mallard.operations.evm.transfer;

import org.jspecify.annotations.NullMarked;
