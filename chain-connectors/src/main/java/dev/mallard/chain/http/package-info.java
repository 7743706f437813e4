/**
 * The HTTP client code with which connectors of all chain families reach their chain nodes.
 *
 * <p>It wraps the JDK's client to add what a long-running node needs from a server that it does not
 * trust: bounds on the duration and size of a response, failover between a host's addresses,
 * private CAs, and error messages that give a remedy and never contain the URL's credentials.
 */
@NullMarked
package dev.mallard.chain.http;

import org.jspecify.annotations.NullMarked;
