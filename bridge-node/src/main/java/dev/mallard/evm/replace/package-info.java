/** The EVM operations for replacing a remote validator set after notice. */
@NullMarked
package dev.mallard.evm.replace;

import org.jspecify.annotations.NullMarked;
