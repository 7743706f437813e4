package dev.mallard.chain.evm.internal.routine;

import static dev.mallard.chain.evm.internal.abi.BridgeAbi.BRIDGE;
import static dev.mallard.chain.evm.internal.abi.BridgeAbi.OUTBOX;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.DelayedPayout;
import dev.mallard.chain.RoutineWork;
import dev.mallard.chain.evm.ContractsFeature;
import dev.mallard.chain.evm.internal.abi.BridgeAbi;
import dev.mallard.chain.evm.internal.read.ContractsVersionQuery;
import dev.mallard.chain.evm.internal.rpc.AbiReader;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcEndpoint;
import dev.mallard.chain.evm.internal.rpc.RpcPool;
import dev.mallard.chain.evm.internal.rpc.RpcResponse;
import dev.mallard.chain.evm.internal.tx.RoutineSender;
import dev.mallard.chain.internal.KnownPayouts;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.apache.tuweni.bytes.Bytes;
import org.web3j.protocol.core.RemoteFunctionCall;

/**
 * Routine work on an EVM chain. Payouts are numbered, so it finds them in the TokenBridge's state,
 * and needs no logs.
 */
public final class EvmRoutine implements RoutineWork {
  /**
   * The most gas of a release, which can run the recipient's code at this node's expense. The
   * TokenBridge demands that 200,000 are available.
   */
  private static final long RELEASE_GAS_MAX = 500_000;

  private static final int AMOUNT_WORD = 4;

  private final RpcPool pool;
  private final BridgeAddress outbox;
  private final RoutineSender sender;
  private final KnownPayouts known = new KnownPayouts();
  private Optional<BridgeAddress> bridge;

  /** Whether the Outbox is of version 1, and so cannot name the TokenBridge. */
  private boolean isUnnamed;

  /** The payouts after {@code unreadTo} and up to {@code readTo} have been read; -1 at first. */
  private long readTo = -1;

  private long unreadTo;

  /** Creates the work without a request. Unless it is given, the Outbox names the TokenBridge. */
  public EvmRoutine(
      RpcPool pool, BridgeAddress outbox, Optional<BridgeAddress> bridge, RoutineSender sender) {
    this.pool = pool;
    this.outbox = outbox;
    this.bridge = bridge;
    this.sender = sender;
  }

  @Override
  public synchronized Payouts payouts(ChainHeads heads) throws ChainUnavailableException {
    BlockRef at = heads.finalized().ref();
    if (findBridge(at).isEmpty()) {
      return new Payouts(List.of(), Set.of(), /* isComplete= */ true);
    }
    long count = view(BRIDGE.delayedCount(), at, abi -> abi.number(0));
    // The count never falls in finalized blocks, so a lower one reveals a false response.
    if (readTo < 0 || count < readTo || (unreadTo == 0 && known.tryRestart())) {
      readTo = count;
      unreadTo = count;
    }
    // New payouts come first, and then the earlier ones, newest first.
    long newTo = Math.max(readTo, Math.min(count, readTo + KnownPayouts.READS_MAX));
    long oldFrom = Math.max(0, unreadTo - (KnownPayouts.READS_MAX - (newTo - readTo)));
    List<BigInteger> keys = new ArrayList<>(known.toReread(heads.latest()));
    LongStream.concat(
            LongStream.rangeClosed(readTo + 1, newTo),
            LongStream.rangeClosed(oldFrom + 1, unreadTo))
        .forEach(id -> keys.add(BigInteger.valueOf(id)));
    read(keys, at);
    readTo = newTo;
    unreadTo = oldFrom;
    Set<RsmId> paused = new HashSet<>();
    for (RsmId remote : known.remotes()) {
      if (view(BRIDGE.isPaused(BridgeAbi.id(remote)), heads.latest().ref(), abi -> abi.bool(0))) {
        paused.add(remote);
      }
    }
    return new Payouts(known.all(), paused, readTo >= count && unreadTo == 0);
  }

  private Optional<BridgeAddress> findBridge(BlockRef at) throws ChainUnavailableException {
    if (bridge.isEmpty() && !isUnnamed) {
      isUnnamed =
          !pool.read("the contracts' version", rpc -> ContractsVersionQuery.read(rpc::send, outbox))
              .has(ContractsFeature.NOTICE);
    }
    if (bridge.isEmpty() && !isUnnamed) {
      RpcCall call = RpcCall.view(outbox, OUTBOX.bridge(), at);
      BridgeAddress named =
          pool.confirmed(
              "the TokenBridge's address", rpc -> rpc.send(call).abi("an address").address(0));
      bridge = Optional.of(named).filter(address -> !address.equals(BridgeAddress.ZERO));
    }
    return bridge;
  }

  private void read(List<BigInteger> keys, BlockRef at) throws ChainUnavailableException {
    if (keys.isEmpty()) {
      return;
    }
    List<DelayedPayout> waiting = pool.read("the delayed payouts", rpc -> read(rpc, keys, at));
    keys.forEach(known::remove);
    waiting.forEach(known::put);
  }

  private List<DelayedPayout> read(RpcEndpoint rpc, List<BigInteger> keys, BlockRef at)
      throws EndpointFaultException {
    BridgeAddress contract = bridge.orElseThrow();
    List<RpcResponse> responses =
        rpc.send(
            keys.stream().map(key -> RpcCall.view(contract, BRIDGE.delayed(key), at)).toList());
    Map<RpcCall, BigInteger> capacities = new HashMap<>();
    List<DelayedPayout> waiting = new ArrayList<>();
    for (int i = 0; i < keys.size(); i++) {
      AbiReader fields = responses.get(i).abi("a delayed payout");
      BigInteger amount = fields.unsigned(AMOUNT_WORD, 256);
      long remote = fields.number(3, Long.SIZE);
      if (amount.signum() == 0 || remote <= 0) {
        continue;
      }
      BridgeAddress token = fields.address(0);
      RpcCall limit =
          RpcCall.view(contract, BRIDGE.limitOf(token.toHex(), BigInteger.valueOf(remote)), at);
      BigInteger capacity = capacities.get(limit);
      if (capacity == null) {
        capacity = rpc.send(limit).abi("a rate limit").unsigned(0, 256);
        capacities.put(limit, capacity);
      }
      // Version 1 does not bound the wait.
      long readyAt =
          fields.unsigned(1, 256).min(BigInteger.valueOf(Instant.MAX.getEpochSecond())).longValue();
      waiting.add(
          new DelayedPayout(
              keys.get(i),
              keys.get(i).toString(),
              new RsmId(remote),
              token,
              amount,
              capacity,
              Instant.ofEpochSecond(readyAt),
              at.number()));
    }
    return waiting;
  }

  private interface Decoder<T> {
    T from(AbiReader abi) throws EndpointFaultException;
  }

  private <T> T view(RemoteFunctionCall<?> function, BlockRef at, Decoder<T> decoder)
      throws ChainUnavailableException {
    return read(RpcCall.view(bridge.orElseThrow(), function, at), decoder);
  }

  private <T> T read(RpcCall call, Decoder<T> decoder) throws ChainUnavailableException {
    String description = "the TokenBridge's state";
    return pool.read(description, rpc -> decoder.from(rpc.send(call).abi(description)));
  }

  @Override
  public synchronized Attempt release(DelayedPayout payout, Budget budget)
      throws ChainUnavailableException {
    if (bridge.isEmpty()) {
      return new Postponed("this connector has not listed the payouts yet");
    }
    BridgeAddress contract = bridge.get();
    String data = BRIDGE.release(payout.key()).encodeFunctionCall();
    Attempt attempt = sender.send(contract, data, RELEASE_GAS_MAX, budget);
    RpcCall stored = RpcCall.view(contract, BRIDGE.delayed(payout.key()), "latest");
    return attempt instanceof Refused
            && read(stored, abi -> abi.unsigned(AMOUNT_WORD, 256)).signum() == 0
        ? new Needless()
        : attempt;
  }

  @Override
  public Attempt call(BridgeAddress to, Bytes data, long gasMax, Budget budget)
      throws ChainUnavailableException {
    return sender.send(to, data.toHexString(), gasMax, budget);
  }
}
