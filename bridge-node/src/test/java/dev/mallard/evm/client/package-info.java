/** Tests of {@code dev.mallard.evm.client}. */
@NullMarked
package dev.mallard.evm.client;

import org.jspecify.annotations.NullMarked;
