/**
 * The development subcommands of {@code mallard}: local networks, demos, benchmarks and simulators.
 * They extend the operator's command in a separate module, so that the operator's package contains
 * no test tooling. Each command validates its options and delegates the work to another package.
 */
@NullMarked
package dev.mallard.testnet.app;

import org.jspecify.annotations.NullMarked;
