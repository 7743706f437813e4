package dev.mallard.chain.evm;

import java.math.BigInteger;

/**
 * A transaction without its nonce and fees.
 *
 * @param to the recipient's address in hex, or empty to create a contract
 * @param value the amount to transfer, in wei
 * @param data the call data in hex
 * @param gas the gas limit
 */
public record TransactionTemplate(String to, BigInteger value, String data, long gas) {}
