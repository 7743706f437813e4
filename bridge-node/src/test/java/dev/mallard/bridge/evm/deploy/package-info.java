/** Tests of {@code dev.mallard.bridge.evm.deploy}. */
@NullMarked
package dev.mallard.bridge.evm.deploy;

import org.jspecify.annotations.NullMarked;
