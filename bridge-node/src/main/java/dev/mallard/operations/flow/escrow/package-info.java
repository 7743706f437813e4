/** Compares each chain's escrow with the stake that can be slashed for stealing it. */
@NullMarked
package dev.mallard.operations.flow.escrow;

import org.jspecify.annotations.NullMarked;
