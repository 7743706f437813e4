/** Tests of {@code dev.mallard.evm.admin}. */
@NullMarked
package dev.mallard.evm.admin;

import org.jspecify.annotations.NullMarked;
