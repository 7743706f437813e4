/**
 * Benchmarks throughput and CPU cost between two clusters: Mallard at each protection level, and
 * baseline protocols. All protocols use the same code to generate and verify the data, and all but
 * Kafka use Mallard's peer network.
 */
@NullMarked
package dev.mallard.testnet.bench;

import org.jspecify.annotations.NullMarked;
