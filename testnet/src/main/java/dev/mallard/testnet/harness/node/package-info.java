/** Writes the files of a local network's bridge nodes, and launches them. */
@NullMarked
package dev.mallard.testnet.harness.node;

import org.jspecify.annotations.NullMarked;
