package dev.mallard.chain.evm.internal.routine;

import static dev.mallard.chain.evm.internal.abi.BridgeAbi.BRIDGE;
import static dev.mallard.chain.evm.internal.abi.BridgeAbi.ROUTE;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.DelayedPayout;
import dev.mallard.chain.RoutineWork.Payouts;
import dev.mallard.chain.TransferDelay;
import dev.mallard.chain.evm.internal.abi.BridgeAbi;
import dev.mallard.chain.evm.internal.rpc.AbiReader;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcEndpoint;
import dev.mallard.chain.evm.internal.rpc.RpcPool;
import dev.mallard.chain.evm.internal.rpc.RpcResponse;
import dev.mallard.chain.internal.KnownPayouts;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.web3j.protocol.core.RemoteFunctionCall;

/**
 * Lists the waiting payouts of the TokenBridge or of one token route, which have the same views.
 * Payouts are numbered, so it finds them in the contract's state, and needs no logs. Not
 * thread-safe.
 */
final class ContractPayouts {
  private static final int READY_AT_WORD = 1;
  private static final int AMOUNT_WORD = 4;

  private final RpcPool pool;
  private final BridgeAddress contract;
  private final boolean isRoute;
  private final KnownPayouts known = new KnownPayouts();

  /** The payouts after {@code unreadTo} and up to {@code readTo} have been read; -1 at first. */
  private long readTo = -1;

  private long unreadTo;

  private interface Decoder<T> {
    T from(AbiReader abi) throws EndpointFaultException;
  }

  ContractPayouts(RpcPool pool, BridgeAddress contract, boolean isRoute) {
    this.pool = pool;
    this.contract = contract;
    this.isRoute = isRoute;
  }

  BridgeAddress contract() {
    return contract;
  }

  /**
   * Reads some payouts, and returns all that are known to wait.
   *
   * @param changed the keys of payouts that are read again at once, if they are this contract's
   */
  Payouts list(ChainHeads heads, Set<BigInteger> changed) throws ChainUnavailableException {
    BlockRef at = heads.finalized().ref();
    long count = view(BRIDGE.delayedCount(), at, abi -> abi.number(0)).orElse(0L);
    if (isRoute && count > TransferDelay.ROUTE_NUMBER_MAX) {
      count = 0; // No route can have delayed that many payouts.
    }
    // The count never falls in finalized blocks, so a lower one reveals a false response.
    if (readTo < 0 || count < readTo || (unreadTo == 0 && known.tryRestart())) {
      readTo = count;
      unreadTo = count;
    }
    // New payouts come first, and then the earlier ones, newest first.
    long newTo = Math.max(readTo, Math.min(count, readTo + KnownPayouts.READS_MAX));
    long oldFrom = Math.max(0, unreadTo - (KnownPayouts.READS_MAX - (newTo - readTo)));
    Set<BigInteger> keys = new LinkedHashSet<>(known.toReread(heads.latest()));
    changed.stream().filter(known::contains).forEach(keys::add);
    LongStream.concat(
            LongStream.rangeClosed(readTo + 1, newTo),
            LongStream.rangeClosed(oldFrom + 1, unreadTo))
        .map(number -> isRoute ? TransferDelay.routeId(contract, number) : number)
        .forEach(id -> keys.add(BigInteger.valueOf(id)));
    if (!keys.isEmpty()) {
      List<DelayedPayout> waiting =
          pool.read("the delayed payouts", rpc -> read(rpc, List.copyOf(keys), heads));
      keys.forEach(known::remove);
      waiting.forEach(known::put);
    }
    readTo = newTo;
    unreadTo = oldFrom;

    Set<RsmId> paused = new HashSet<>();
    for (RsmId remote : known.remotes()) {
      if (view(BRIDGE.isPaused(BridgeAbi.id(remote)), heads.latest().ref(), abi -> abi.bool(0))
          .orElse(false)) {
        paused.add(remote);
      }
    }
    return new Payouts(known.all(), paused, readTo >= count && unreadTo == 0);
  }

  private List<DelayedPayout> read(RpcEndpoint rpc, List<BigInteger> keys, ChainHeads heads)
      throws EndpointFaultException {
    List<RpcResponse> responses = rpc.send(calls(keys, heads.finalized().ref()));
    // A confirmation pays nothing, so it need not be finalized: the release is simulated anyway.
    List<RpcResponse> newest =
        isRoute && !heads.latest().equals(heads.finalized())
            ? rpc.send(calls(keys, heads.latest().ref()))
            : responses;
    Map<RpcCall, BigInteger> capacities = new HashMap<>();
    List<DelayedPayout> waiting = new ArrayList<>();
    for (int i = 0; i < keys.size(); i++) {
      Optional<Stored> found = decode(responses.get(i), Stored::from).filter(Stored::waits);
      if (found.isEmpty()) {
        continue;
      }
      Stored stored = found.get();
      RpcCall limit = RpcCall.view(contract, limitOf(stored), heads.finalized().ref());
      BigInteger capacity = capacities.get(limit);
      if (capacity == null) {
        capacity = decode(rpc.send(limit), abi -> abi.unsigned(0, 256)).orElse(BigInteger.ZERO);
        capacities.put(limit, capacity);
      }
      BigInteger key = keys.get(i);
      waiting.add(
          new DelayedPayout(
              key,
              isRoute ? numberOf(key) + "/" + contract.toHex() : key.toString(),
              new RsmId(stored.remote()),
              stored.token(),
              stored.amount(),
              capacity,
              decode(newest.get(i), Stored::from).filter(Stored::waits).orElse(stored).readyAt(),
              heads.finalized().ref().number(),
              Optional.of(contract).filter(_ -> isRoute)));
    }
    return waiting;
  }

  /** The result of the view {@code delayed}. */
  private record Stored(BridgeAddress token, Instant readyAt, long remote, BigInteger amount) {
    static Stored from(AbiReader fields) throws EndpointFaultException {
      // Version 1 does not bound the wait.
      BigInteger readyAt =
          fields.unsigned(READY_AT_WORD, 256).min(BigInteger.valueOf(Instant.MAX.getEpochSecond()));
      return new Stored(
          fields.address(0),
          Instant.ofEpochSecond(readyAt.longValue()),
          fields.number(3, Long.SIZE),
          fields.unsigned(AMOUNT_WORD, 256));
    }

    boolean waits() {
      return amount.signum() > 0 && remote > 0;
    }
  }

  private List<RpcCall> calls(List<BigInteger> keys, BlockRef at) {
    return keys.stream()
        .map(key -> RpcCall.view(contract, BRIDGE.delayed(numberOf(key)), at))
        .toList();
  }

  private RemoteFunctionCall<?> limitOf(Stored payout) {
    BigInteger remote = BigInteger.valueOf(payout.remote());
    return isRoute ? ROUTE.limitOf(remote) : BRIDGE.limitOf(payout.token().toHex(), remote);
  }

  private BigInteger numberOf(BigInteger key) {
    return isRoute ? BigInteger.valueOf(TransferDelay.numberOf(key.longValueExact())) : key;
  }

  /** Returns the call data that releases a payout. */
  String releaseCall(DelayedPayout payout) {
    return BRIDGE.release(numberOf(payout.key())).encodeFunctionCall();
  }

  /** Returns whether the newest block shows that a payout was released or cancelled. */
  boolean hasEnded(DelayedPayout payout) throws ChainUnavailableException {
    RpcCall stored = RpcCall.view(contract, BRIDGE.delayed(numberOf(payout.key())), "latest");
    return read(stored, abi -> abi.unsigned(AMOUNT_WORD, 256).signum() == 0).orElse(false);
  }

  private <T> Optional<T> view(RemoteFunctionCall<?> function, BlockRef at, Decoder<T> decoder)
      throws ChainUnavailableException {
    return read(RpcCall.view(contract, function, at), decoder);
  }

  private <T> Optional<T> read(RpcCall call, Decoder<T> decoder) throws ChainUnavailableException {
    return pool.read(description(), rpc -> decode(rpc.send(call), decoder));
  }

  /**
   * Returns empty if a route's view has no valid result, which is no fault of the endpoint: the
   * route's deployment may not be finalized, or the listed address may be another contract.
   */
  private <T> Optional<T> decode(RpcResponse response, Decoder<T> decoder)
      throws EndpointFaultException {
    try {
      return Optional.of(decoder.from(response.abi(description())));
    } catch (EndpointFaultException invalid) {
      if (!isRoute || (response instanceof RpcResponse.Failure failure && !failure.isRevert())) {
        throw invalid;
      }
      return Optional.empty();
    }
  }

  private String description() {
    return isRoute ? "the state of route " + contract : "the TokenBridge's state";
  }
}
