/**
 * Benchmarks throughput and CPU cost between two clusters: Mallard at each protection level, and
 * baseline protocols. All contenders share the same source and sink, and all but Kafka use the same
 * sockets.
 */
@NullMarked
package dev.mallard.testnet.bench;

import org.jspecify.annotations.NullMarked;
