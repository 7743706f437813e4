/**
 * The JSON-RPC client: endpoints, failover, quorums, retries, and strict readers of untrusted
 * responses. This package is internal and may change in any release.
 */
@NullMarked
package dev.mallard.chain.evm.internal.rpc;

import org.jspecify.annotations.NullMarked;
