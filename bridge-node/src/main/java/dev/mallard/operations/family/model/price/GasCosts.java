package dev.mallard.operations.family.model.price;

import java.math.BigInteger;

/**
 * The cost of deliveries on a chain. On every family, a wei is 10^-18 of the native token.
 *
 * @param weiPerGas the current price of a unit of gas, with a margin
 * @param weiPerGasMin the least that a unit of gas can cost; zero if the protocol has no minimum
 * @param signerGas the gas for verifying one signature of a certificate
 */
public record GasCosts(BigInteger weiPerGas, BigInteger weiPerGasMin, long signerGas) {}
