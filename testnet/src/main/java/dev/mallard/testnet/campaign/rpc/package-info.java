/**
 * JSON-RPC endpoints of a model chain, and their faults.
 *
 * <p>Each request sees the chain through the faults that affect that request. Faults are injected
 * at the JSON-RPC level, so that the connector's parsing, retries and failover are tested too.
 */
@NullMarked
package dev.mallard.testnet.campaign.rpc;

import org.jspecify.annotations.NullMarked;
