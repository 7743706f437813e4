/**
 * Tests that each chain family, and each dialect of an EVM client, behaves as the bridge expects.
 */
@NullMarked
package dev.mallard.testnet.family;

import org.jspecify.annotations.NullMarked;
