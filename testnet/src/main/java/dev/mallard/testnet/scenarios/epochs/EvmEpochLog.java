package dev.mallard.testnet.scenarios.epochs;

import static dev.mallard.testnet.harness.Wrappers.callView;

import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.harness.state.NetworkState.Side;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.web3j.abi.datatypes.Event;
import org.web3j.protocol.core.methods.response.Log;
import org.web3j.utils.Numeric;

/** Reads epochs from the StakeRegistry and the Inbox of an EVM chain. */
final class EvmEpochLog implements EpochLog {
  private final ChainClient chain;
  private final StakeRegistry registry;
  private final Inbox inbox;

  /** The number of wei in one unit of {@code --stakes}. */
  private final BigInteger unit;

  EvmEpochLog(Side side) {
    this.chain = side.client();
    this.registry = chain.load(StakeRegistry::load, side.deployed().registry());
    this.inbox = chain.load(Inbox::load, side.deployed().inbox());
    this.unit = side.stakeUnit();
  }

  @Override
  public long newest() throws IOException {
    return callView(registry.epoch()).longValueExact();
  }

  @Override
  public long trusted(RsmId source) throws IOException {
    return callView(inbox.stream(BigInteger.valueOf(source.value()))).component3().longValueExact();
  }

  @Override
  public Inclusion begun(long epoch) throws IOException {
    return find(
        registry.getContractAddress(),
        StakeRegistry.ACTIVATED_EVENT,
        List.of(),
        log -> StakeRegistry.getActivatedEventFromLog(log).epoch.longValueExact() == epoch);
  }

  @Override
  public Inclusion adopted(RsmId source, long epoch) throws IOException {
    return find(
        inbox.getContractAddress(),
        Inbox.TABLETAKENUP_EVENT,
        List.of(BigInteger.valueOf(source.value())),
        log -> Inbox.getTableTakenUpEventFromLog(log).epoch.longValueExact() == epoch);
  }

  @Override
  public Map<BridgeAddress, BigInteger> table(long epoch) throws IOException {
    Map<BridgeAddress, BigInteger> stakes = new TreeMap<>();
    for (Object row : (List<?>) callView(registry.table(BigInteger.valueOf(epoch))).component1()) {
      StakeRegistry.Validator validator = (StakeRegistry.Validator) row;
      stakes.put(BridgeAddress.fromHex(validator.bridgeKey), validator.stake.divide(unit));
    }
    return stakes;
  }

  @Override
  public Optional<BridgeAddress> successor(BridgeAddress key) throws IOException {
    return chain
        .events(
            registry.getContractAddress(),
            StakeRegistry.KEYREPLACED_EVENT,
            List.of(Numeric.toBigInt(key.toHex())))
        .since(1)
        .newest()
        .map(log -> BridgeAddress.fromHex(StakeRegistry.getKeyReplacedEventFromLog(log).newKey));
  }

  private Inclusion find(
      String contract, Event event, List<BigInteger> topics, Predicate<Log> predicate)
      throws IOException {
    Log log =
        chain
            .events(contract, event, topics)
            .since(1)
            .newest(predicate)
            .orElseThrow(() ->
                new IOException(
                    "chain "
                        + chain.chainId()
                        + " lacks the expected log of event "
                        + event.getName()));
    return new Inclusion(
        chain.timeOf(log.getBlockNumber().longValueExact()),
        chain.awaitReceipt(log.getTransactionHash()).getGasUsed().longValueExact());
  }

  @Override
  public void close() {
    chain.close();
  }
}
