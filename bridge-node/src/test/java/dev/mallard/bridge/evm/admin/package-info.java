/** Tests of {@code dev.mallard.bridge.evm.admin}. */
@NullMarked
package dev.mallard.bridge.evm.admin;

import org.jspecify.annotations.NullMarked;
