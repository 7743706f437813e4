/**
 * The development subcommands of {@code mallard}: local networks, demos, benchmarks and simulators.
 * They are in a separate module, so that the distribution that operators install contains no test
 * tooling. Each command validates its options and delegates the work to another Java package.
 */
@NullMarked
package dev.mallard.testnet.app;

import org.jspecify.annotations.NullMarked;
