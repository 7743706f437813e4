/**
 * Connects to EVM chains that run the bridge's contracts, over JSON-RPC. Every RPC response is
 * untrusted until the strict parsers in this package have validated it. ABI encoding, transactions
 * and signatures use web3j.
 */
@NullMarked
package dev.mallard.chain.evm;

import org.jspecify.annotations.NullMarked;
