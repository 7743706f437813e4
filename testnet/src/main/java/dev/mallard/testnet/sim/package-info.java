/**
 * The deterministic simulator. It runs the node's own classes for whole clusters in one thread with
 * virtual time, injects the faults of docs/internals/ARCHITECTURE.md as drawn from one seed, and
 * checks the protocol's guarantees during the run and at its end.
 */
@NullMarked
package dev.mallard.testnet.sim;

import org.jspecify.annotations.NullMarked;
