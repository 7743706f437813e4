/** Benchmarks large networks of complete nodes on real sockets: {@code mallard bench scale}. */
@NullMarked
package dev.mallard.testnet.bench.scale;

import org.jspecify.annotations.NullMarked;
