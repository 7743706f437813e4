/** Tests of {@code dev.mallard.bridge.evm.client}. */
@NullMarked
package dev.mallard.bridge.evm.client;

import org.jspecify.annotations.NullMarked;
