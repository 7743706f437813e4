/** Checks the solvency and the pending governance of a connection. */
@NullMarked
package dev.mallard.evm.audit;

import org.jspecify.annotations.NullMarked;
