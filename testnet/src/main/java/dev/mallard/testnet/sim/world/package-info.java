/**
 * Nodes, chains and the network of a run, with fault injection and Byzantine replicas.
 *
 * <p>Every node runs the production replica code on virtual event loops, disks and connections. A
 * Byzantine node runs the same code with its output tampered with, so its messages are plausible
 * enough to pass a receiver's basic validation. Temporary faults end by a fixed time, after which
 * every message must be delivered within a bound.
 */
@NullMarked
package dev.mallard.testnet.sim.world;

import org.jspecify.annotations.NullMarked;
