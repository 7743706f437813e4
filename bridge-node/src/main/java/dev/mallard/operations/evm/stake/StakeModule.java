package dev.mallard.operations.evm.stake;

import static dev.mallard.operations.evm.client.ContractViews.tryRead;

import dev.mallard.chain.evm.internal.contracts.StakeAdapterReader;
import dev.mallard.chain.evm.internal.contracts.StakeRegistryReader;
import dev.mallard.chain.evm.internal.contracts.StakingReader;
import dev.mallard.chain.evm.internal.contracts.View;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.ContractViews;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.code.ContractBuild;
import dev.mallard.operations.family.model.Step;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import org.web3j.abi.datatypes.Address;

/**
 * The contract from which a deployed StakeRegistry reads stake.
 *
 * @param source what the contract reads, recognized by its runtime code
 */
public record StakeModule(BridgeAddress address, Source source) {
  /** Returns the registry's stake module, or empty if its validators post bonds. */
  public static Optional<StakeModule> of(ContractViews views, StakeRegistryReader registry)
      throws IOException {
    BridgeAddress address = views.read(registry.stakeModule());
    return address.equals(BridgeAddress.ZERO)
        ? Optional.empty()
        : Optional.of(
            new StakeModule(address, recognize(views.chain(), address, registry.contract())));
  }

  private static Source recognize(ChainClient chain, BridgeAddress module, BridgeAddress registry)
      throws IOException {
    String code = chain.code(module.toHex());
    if (isRuntimeOf(code, "CosmosStaking")) {
      return new CosmosSource(chain);
    }
    ContractViews views = ContractViews.latest(chain);
    StakeAdapterReader adapter = new StakeAdapterReader(module);
    // An adapter counts as known only if it serves this registry. Otherwise its validators' keys
    // would be tombstoned (banned) and limited in the other registry, not in this one.
    View<BridgeAddress> served = adapter.registry();
    if (isRuntimeOf(code, "SonicStake") && views.read(served).equals(registry)) {
      return new SonicSource(chain);
    }
    if (isRuntimeOf(code, "QbftHeaderStake") && views.read(served).equals(registry)) {
      return new QbftHeaderSource(chain);
    }
    if (isRuntimeOf(code, "QbftContractStake") && views.read(served).equals(registry)) {
      return new QbftContractSource(chain, views.read(adapter.validatorContract()));
    }
    return new CustomSource(chain, module, List.of());
  }

  private static boolean isRuntimeOf(String code, String contract) throws IOException {
    return !ContractBuild.identify(code, contract).isEmpty();
  }

  /** Returns whether this is the Sonic adapter of release 0.3.0, which counts compromised keys. */
  public boolean countsCompromisedKeys() throws IOException {
    return source instanceof SonicSource
        && ContractBuild.identify(source.chain().code(address.toHex()), "SonicStake").stream()
            .anyMatch(code -> code.contract().compilation().release().equals("0.3.0"));
  }

  /**
   * Returns a sentence if the module gives a validator no weight because its key is compromised.
   */
  public Optional<String> exclusionOf(BridgeAddress validator) throws IOException {
    return source instanceof SonicSource sonic && !countsCompromisedKeys()
        ? sonic
            .redirectionOf(validator)
            .map(to ->
                ("validator "
                        + validator.toHex()
                        + " has no weight in the bridge, because the SFC marks its key")
                    + (" as compromised, and redirects its payments to " + to.toHex())
                    + ": only a validator with another key can join")
        : Optional.empty();
  }

  /**
   * Returns whether each validator acts through an account contract in the module, which the
   * validator authorizes an owner to control. This asks the contract, because a custom adapter can
   * inherit those accounts too.
   */
  public boolean hasValidatorAccounts() throws IOException {
    return tryRead(source.chain(), new StakingReader(address).number("accountOf", Address.DEFAULT))
        .flatMap(account -> account)
        .filter(account -> account.signum() != 0)
        .isPresent();
  }

  /** Returns an operator's stake, or empty if the module does not answer. */
  public Optional<BigInteger> stakeOf(String operator) throws IOException {
    return tryRead(
            source.chain(), new StakingReader(address).number("stakeOf", new Address(operator)))
        .flatMap(stake -> stake);
  }

  /**
   * Returns the steps that update the module, if it stores a copy of the chain's validator list.
   */
  public List<Step> planRefresh(Wallet payer) throws IOException {
    return source.planRefresh(address, payer);
  }
}
