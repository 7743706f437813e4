/** Servers that tests put in front of a chain client, or in the place of a node. */
@NullMarked
package dev.mallard.testnet.harness.server;

import org.jspecify.annotations.NullMarked;
