package dev.mallard.chain.evm.internal.contracts;

import static dev.mallard.chain.evm.internal.abi.BridgeAbi.ADAPTER;

import dev.mallard.stake.BridgeAddress;
import java.math.BigInteger;

/** The views of a stake adapter, which gives each of a chain's validators an account. */
public record StakeAdapterReader(BridgeAddress contract) {

  /** The owner that a validator has authorized, and the authorization's date in seconds. */
  public record Authorized(BridgeAddress owner, BigInteger issuedAt) {}

  public View<BridgeAddress> registry() {
    return View.address(contract, ADAPTER.registry());
  }

  /** Only the QBFT contract adapter has this view. */
  public View<BridgeAddress> validatorContract() {
    return View.address(contract, ADAPTER.validatorContract());
  }

  public View<BridgeAddress> accountOf(BridgeAddress validator) {
    return View.address(contract, ADAPTER.accountOf(validator.toHex()));
  }

  public View<BridgeAddress> validatorOf(BridgeAddress account) {
    return View.address(contract, ADAPTER.validatorOf(account.toHex()));
  }

  public View<BigInteger> weightOf(BridgeAddress validator) {
    return View.unsigned(contract, ADAPTER.weightOf(validator.toHex()), 256);
  }

  public View<Authorized> authorizations(BridgeAddress validator) {
    return new View<>(
        contract,
        ADAPTER.authorizations(validator.toHex()),
        fields -> new Authorized(fields.address(0), fields.unsigned(1, 64)));
  }
}
