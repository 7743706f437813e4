package dev.mallard.chain.evm.internal.routine;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.DelayedPayout;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.RoutineWork;
import dev.mallard.chain.evm.ContractsFeature;
import dev.mallard.chain.evm.StateGas;
import dev.mallard.chain.evm.internal.contracts.OutboxReader;
import dev.mallard.chain.evm.internal.contracts.PayoutReader;
import dev.mallard.chain.evm.internal.contracts.View;
import dev.mallard.chain.evm.internal.probe.EvmTrial;
import dev.mallard.chain.evm.internal.read.ContractsVersionQuery;
import dev.mallard.chain.evm.internal.rpc.RpcPool;
import dev.mallard.chain.evm.internal.tx.RoutineSender;
import dev.mallard.chain.internal.KnownPayouts;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.apache.tuweni.bytes.Bytes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Performs a node's routine work on an EVM chain: it lists and releases the delayed payouts of the
 * TokenBridge and of the configured token routes, and sends other calls within a budget.
 */
public final class EvmRoutine implements RoutineWork {
  /**
   * The highest gas limit of a transaction that releases a payout, at the gas costs of the Prague
   * hard fork. It is bounded because a release can run the recipient's code at this node's expense.
   * The TokenBridge and a token route demand that 200,000 gas are available.
   */
  private static final long RELEASE_GAS_MAX = 500_000;

  /**
   * The most entries in {@link #confirmations} ([G-4]). Further confirmations are dropped, and are
   * found later, because {@link #payouts} reads all waiting payouts again in turn.
   */
  private static final int CONFIRMATIONS_MAX = 1_024;

  private static final Logger LOG = LoggerFactory.getLogger(EvmRoutine.class);

  private final RpcPool pool;
  private final BridgeAddress outbox;
  private final RoutineSender sender;
  private final Map<BridgeAddress, ContractPayouts> routes = new LinkedHashMap<>();

  /**
   * The payouts that were last read from each token route. They are used again if the next read of
   * that route fails.
   */
  private final Map<BridgeAddress, Payouts> routeListings = new LinkedHashMap<>();

  /** The token routes whose payouts could not be read at the last attempt. */
  private final Set<BridgeAddress> failing = new HashSet<>();

  /**
   * The payouts that a token route's verifier has confirmed as genuine, and that have not been read
   * again since. It maps each payout's key to the block of the confirmation.
   */
  private final Map<BigInteger, Long> confirmations = new ConcurrentHashMap<>();

  private Optional<ContractPayouts> bridge;

  /**
   * Whether the Outbox is of version 1, which has no view that returns the TokenBridge's address.
   */
  private boolean isUnnamed;

  /**
   * Creates an instance; sends nothing yet. If {@code bridge} is empty, the TokenBridge's address
   * is read from the Outbox when it is first needed.
   */
  public EvmRoutine(
      RpcPool pool,
      BridgeAddress outbox,
      Optional<BridgeAddress> bridge,
      List<BridgeAddress> routes,
      RoutineSender sender) {
    this.pool = pool;
    this.outbox = outbox;
    this.bridge =
        bridge.map(
            address -> new ContractPayouts(pool, PayoutReader.ofBridge(pool.chain(), address)));
    this.sender = sender;
    routes.forEach(route ->
        this.routes.put(
            route, new ContractPayouts(pool, PayoutReader.ofRoute(pool.chain(), route))));
  }

  /**
   * Takes an event that the node has read. If it shows that a token route's verifier has confirmed
   * a payout, that payout is marked to be read again. Never blocks.
   */
  public void onEvent(InboxEvent event) {
    if (event instanceof InboxEvent.DelayEnded change
        && change.isConfirmation()
        && confirmations.size() < CONFIRMATIONS_MAX) {
      confirmations.put(BigInteger.valueOf(change.id()), change.block().ref().number());
    }
  }

  @Override
  public boolean hasConfirmations(ChainHeads heads) {
    return !confirmedUpTo(heads).isEmpty();
  }

  private Set<BigInteger> confirmedUpTo(ChainHeads heads) {
    return confirmations.entrySet().stream()
        .filter(confirmation -> confirmation.getValue() <= heads.latest().ref().number())
        .map(Map.Entry::getKey)
        .limit(KnownPayouts.READS_MAX)
        .collect(Collectors.toSet());
  }

  @Override
  public synchronized Payouts payouts(ChainHeads heads) throws ChainUnavailableException {
    Payouts own =
        findBridge(heads.finalized().ref()).isEmpty()
            ? new Payouts(List.of(), Set.of(), /* isComplete= */ true)
            : bridge.orElseThrow().list(heads, Set.of());
    boolean isComplete = listRoutes(heads) && own.isComplete();
    List<DelayedPayout> waiting = new ArrayList<>(own.waiting());
    Map<BridgeAddress, Set<RsmId>> paused = new HashMap<>();
    routeListings.forEach((route, listing) -> {
      waiting.addAll(listing.waiting());
      if (!listing.paused().isEmpty()) {
        paused.put(route, listing.paused());
      }
    });
    return new Payouts(waiting, own.paused(), isComplete, paused, own.isComplete());
  }

  /**
   * Reads the waiting payouts of each token route, and returns whether all of them are known. A
   * failure to read one route does not keep the other contracts from being read.
   */
  private boolean listRoutes(ChainHeads heads) {
    Set<BigInteger> confirmed = confirmedUpTo(heads);
    confirmed.forEach(confirmations::remove);
    boolean isComplete = true;
    for (ContractPayouts route : routes.values()) {
      try {
        Payouts listing = route.list(heads, confirmed);
        routeListings.put(route.contract(), listing);
        isComplete &= listing.isComplete();
        failing.remove(route.contract());
      } catch (ChainUnavailableException failed) {
        if (failing.add(route.contract())) {
          LOG.warn(
              "could not list the payouts of route {}, so the metrics may omit them: {}",
              route.contract(),
              failed.getMessage());
        }
        isComplete = false;
      }
    }
    return isComplete;
  }

  private Optional<ContractPayouts> findBridge(BlockRef at) throws ChainUnavailableException {
    if (bridge.isEmpty() && !isUnnamed) {
      isUnnamed =
          !pool.read("the contracts' version", rpc -> ContractsVersionQuery.read(rpc::send, outbox))
              .has(ContractsFeature.NOTICE);
    }
    if (bridge.isEmpty() && !isUnnamed) {
      View<BridgeAddress> view = new OutboxReader(outbox).bridge();
      BridgeAddress named = pool.confirmed("the TokenBridge's address", rpc -> view.from(rpc, at));
      bridge =
          Optional.of(named)
              .filter(address -> !address.equals(BridgeAddress.ZERO))
              .map(address ->
                  new ContractPayouts(pool, PayoutReader.ofBridge(pool.chain(), address)));
    }
    return bridge;
  }

  @Override
  public synchronized Attempt release(DelayedPayout payout, Budget budget)
      throws ChainUnavailableException {
    Optional<ContractPayouts> holder =
        payout.route().isPresent() ? payout.route().map(routes::get) : bridge;
    if (holder.isEmpty()) {
      return new Postponed("this connector has not listed the payouts yet");
    }
    ContractPayouts payouts = holder.get();
    Attempt attempt =
        send(payouts.contract(), payouts.releaseCall(payout), RELEASE_GAS_MAX, budget);
    return attempt instanceof Refused && payouts.hasEnded(payout) ? new Needless() : attempt;
  }

  @Override
  public Attempt call(BridgeAddress to, Bytes data, long gasMax, Budget budget)
      throws ChainUnavailableException {
    return send(to, data.toHexString(), gasMax, budget);
  }

  /**
   * Sends a call whose gas bound assumes the costs of the Prague hard fork. Only if the call fails
   * within that bound does this method measure the chain's gas for new state, and retry with a
   * bound that is raised to match.
   */
  private Attempt send(BridgeAddress to, String data, long pragueGasMax, Budget budget)
      throws ChainUnavailableException {
    Attempt attempt = sender.send(to, data, pragueGasMax, budget);
    if (!(attempt instanceof Refused)) {
      return attempt;
    }
    StateGas costs = pool.read("the gas for new state", EvmTrial::stateGas);
    long gasMax = Math.min(costs.reprice(pragueGasMax), StateGas.EXECUTION_GAS_MAX);
    return gasMax > pragueGasMax ? sender.send(to, data, gasMax, budget) : attempt;
  }
}
