/**
 * Types shared by all parts of the protocol core: parameters, the step clock, invariant checks and
 * peer faults.
 */
@NullMarked
package dev.mallard.c3b.base;

import org.jspecify.annotations.NullMarked;
