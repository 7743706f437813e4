/**
 * Reads the state, the events and the past calls of the bridge's applications. The node, the
 * commands and the watcher share these readers, and each passes them the algod that it trusts. This
 * package is internal and may change in any release.
 */
@NullMarked
package dev.mallard.chain.algorand.internal.contracts;

import org.jspecify.annotations.NullMarked;
