/** Builds and caches the chain clients that local networks run. */
@NullMarked
package dev.mallard.testnet.harness.toolchain;

import org.jspecify.annotations.NullMarked;
