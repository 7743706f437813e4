/**
 * The HTTP transport of all clients: chain nodes of every family, WebSockets, the remote signer,
 * downloads and a bridge node's REST API. Start reading at {@link
 * dev.mallard.chain.http.HttpEndpoint}.
 *
 * <p>It adds to Vert.x's client what a long-running node needs from a server that it does not
 * trust: bounds on the duration and size of a response, rate limits, failover between a host's
 * addresses, private CAs, proxies, and error messages that give a remedy and hold no secret.
 */
@NullMarked
package dev.mallard.chain.http;

import org.jspecify.annotations.NullMarked;
