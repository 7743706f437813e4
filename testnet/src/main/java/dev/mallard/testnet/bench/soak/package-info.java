/**
 * The soak test: a long run on real node processes that checks for growth of memory, disk and
 * restart time.
 */
@NullMarked
package dev.mallard.testnet.bench.soak;

import org.jspecify.annotations.NullMarked;
