/**
 * Benchmarks the whole product: two development chains with the real contracts, one node process
 * per validator, and token transfers. The nodes run from this checkout or from packages.
 */
@NullMarked
package dev.mallard.testnet.bench.chains;

import org.jspecify.annotations.NullMarked;
