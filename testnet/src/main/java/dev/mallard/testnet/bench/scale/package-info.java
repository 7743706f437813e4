/**
 * Benchmarks large networks of complete nodes on real sockets: {@code mallard bench scale}. Chains
 * are simulated in memory and many nodes share a JVM, so that large validator sets fit on one
 * machine. One node runs in its own process with the shipped JVM options, so that its memory and
 * CPU usage can be measured.
 */
@NullMarked
package dev.mallard.testnet.bench.scale;

import org.jspecify.annotations.NullMarked;
