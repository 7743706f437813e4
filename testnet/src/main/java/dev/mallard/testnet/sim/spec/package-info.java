/** The clauses of docs/PROTOCOL.md that a run checks: their coverage and violations. */
@NullMarked
package dev.mallard.testnet.sim.spec;

import org.jspecify.annotations.NullMarked;
