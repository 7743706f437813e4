package dev.mallard.chain.evm.internal.contracts;

import static dev.mallard.chain.evm.internal.abi.BridgeAbi.ADAPTER;

import dev.mallard.stake.BridgeAddress;
import java.math.BigInteger;

/**
 * The views of a stake adapter, a contract through which the StakeRegistry reads the weights of a
 * chain's own validators. The adapter gives each validator an account contract, which acts for the
 * validator in the registry.
 */
public record StakeAdapterReader(BridgeAddress contract) {

  /**
   * The owner that a validator has authorized to control its account contract, and when the
   * validator signed that authorization, in Unix seconds.
   */
  public record Authorized(BridgeAddress owner, BigInteger issuedAt) {}

  public View<BridgeAddress> registry() {
    return View.address(contract, ADAPTER.registry());
  }

  /**
   * Reads the contract in which a QBFT chain keeps its validator list. Only the adapter {@code
   * QbftContractStake} has this view.
   */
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
