/**
 * The values that the protocol shares with the chain connectors, such as entries, their hashes and
 * deliveries. The module {@code chain-connectors} has the rest of this package.
 */
@NullMarked
package dev.mallard.chain;

import org.jspecify.annotations.NullMarked;
