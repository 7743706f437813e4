/**
 * The readers of the contracts: they encode the views and decode the results and the events, for
 * every deployed version (ADR 44). A reader has no endpoint, cache or clock. The node, the commands
 * and the watcher each choose the endpoint and the block, and decide how far they trust a result.
 * This package is internal and may change in any release.
 */
@NullMarked
package dev.mallard.chain.evm.internal.contracts;

import org.jspecify.annotations.NullMarked;
