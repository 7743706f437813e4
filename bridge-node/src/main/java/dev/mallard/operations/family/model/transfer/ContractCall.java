package dev.mallard.operations.family.model.transfer;

import dev.mallard.stake.BridgeAddress;
import java.math.BigInteger;

/**
 * One contract call from the sending account.
 *
 * @param what a description of the call, in the imperative
 * @param value the native tokens sent with the call, in wei
 * @param gas an estimate of the gas that the call uses
 */
public record ContractCall(
    String what, BridgeAddress to, BigInteger value, String data, long gas) {}
