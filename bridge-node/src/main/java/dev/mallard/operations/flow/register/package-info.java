/** Registers tokens and their rate limits on both chains. */
@NullMarked
package dev.mallard.operations.flow.register;

import org.jspecify.annotations.NullMarked;
