/**
 * The networks on which a benchmark runs: loopback, or Linux namespaces with limited bandwidth and
 * added delay.
 */
@NullMarked
package dev.mallard.testnet.bench.network;

import org.jspecify.annotations.NullMarked;
