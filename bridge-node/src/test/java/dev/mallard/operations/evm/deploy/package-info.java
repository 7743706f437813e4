/** Tests of {@code dev.mallard.operations.evm.deploy}. */
@NullMarked
package dev.mallard.operations.evm.deploy;

import org.jspecify.annotations.NullMarked;
