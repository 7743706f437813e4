/** Tests of {@code dev.mallard.evm.deploy}. */
@NullMarked
package dev.mallard.evm.deploy;

import org.jspecify.annotations.NullMarked;
