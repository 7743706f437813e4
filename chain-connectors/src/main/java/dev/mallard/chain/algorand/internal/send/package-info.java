/**
 * Sends a node's deliveries, and settles the entries that they leave pending. This package is
 * internal and may change in any release.
 */
@NullMarked
package dev.mallard.chain.algorand.internal.send;

import org.jspecify.annotations.NullMarked;
