/** Tests of {@code dev.mallard.bridge.evm.transfer}. */
@NullMarked
package dev.mallard.bridge.evm.transfer;

import org.jspecify.annotations.NullMarked;
