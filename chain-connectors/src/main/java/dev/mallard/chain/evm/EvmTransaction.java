package dev.mallard.chain.evm;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.math.BigInteger;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The fields of a transaction that Mallard uses.
 *
 * @param nonce empty for a system transaction that has none
 * @param call its recipient is an empty string for a contract creation
 * @param gasPrice in wei; some clients omit it for an EIP-1559 transaction
 * @param block empty while the transaction is pending
 */
public record EvmTransaction(
    Hash32 hash,
    BridgeAddress from,
    Optional<BigInteger> nonce,
    TransactionTemplate call,
    Optional<BigInteger> gasPrice,
    OptionalLong block) {}
