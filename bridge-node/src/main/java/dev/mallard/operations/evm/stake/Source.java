package dev.mallard.operations.evm.stake;

import static dev.mallard.operations.evm.client.ContractViews.tryRead;

import dev.mallard.chain.evm.internal.contracts.StakingReader;
import dev.mallard.config.input.Amounts;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.Creation;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.family.chain.Currency;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.guide.StakeSource;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The place where one chain keeps its validators and their weights. Its methods query the chain.
 */
public interface Source {
  /** Returns the client of the source's chain. */
  ChainClient chain();

  /** Returns which kind of source this is; never {@code BONDS}. */
  StakeSource kind();

  /** Formats a weight, with the native token's symbol if it is an amount of that token. */
  default String format(BigInteger weight, Currency currency) {
    return kind().hasTokenWeights() ? currency.exact(weight) : Amounts.ofWei(weight);
  }

  /** Returns a noun phrase that names the source, with its address if that is not fixed. */
  default String describe() {
    return kind().description();
  }

  /**
   * Returns a noun phrase for the parties that can change which validators and weights this source
   * reports.
   */
  String controllers() throws IOException;

  /**
   * Returns the chain's unbonding period, for which it holds stake after an undelegation. It is
   * zero on a chain where nothing is staked, and empty if it cannot be read.
   */
  Optional<Duration> unbonding() throws IOException;

  /** Returns a few addresses that are likely to be validators, with which to test the source. */
  List<BridgeAddress> sampleValidators() throws IOException;

  /** Returns the name of the view, of the adapter or module, that gives a validator's weight. */
  default String weightView() {
    return "weightOf";
  }

  /**
   * Returns the contract to deploy for this source; empty if the source is itself a stake module.
   */
  Optional<Creation> adapter();

  /**
   * Returns the stake of all of the chain's validators, or empty if the source does not report it.
   *
   * @param module the deployed stake module
   * @throws IOException if the RPC fails
   */
  default Optional<BigInteger> totalStake(BridgeAddress module) throws IOException {
    return tryRead(chain(), new StakingReader(module).number("totalStake")).flatMap(stake -> stake);
  }

  /**
   * Returns a sentence if the deployed stake module does not show the chain's present validators.
   */
  default Optional<String> discrepancy(BridgeAddress module) throws IOException {
    return Optional.empty();
  }

  /** Returns a sentence if the RPC cannot confirm that the chain's consensus uses this source. */
  default Optional<String> caveat() throws IOException {
    return Optional.empty();
  }

  /**
   * Returns the steps that update the deployed stake module, if it stores a copy of the chain's
   * validator list.
   */
  default List<Step> planRefresh(BridgeAddress module, Wallet payer) throws IOException {
    return List.of();
  }
}
