package dev.mallard.operations.evm.stake;

import static dev.mallard.operations.evm.client.ContractViews.tryRead;

import dev.mallard.chain.evm.QbftHeader;
import dev.mallard.chain.evm.internal.contracts.StakingReader;
import dev.mallard.contracts.QbftContractStake;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.Creation;
import dev.mallard.operations.family.model.guide.StakeSource;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.web3j.abi.datatypes.Address;

/** The validator contract of a QBFT chain. */
public record QbftContractSource(ChainClient chain, BridgeAddress contract) implements Source {
  /**
   * Returns the validator contract that the chain node's configuration names. Besu keeps naming the
   * contract of its genesis block after the chain has switched to another, so the result is empty
   * if Besu's consensus lists other validators. If the consensus cannot be asked, {@link #caveat}
   * warns.
   */
  static Optional<Source> detect(ChainClient chain) throws IOException {
    Optional<BridgeAddress> configured = chain.node().qbftValidatorContract();
    if (configured.isEmpty()) {
      return Optional.empty();
    }
    QbftContractSource source = new QbftContractSource(chain, configured.get());
    return source.isAbandoned() ? Optional.empty() : Optional.of(source);
  }

  /** The result of comparing the contract's list with that of Besu's consensus. */
  private enum Comparison {
    NOT_BESU,
    UNAVAILABLE,
    EQUAL,
    DIFFERENT
  }

  /** Returns whether Besu's consensus lists other validators than this contract. */
  boolean isAbandoned() throws IOException {
    return compareWithConsensus() == Comparison.DIFFERENT;
  }

  private Comparison compareWithConsensus() throws IOException {
    Set<BridgeAddress> before = Set.copyOf(validators());
    Optional<Set<BridgeAddress>> listed;
    try {
      listed = chain.node().qbftValidators();
    } catch (IOException failed) {
      if (chain.node().isBesu()) {
        throw failed;
      }
      return Comparison.NOT_BESU; // Other clients lack the method, however a gateway reports that.
    }
    if (listed.isEmpty()) {
      return chain.node().isBesu() ? Comparison.UNAVAILABLE : Comparison.NOT_BESU;
    }
    // The contract's list is read again, because a new block may have changed it between the
    // requests.
    return listed.get().equals(before) || listed.get().equals(Set.copyOf(validators()))
        ? Comparison.EQUAL
        : Comparison.DIFFERENT;
  }

  @Override
  public StakeSource kind() {
    return StakeSource.QBFT_CONTRACT;
  }

  @Override
  public String describe() {
    return kind().description() + " " + contract.toHex();
  }

  @Override
  public String controllers() {
    return "whoever can change the list in contract " + contract.toHex();
  }

  @Override
  public Optional<Duration> unbonding() {
    return Optional.of(Duration.ZERO);
  }

  /** Returns the contract's last validator, because the adapter needs the most gas to find it. */
  @Override
  public List<BridgeAddress> sampleValidators() throws IOException {
    return validators().reversed().stream().limit(1).toList();
  }

  private List<BridgeAddress> validators() throws IOException {
    return tryRead(chain, new StakingReader(contract).qbftValidators()).orElse(List.of());
  }

  @Override
  public Optional<Creation> adapter() {
    return Optional.of(
        new Creation(
            "QbftContractStake",
            QbftContractStake.BINARY,
            registry -> List.of(registry, new Address(contract.toHex()))));
  }

  /** Checks, as far as the RPC shows it, that consensus takes its validators from this contract. */
  @Override
  public Optional<String> discrepancy(BridgeAddress module) throws IOException {
    Optional<QbftHeader> header = chain.node().qbftHeader();
    if (header.isEmpty() || !header.get().validators().isEmpty()) {
      return Optional.of(
          "the block headers are not those of a QBFT chain with a validator contract");
    }
    Comparison comparison = compareWithConsensus();
    if (comparison == Comparison.DIFFERENT) {
      return Optional.of(difference());
    }
    Optional<BridgeAddress> configured =
        comparison == Comparison.NOT_BESU ? otherConfigured() : Optional.empty();
    if (configured.isPresent()) {
      return Optional.of(
          "the chain node's validator contract is "
              + configured.get().toHex()
              + ", not "
              + contract.toHex());
    }
    return header.get().number() == 0 || validators().contains(header.get().proposer())
        ? Optional.empty()
        : Optional.of(
            "contract "
                + contract.toHex()
                + " does not list "
                + header.get().proposer().toHex()
                + ", the proposer of the newest block");
  }

  private String difference() {
    return "contract "
        + contract.toHex()
        + " lists other validators than the chain's consensus, which may have moved to another"
        + " contract: see `transitions` in the genesis file";
  }

  @Override
  public Optional<String> caveat() throws IOException {
    Comparison comparison = compareWithConsensus();
    if (comparison == Comparison.DIFFERENT) {
      return Optional.of(difference());
    }
    if (comparison == Comparison.UNAVAILABLE) {
      return Optional.of(
          "could not compare contract "
              + contract.toHex()
              + " with the consensus's validators, because the RPC does not serve Besu's QBFT API."
              + " If `transitions` in the genesis file names another contract, the chain no longer"
              + " uses this one");
    }
    Optional<BridgeAddress> other =
        comparison == Comparison.EQUAL ? otherConfigured() : Optional.empty();
    return other.isPresent()
            && new QbftContractSource(chain, other.get()).compareWithConsensus() == Comparison.EQUAL
        ? Optional.of(
            "the genesis block's contract "
                + other.get().toHex()
                + " lists the same validators as "
                + contract.toHex()
                + ", so the RPC does not show which one the consensus uses")
        : Optional.empty();
  }

  /** Returns the contract in the chain node's configuration, unless it is this one. */
  private Optional<BridgeAddress> otherConfigured() throws IOException {
    return chain.node().qbftValidatorContract().filter(named -> !named.equals(contract));
  }
}
