/** Stores, prints, plots and compares benchmark results. */
@NullMarked
package dev.mallard.testnet.bench.report;

import org.jspecify.annotations.NullMarked;
