/**
 * The REST API, which connects the operations of the OpenAPI document to the HTTP server.
 *
 * <p>The API is read-only and the protocol does not depend on it. It serves snapshots that the node
 * publishes, and reads the message index and the chains on bounded thread pools, so clients never
 * block the protocol's threads.
 */
@NullMarked
package dev.mallard.node.api;

import org.jspecify.annotations.NullMarked;
