/**
 * Recovers the entries that the message index lacks from stored bundles and from delivery
 * transactions, and verifies them against the local chain's accumulators.
 */
@NullMarked
package dev.mallard.node.index.entries;

import org.jspecify.annotations.NullMarked;
