/**
 * Attacks the nodes of a local test network and measures the impact. All attacks use this machine's
 * loopback addresses, open a limited number of connections at once, and run for a limited time.
 */
@NullMarked
package dev.mallard.testnet.scenarios.attack;

import org.jspecify.annotations.NullMarked;
