/** Starts the chains, bridges and nodes of tests, and runs their commands. */
@NullMarked
package dev.mallard.testnet.harness;

import org.jspecify.annotations.NullMarked;
