/** Tests of {@code dev.mallard.operations.evm.client}. */
@NullMarked
package dev.mallard.operations.evm.client;

import org.jspecify.annotations.NullMarked;
