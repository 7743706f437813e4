/** Starts and waits for the processes of a local network. */
@NullMarked
package dev.mallard.testnet.harness.process;

import org.jspecify.annotations.NullMarked;
