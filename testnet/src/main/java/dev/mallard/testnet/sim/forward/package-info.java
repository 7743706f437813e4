/**
 * Forwarding and no-op implementations of a replica's ports, the interfaces through which it
 * reaches its chain, disk, peers and event loops.
 *
 * <p>Checkers, mutants and benchmarks override only the calls that they observe or alter, so
 * production code needs no test hooks.
 */
@NullMarked
package dev.mallard.testnet.sim.forward;

import org.jspecify.annotations.NullMarked;
