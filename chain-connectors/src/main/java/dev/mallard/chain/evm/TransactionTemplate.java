package dev.mallard.chain.evm;

import java.math.BigInteger;

/**
 * A transaction without its nonce and fee.
 *
 * @param to an address in hex; empty to create a contract
 * @param value wei
 * @param data hex
 * @param gas its limit
 */
public record TransactionTemplate(String to, BigInteger value, String data, long gas) {}
