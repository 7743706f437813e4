/**
 * The REST operations that respond immediately or after a blocking read, as opposed to event
 * streams and long polls.
 *
 * <p>The operations are grouped by their data source, which determines their cost and limits: the
 * node's published snapshots, the store, or the chains' RPC endpoints.
 */
@NullMarked
package dev.mallard.node.api.route;

import org.jspecify.annotations.NullMarked;
