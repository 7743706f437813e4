package dev.mallard.evm.client;

import static dev.mallard.chain.evm.ContractsFeature.OPENING;
import static dev.mallard.evm.client.ContractViews.ask;

import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.chain.evm.EvmNode;
import dev.mallard.chain.evm.LogSearch;
import dev.mallard.chain.evm.RegistryReader;
import dev.mallard.chain.ledger.NamedTable;
import dev.mallard.contracts.Outbox;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Registry;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.web3j.abi.EventEncoder;
import org.web3j.abi.datatypes.Event;
import org.web3j.protocol.core.DefaultBlockParameter;
import org.web3j.protocol.core.methods.response.Log;
import org.web3j.utils.Numeric;

/** A chain file with a client of its chain, for reading. The caller closes the client. */
public record DeployedChain(ChainFile file, ChainClient chain) {
  /** Blocks whose logs are in memory at once. */
  private static final long WINDOW_BLOCKS = 10_000;

  /** The Outbox that a StakeRegistry belongs to. */
  public static BridgeAddress outboxOf(BridgeAddress registry, ChainClient chain)
      throws IOException {
    return BridgeAddress.fromHex(ask(ContractViews.registry(registry, chain).outbox()));
  }

  /** Its contracts. */
  public ContractViews contracts() {
    return ContractViews.of(file, chain);
  }

  /** As contracts take it. */
  public BigInteger id() {
    return file.number();
  }

  /** The version of its contracts. */
  public ContractsVersion version() throws IOException {
    return ContractsVersion.read(chain.web3j(), file.outbox().toHex());
  }

  /** The epoch in which the stream to a chain begins; zero while that stream is not open. */
  public BigInteger firstEpoch(BigInteger remote) throws IOException {
    return ask(contracts().outbox().firstEpoch(remote));
  }

  /** The set that certifies the start of the stream to a chain; empty while it is not open. */
  public Optional<NamedTable> firstSet(RsmId remote) throws IOException {
    return RemoteSet.of(this, firstEpoch(BigInteger.valueOf(remote.value())));
  }

  /** Whether a final block has that epoch, so that no reorganisation can change it. */
  public boolean isOpenInFinalBlock(BigInteger remote) throws IOException {
    var head = new EvmNode(file.rpc(), chain.profile()).block("finalized");
    if (head.isEmpty() || head.get().ref().number() < file.deploymentBlock()) {
      return false;
    }
    Outbox outbox = contracts().outbox();
    outbox.setDefaultBlockParameter(
        DefaultBlockParameter.valueOf(BigInteger.valueOf(head.get().ref().number())));
    return ask(outbox.firstEpoch(remote)).signum() > 0;
  }

  /** The remote Outbox that attestations name; zero if they have the digest of version 1. */
  public BridgeAddress outboxAt(BigInteger remote) throws IOException {
    return version().has(OPENING)
        ? BridgeAddress.fromHex(ask(contracts().outbox().outboxAt(remote)))
        : BridgeAddress.ZERO;
  }

  /** The remote TokenBridge that is bound; zero if none is. */
  public BridgeAddress peer(BigInteger remote) throws IOException {
    return BridgeAddress.fromHex(ask(contracts().bridge().peers(remote)));
  }

  /** Whether its Inbox accepts entries from another chain. */
  public boolean receivesFrom(DeployedChain source) throws IOException {
    return ask(contracts().inbox().tableEnd(source.id())).signum() != 0;
  }

  /** Reads, in order, the events of blocks {@code from..to} whose first topic is another chain. */
  public void scan(
      BridgeAddress contract, Event event, BigInteger other, long from, long to, Consumer<Log> each)
      throws IOException {
    List<String> topics =
        List.of(EventEncoder.encode(event), Numeric.toHexStringWithPrefixZeroPadded(other, 64));
    LogSearch search = new EvmNode(file.rpc(), file.profile()).logs(contract, topics);
    for (long first = from; first <= to; first += WINDOW_BLOCKS) {
      search.all(first, Math.min(to, first + WINDOW_BLOCKS - 1)).forEach(each);
    }
  }

  /** The present epoch in the last final block. */
  public Registry finalRegistry() throws IOException {
    return new RegistryReader(file.id(), file.registry(), List.of(file.rpc()), chain.profile())
        .read();
  }

  /** Its number. */
  public BigInteger finalEpoch() throws IOException {
    return BigInteger.valueOf(finalRegistry().table().epoch().number());
  }

  /** The newest log of one kind since the deployment, by its first indexed arguments. */
  public Optional<Log> newestLog(BridgeAddress contract, Event event, BigInteger... topics)
      throws IOException {
    return chain.newestLog(
        contract.toHex(), event, List.of(topics), file.deploymentBlock(), log -> true);
  }

  /** An epoch's validator set, as other chains register it. */
  public byte[] tableUpdate(BigInteger epoch) throws IOException {
    return ask(contracts().registry().tableUpdate(epoch));
  }
}
