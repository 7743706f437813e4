/** What every part of the core uses: parameters, the step clock, invariants and peer faults. */
@NullMarked
package dev.mallard.c3b.base;

import org.jspecify.annotations.NullMarked;
