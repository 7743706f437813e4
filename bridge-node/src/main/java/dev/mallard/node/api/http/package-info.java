/**
 * The HTTP server: connections, resource limits, access control, routing and error responses.
 *
 * <p>The API may be public, and it shares a process with the bridge, so clients must not be able to
 * exhaust the node ([G-4]). One thread serves all connections, each connection serves one request,
 * and all connections share a memory budget. {@code RequestFilter} checks a request's host name,
 * origin, rate and API token before the request is handled.
 */
@NullMarked
package dev.mallard.node.api.http;

import org.jspecify.annotations.NullMarked;
