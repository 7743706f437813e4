package dev.mallard.operations.evm.stake;

import static dev.mallard.operations.evm.client.ContractViews.tryRead;

import dev.mallard.chain.evm.QbftHeader;
import dev.mallard.chain.evm.internal.contracts.StakingReader;
import dev.mallard.chain.evm.internal.transactions.EncodedCall;
import dev.mallard.contracts.QbftHeaderStake;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.Creation;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.Work;
import dev.mallard.operations.family.model.guide.StakeSource;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.web3j.abi.datatypes.DynamicArray;
import org.web3j.abi.datatypes.DynamicBytes;

/** The validator list in a QBFT chain's block headers, of which the adapter keeps a copy. */
record QbftHeaderSource(ChainClient chain) implements Source {
  static final String NO_PROOF =
      "too few different validators have proposed the newest blocks to prove the validator"
          + " list: wait for more blocks, and check that the validators are online and take"
          + " turns (not the sticky proposer policy)";

  @Override
  public StakeSource kind() {
    return StakeSource.QBFT_HEADERS;
  }

  @Override
  public String controllers() {
    return "a majority of the chain's validators, who vote validators in and out; on GoQuorum,"
        + " which does not authenticate a vote's author, even one dishonest validator";
  }

  @Override
  public Optional<Duration> unbonding() {
    return Optional.of(Duration.ZERO);
  }

  @Override
  public List<BridgeAddress> sampleValidators() throws IOException {
    return listed().stream().limit(1).toList();
  }

  @Override
  public Optional<Creation> adapter() {
    return Optional.of(
        new Creation(
            "QbftHeaderStake",
            QbftHeaderStake.BINARY,
            registry ->
                List.of(
                    registry,
                    new DynamicArray<>(
                        DynamicBytes.class, proof(0).stream().map(DynamicBytes::new).toList()))));
  }

  @Override
  public Optional<String> discrepancy(BridgeAddress module) throws IOException {
    return module.equals(BridgeAddress.ZERO) || recorded(module).equals(listed())
        ? Optional.empty()
        : Optional.of("the adapter's validator list differs from the newest block header's");
  }

  @Override
  public List<Step> planRefresh(BridgeAddress module, Wallet payer) throws IOException {
    Step.Check isCurrent = () -> discrepancy(module).isEmpty();
    Work.Planning submit =
        () -> {
          payer.requireSigner(
              "the proof of the validator list needs recent blocks: repeat this command once a bridge node has recorded the list");
          return payer.transaction(submission(module));
        };
    Step.Cost cost = () -> payer.transaction(submission(module)).cost().estimate();
    // No step is planned while the new list cannot be proved from block headers. The command may
    // not depend on that list, so it must not be blocked.
    return isCurrent.holds() || chain.node().qbftProof(recorded(module).size()).isEmpty()
        ? List.of()
        : List.of(
            new Step(
                "record the chain's changed validator list",
                isCurrent,
                new Work.Deferred(submit, cost).unlessPreempted(isCurrent)));
  }

  private Set<BridgeAddress> listed() throws IOException {
    return chain.node().qbftHeader().map(QbftHeader::validators).orElse(Set.of());
  }

  private Set<BridgeAddress> recorded(BridgeAddress module) throws IOException {
    return Set.copyOf(tryRead(chain, new StakingReader(module).qbftValidators()).orElse(List.of()));
  }

  private EncodedCall submission(BridgeAddress module) throws IOException {
    List<byte[]> headers = proof(recorded(module).size());
    return EncodedCall.toAdapter(module, adapter -> adapter.submit(headers));
  }

  private List<byte[]> proof(int recordedCount) throws IOException {
    List<QbftHeader> headers = chain.node().qbftProof(recordedCount);
    if (headers.isEmpty()) {
      throw new IOException(NO_PROOF);
    }
    return headers.stream().map(header -> header.encoded().toArray()).toList();
  }
}
