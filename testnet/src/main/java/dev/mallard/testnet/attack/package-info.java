/**
 * Attacks the nodes of a local test network and measures the impact. All attacks use this machine's
 * loopback addresses, with limits on connections, bytes and time.
 */
@NullMarked
package dev.mallard.testnet.attack;

import org.jspecify.annotations.NullMarked;
