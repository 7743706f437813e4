/**
 * The JSON-RPC client: endpoints, failover, quorums, retries, and strict readers of untrusted
 * responses. This package is internal and may change in any release.
 *
 * <p>{@code BlockReader}, {@code LogFilter}, {@code LogReader} and {@code TransactionReader} are
 * the only parsers of headers, logs, transactions and receipts, which {@code ArchitectureTest}
 * enforces. A node calls them through its {@code RpcPool}, and all other code through {@link
 * dev.mallard.chain.evm.EvmReader}.
 */
@NullMarked
package dev.mallard.chain.evm.internal.rpc;

import org.jspecify.annotations.NullMarked;
