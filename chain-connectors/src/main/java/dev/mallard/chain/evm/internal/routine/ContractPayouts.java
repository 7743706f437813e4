package dev.mallard.chain.evm.internal.routine;

import static dev.mallard.chain.evm.internal.abi.BridgeAbi.BRIDGE;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.DelayedPayout;
import dev.mallard.chain.RoutineWork.Payouts;
import dev.mallard.chain.TransferDelay;
import dev.mallard.chain.evm.internal.contracts.PayoutReader;
import dev.mallard.chain.evm.internal.contracts.View;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.RpcEndpoint;
import dev.mallard.chain.evm.internal.rpc.RpcPool;
import dev.mallard.chain.evm.internal.rpc.RpcResponse;
import dev.mallard.chain.internal.KnownPayouts;
import dev.mallard.chain.model.Payout;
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

/**
 * Lists the waiting payouts of the TokenBridge or of one token route, which have the same views.
 * Payouts are numbered, so it finds them in the contract's state, and needs no logs. Not
 * thread-safe.
 */
final class ContractPayouts {
  private final RpcPool pool;
  private final PayoutReader reader;
  private final KnownPayouts known = new KnownPayouts();

  /**
   * The highest payout number that has been read, or -1 before the first listing. All payouts above
   * {@code unreadTo} and up to this number have been read.
   */
  private long readTo = -1;

  private long unreadTo;

  ContractPayouts(RpcPool pool, PayoutReader reader) {
    this.pool = pool;
    this.reader = reader;
  }

  BridgeAddress contract() {
    return reader.contract();
  }

  /**
   * Reads a bounded number of payouts from the contract, and returns all payouts that this and
   * earlier calls have found to be waiting.
   *
   * @param changed the keys of payouts that are read again at once, if they are this contract's
   */
  Payouts list(ChainHeads heads, Set<BigInteger> changed) throws ChainUnavailableException {
    BlockRef at = heads.finalized().ref();
    long count = read(reader.count(), at).orElse(0L);
    if (reader.isRoute() && count > TransferDelay.ROUTE_NUMBER_MAX) {
      count = 0; // No route can have delayed that many payouts.
    }
    // Start a new scan of the payouts if one is due, or if their count has fallen. The count never
    // falls in finalized blocks, so a lower count shows that a response was false.
    if (readTo < 0 || count < readTo || (unreadTo == 0 && known.tryRestart())) {
      readTo = count;
      unreadTo = count;
    }
    // Each call reads a limited number of payouts: first those created since the last call, and
    // then older ones that are still unread, newest first.
    long newTo = Math.max(readTo, Math.min(count, readTo + KnownPayouts.READS_MAX));
    long oldFrom = Math.max(0, unreadTo - (KnownPayouts.READS_MAX - (newTo - readTo)));
    Set<BigInteger> keys = new LinkedHashSet<>(known.toReread(heads.latest()));
    changed.stream().filter(known::contains).forEach(keys::add);
    LongStream.concat(
            LongStream.rangeClosed(readTo + 1, newTo),
            LongStream.rangeClosed(oldFrom + 1, unreadTo))
        .map(number -> reader.isRoute() ? TransferDelay.routeId(contract(), number) : number)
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
      if (read(reader.isPaused(remote.value()), heads.latest().ref()).orElse(false)) {
        paused.add(remote);
      }
    }
    return new Payouts(known.all(), paused, readTo >= count && unreadTo == 0);
  }

  private List<DelayedPayout> read(RpcEndpoint rpc, List<BigInteger> keys, ChainHeads heads)
      throws EndpointFaultException {
    BlockRef finalized = heads.finalized().ref();
    List<View<Optional<Payout>>> views =
        keys.stream().map(key -> reader.waiting(idOf(key))).toList();
    List<RpcResponse> responses = rpc.send(views.stream().map(view -> view.at(finalized)).toList());
    // A route's verifier can make a payout due by confirming it, so the due time is read at the
    // newest block. That block need not be final: a confirmation pays nothing, and the release is
    // simulated before it is sent.
    List<RpcResponse> newest =
        reader.isRoute() && !heads.latest().equals(heads.finalized())
            ? rpc.send(views.stream().map(view -> view.at(heads.latest().ref())).toList())
            : responses;
    Map<String, BigInteger> capacities = new HashMap<>();
    List<DelayedPayout> waiting = new ArrayList<>();
    for (int i = 0; i < keys.size(); i++) {
      Optional<Payout> found = payoutIn(responses.get(i), views.get(i));
      if (found.isEmpty()) {
        continue;
      }
      Payout payout = found.get();
      View<BigInteger> limit = reader.capacity(payout);
      BigInteger capacity = capacities.get(limit.data());
      if (capacity == null) {
        capacity = decode(rpc.send(limit.at(finalized)), limit).orElse(BigInteger.ZERO);
        capacities.put(limit.data(), capacity);
      }
      waiting.add(
          new DelayedPayout(
              keys.get(i),
              payout.key() + payout.route().map(route -> "/" + route.toHex()).orElse(""),
              new RsmId(payout.remote()),
              payout.token(),
              payout.amount(),
              capacity,
              payoutIn(newest.get(i), views.get(i)).orElse(payout).readyAt().orElse(Instant.EPOCH),
              finalized.number(),
              payout.route()));
    }
    return waiting;
  }

  /**
   * Decodes a waiting payout. Returns empty if there is none, or if its remote chain's id is not
   * positive, because no bridge node can serve such a chain.
   */
  private Optional<Payout> payoutIn(RpcResponse response, View<Optional<Payout>> view)
      throws EndpointFaultException {
    return decode(response, view).orElse(Optional.empty()).filter(payout -> payout.remote() > 0);
  }

  private long idOf(BigInteger key) {
    return reader.isRoute() ? TransferDelay.numberOf(key.longValueExact()) : key.longValueExact();
  }

  /** Returns the call data that releases a payout. */
  String releaseCall(DelayedPayout payout) {
    return BRIDGE.release(BigInteger.valueOf(idOf(payout.key()))).encodeFunctionCall();
  }

  /** Returns whether the newest block shows that a payout was released or cancelled. */
  boolean hasEnded(DelayedPayout payout) throws ChainUnavailableException {
    View<Optional<Payout>> view = reader.waiting(idOf(payout.key()));
    return pool.read(description(), rpc -> decode(rpc.send(view.at("latest")), view))
        .map(Optional::isEmpty)
        .orElse(false);
  }

  private <T> Optional<T> read(View<T> view, BlockRef at) throws ChainUnavailableException {
    return pool.read(description(), rpc -> decode(rpc.send(view.at(at)), view));
  }

  /**
   * Decodes a view's result. For a token route, a revert or a malformed result gives empty, and is
   * no fault of the endpoint: the route's deployment may not be finalized, or the configured
   * address may belong to another contract.
   */
  private <T> Optional<T> decode(RpcResponse response, View<T> view) throws EndpointFaultException {
    try {
      return Optional.of(view.decoder().from(response.abi(description())));
    } catch (EndpointFaultException invalid) {
      if (!reader.isRoute()
          || (response instanceof RpcResponse.Failure failure && !failure.isRevert())) {
        throw invalid;
      }
      return Optional.empty();
    }
  }

  private String description() {
    return reader.isRoute() ? "the state of route " + contract() : "the TokenBridge's state";
  }
}
