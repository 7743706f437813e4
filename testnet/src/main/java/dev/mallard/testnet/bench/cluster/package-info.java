/**
 * The two clusters of a benchmark, the data that they exchange, and the interface of a protocol
 * under test.
 */
@NullMarked
package dev.mallard.testnet.bench.cluster;

import org.jspecify.annotations.NullMarked;
