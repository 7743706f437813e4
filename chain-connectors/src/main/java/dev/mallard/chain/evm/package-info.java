/**
 * Connects to EVM chains that run the bridge's contracts, over JSON-RPC. This package holds the
 * public types, and the {@code internal} packages hold the implementation. The connector trusts no
 * RPC response until a strict parser has validated it. ABI encoding, transactions and signatures
 * use web3j.
 *
 * <p>An endpoint may lag, prune, serve a fork or drop logs, so the connector reads through {@code
 * RpcPool}, which fails over between endpoints and can require a quorum of them to agree. {@code
 * HeadReader} keeps the finalized head from moving back, and {@code OutboxScan} checks logs against
 * the contract's accumulator. The limits on batch size and log range are learned at run time from
 * which requests fail, because endpoints word their errors differently.
 *
 * <p>One account pays for all of a node's transactions. {@code EvmSubmitter} simulates each
 * delivery first, so that a rejected one costs nothing, and {@code NonceQueue} orders the
 * transactions and bumps their fees when they stall.
 */
@NullMarked
package dev.mallard.chain.evm;

import org.jspecify.annotations.NullMarked;
