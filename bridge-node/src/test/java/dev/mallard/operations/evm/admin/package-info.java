/** Tests of {@code dev.mallard.operations.evm.admin}. */
@NullMarked
package dev.mallard.operations.evm.admin;

import org.jspecify.annotations.NullMarked;
