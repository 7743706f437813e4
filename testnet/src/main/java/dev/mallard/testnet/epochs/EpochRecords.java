package dev.mallard.testnet.epochs;

import static dev.mallard.evm.client.ContractViews.callView;

import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.localnet.chain.StakingModule;
import dev.mallard.testnet.localnet.state.NetworkState.Contracts;
import dev.mallard.testnet.localnet.state.NetworkState.Node;
import dev.mallard.testnet.localnet.state.NetworkState.Side;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.web3j.abi.datatypes.Event;
import org.web3j.protocol.core.methods.response.Log;
import org.web3j.utils.Numeric;

/**
 * Reads the history of one chain's epochs from its StakeRegistry and from the other chains'
 * Inboxes.
 */
public final class EpochRecords implements AutoCloseable {
  private final Side side;
  private final ChainClient chain;
  private final StakeRegistry registry;
  private final List<RemoteChain> others = new ArrayList<>();
  private final Map<BridgeAddress, String> names = new HashMap<>();

  /** The number of wei in one unit of {@code --stakes}. */
  private final BigInteger unit;

  /** A connected chain, which must adopt each new validator set. */
  private record RemoteChain(long id, ChainClient chain, Contracts contracts) {
    Inbox inbox() {
      return chain.load(Inbox::load, contracts.inbox());
    }
  }

  /**
   * Opens connections to the given chains.
   *
   * @param side the chain whose epochs are read
   * @param others the chains that are connected to it
   */
  public EpochRecords(Side side, List<Side> others) {
    this.side = side;
    this.chain = side.client();
    this.unit = side.hasStakingModule() ? StakingModule.WEI_PER_VOTING_POWER : BigInteger.ONE;
    this.registry = chain.load(StakeRegistry::load, side.deployed().registry());
    for (Side other : others) {
      this.others.add(new RemoteChain(other.chainId(), other.client(), other.deployed()));
    }
    for (Node node : side.nodes()) {
      names.put(BridgeAddress.fromHex(node.key()), node.name());
    }
  }

  /** Returns the chain's current epoch. */
  public long newest() throws IOException {
    return callView(registry.epoch()).longValueExact();
  }

  /** Returns the ids of the chains that have not yet adopted the given epoch. */
  public List<Long> chainsBehind(long epoch) throws IOException {
    List<Long> behind = new ArrayList<>();
    for (RemoteChain other : others) {
      BigInteger known =
          callView(other.inbox().stream(BigInteger.valueOf(side.chainId()))).component3();
      if (known.longValueExact() < epoch) {
        behind.add(other.id());
      }
    }
    return behind;
  }

  /** Reads the record of an epoch, which all other chains must already have adopted. */
  public EpochChange read(long epoch) throws IOException {
    Log begun =
        find(
            chain,
            side.deployed().registry(),
            StakeRegistry.ACTIVATED_EVENT,
            List.of(),
            log -> StakeRegistry.getActivatedEventFromLog(log).epoch.longValueExact() == epoch);
    long startedAt = seconds(chain, begun);
    List<EpochChange.Adoption> adoptions = new ArrayList<>();
    for (RemoteChain other : others) {
      Log adopted =
          find(
              other.chain(),
              other.contracts().inbox(),
              Inbox.TABLETAKENUP_EVENT,
              List.of(BigInteger.valueOf(side.chainId())),
              log -> Inbox.getTableTakenUpEventFromLog(log).epoch.longValueExact() == epoch);
      adoptions.add(
          new EpochChange.Adoption(
              other.id(),
              Math.max(0, seconds(other.chain(), adopted) - startedAt),
              gas(other.chain(), adopted)));
    }
    return new EpochChange(
        side.chainId(),
        epoch,
        gas(chain, begun),
        changes(table(epoch - 1), table(epoch)),
        adoptions);
  }

  private List<String> changes(
      Map<BridgeAddress, BigInteger> old, Map<BridgeAddress, BigInteger> now) throws IOException {
    Map<BridgeAddress, BridgeAddress> replaced = new HashMap<>();
    for (BridgeAddress key : old.keySet()) {
      if (!now.containsKey(key)) {
        successor(key).filter(now::containsKey).ifPresent(next -> replaced.put(next, key));
      }
    }
    List<String> changes = new ArrayList<>();
    now.forEach((key, stake) -> {
      Optional<BigInteger> oldStake = Optional.ofNullable(old.get(key));
      if (oldStake.isEmpty()) {
        Optional<BridgeAddress> before = Optional.ofNullable(replaced.get(key));
        changes.add(
            name(key)
                + before.map(former -> " replaced " + name(former)).orElse(" joined")
                + " with stake "
                + stake);
      } else if (!oldStake.get().equals(stake)) {
        changes.add(name(key) + " changed its stake from " + oldStake.get() + " to " + stake);
      }
    });
    old.keySet().stream()
        .filter(key -> !now.containsKey(key) && !replaced.containsValue(key))
        .forEach(key -> changes.add(name(key) + " left"));
    return changes.isEmpty() ? List.of("no change") : changes;
  }

  /** Returns the key that replaced the given key and took over its bond, if any. */
  private Optional<BridgeAddress> successor(BridgeAddress key) throws IOException {
    return chain
        .events(
            registry.getContractAddress(),
            StakeRegistry.KEYREPLACED_EVENT,
            List.of(Numeric.toBigInt(key.toHex())))
        .since(1)
        .newest()
        .map(log -> BridgeAddress.fromHex(StakeRegistry.getKeyReplacedEventFromLog(log).newKey));
  }

  private String name(BridgeAddress key) {
    return names.getOrDefault(key, key.toHex());
  }

  private Map<BridgeAddress, BigInteger> table(long epoch) throws IOException {
    Map<BridgeAddress, BigInteger> stakes = new TreeMap<>();
    for (Object row : (List<?>) callView(registry.table(BigInteger.valueOf(epoch))).component1()) {
      StakeRegistry.Validator validator = (StakeRegistry.Validator) row;
      stakes.put(BridgeAddress.fromHex(validator.bridgeKey), validator.stake.divide(unit));
    }
    return stakes;
  }

  private static Log find(
      ChainClient chain,
      String contract,
      Event event,
      List<BigInteger> topics,
      Predicate<Log> predicate)
      throws IOException {
    return chain
        .events(contract, event, topics)
        .since(1)
        .newest(predicate)
        .orElseThrow(() ->
            new IOException(
                "chain "
                    + chain.chainId()
                    + " lacks the expected log of event "
                    + event.getName()));
  }

  private static long seconds(ChainClient chain, Log log) throws IOException {
    return chain.block(log.getBlockNumber().longValueExact()).getTimestamp().longValueExact();
  }

  private static long gas(ChainClient chain, Log log) throws IOException {
    return chain.awaitReceipt(log.getTransactionHash()).getGasUsed().longValueExact();
  }

  @Override
  public void close() {
    chain.close();
    others.forEach(other -> other.chain().close());
  }
}
