package dev.mallard.evm.stake;

import dev.mallard.chain.evm.QbftHeader;
import dev.mallard.contracts.QbftContractStake;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.client.Creation;
import dev.mallard.guide.StakeSource;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.web3j.abi.datatypes.Address;

/** The validator contract of a QBFT chain. */
public record QbftContractSource(ChainClient chain, BridgeAddress contract) implements Source {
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
    Optional<ViewResult> result = ViewResult.call(chain, contract, "getValidators");
    return result.isEmpty() ? List.of() : result.get().follow(0).addresses();
  }

  @Override
  public Optional<Creation> adapter() {
    return Optional.of(
        new Creation(
            "QbftContractStake",
            QbftContractStake.BINARY,
            1_100_000,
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
    Optional<BridgeAddress> configured = chain.node().qbftValidatorContract();
    if (configured.isPresent() && !configured.get().equals(contract)) {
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
}
