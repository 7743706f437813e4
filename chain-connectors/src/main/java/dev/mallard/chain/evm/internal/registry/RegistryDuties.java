package dev.mallard.chain.evm.internal.registry;

import static dev.mallard.chain.evm.internal.abi.BridgeAbi.REGISTRY;
import static dev.mallard.chain.evm.internal.abi.BridgeAbi.unsigned;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.SubmissionStatus;
import dev.mallard.chain.ValidatorDuties;
import dev.mallard.chain.evm.RegistryReader;
import dev.mallard.chain.evm.internal.read.ChainClock;
import dev.mallard.chain.evm.internal.rpc.AbiReader;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcEndpoint;
import dev.mallard.chain.evm.internal.rpc.RpcPool;
import dev.mallard.chain.evm.internal.rpc.RpcResponse;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.internal.Backoff;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Performs a validator's periodic calls of the StakeRegistry: it sends heartbeats, ends epochs, and
 * has the registry record stake losses in the chain's staking module.
 *
 * <p>Calls are simulated at the newest block's timestamp, which stands still on an idle chain. When
 * one of the epoch's deadlines has passed since that block, an early heartbeat produces a new
 * block.
 */
public final class RegistryDuties implements ValidatorDuties {
  /**
   * The interval between heartbeats. The registry counts a node as running for a day after each.
   */
  private static final long HEARTBEAT_INTERVAL_SECONDS = TimeUnit.HOURS.toSeconds(6);

  /**
   * How long a validator waits for each validator ahead of it before it ends the epoch itself. It
   * is long enough to see that a predecessor has done so.
   */
  static final long TURN_SECONDS = 15;

  /**
   * After a failed call, how long the epoch must have been ready to end before the next attempt.
   * The delay doubles with each failure, because a validator that resigns and rejoins can make
   * calls fail for less than they cost.
   */
  private static final long BACKOFF_SECONDS_MIN = 60;

  private static final long BACKOFF_SECONDS_MAX = TimeUnit.HOURS.toSeconds(1);

  /**
   * The number of validators that the registry checks in one call ({@code QUESTIONS_MAX}), out of
   * at most 700.
   */
  private static final int SLICE_SIZE = 16;

  private static final int SLICE_COUNT = 44;
  private static final long SLICE_SECONDS = 60;

  static final String HEARTBEAT = REGISTRY.awake().encodeFunctionCall();
  private static final String END_EPOCH = REGISTRY.endEpoch().encodeFunctionCall();

  private static final Logger LOG = LoggerFactory.getLogger(RegistryDuties.class);

  private final RpcPool pool;
  private final RegistryCalls calls;
  private final ChainClock clock;

  /**
   * The chain time in seconds since which the epoch has been ready to end, or 0 if it is not ready.
   */
  private long endableSince;

  private Optional<SubmissionStatus.Mined> lastHandledReceipt = Optional.empty();
  private long backoffSeconds;

  public RegistryDuties(RpcPool pool, RegistryCalls calls, ChainClock clock) {
    this.pool = pool;
    this.calls = calls;
    this.clock = clock;
  }

  private boolean isSlashingLogged;
  private long lastCheckedMinute;

  /**
   * This validator's status in the registry at the newest block.
   *
   * @param seconds the block's timestamp
   * @param heartbeatAt the time of the node's last heartbeat
   * @param bondedAt the time at which the validator's stake last increased
   * @param isListed whether the validator is a candidate for future epochs
   * @param isSlashed whether the validator has been slashed
   */
  private record ValidatorStatus(
      long seconds, long heartbeatAt, long bondedAt, boolean isListed, boolean isSlashed) {}

  @Override
  public synchronized void perform(int turnsAhead) throws ChainUnavailableException {
    if (calls.hasPendingCall()) {
      return;
    }
    updateBackoff();
    ValidatorStatus status = pool.read("this node's last heartbeat", this::readStatus);
    if (status.isSlashed()) {
      if (!isSlashingLogged) {
        LOG.error(
            "the bond of this node's key {} was slashed: it attested to entries that the chain"
                + " never sent. The key may be compromised; create a new one on another machine"
                + " with `mallard init`, and join with the new key",
            calls.key());
      }
      isSlashingLogged = true;
      return;
    }
    long now = clock.seconds(status.seconds());
    if (status.isListed() && now >= status.heartbeatAt() + HEARTBEAT_INTERVAL_SECONDS) {
      boolean _ = calls.send(HEARTBEAT, "a heartbeat");
      return;
    }
    if (recordLosses(now / SLICE_SECONDS, turnsAhead)) {
      return;
    }
    if (calls.estimateGas(END_EPOCH).isEmpty()) {
      endableSince = 0;
      if (isBlockDue(status, now - turnsAhead * TURN_SECONDS)) {
        boolean _ = calls.send(HEARTBEAT, "a heartbeat (to produce a block)");
      }
      return;
    }
    endableSince = endableSince == 0 ? now : Math.min(endableSince, now);
    if (now >= endableSince + turnsAhead * TURN_SECONDS + backoffSeconds) {
      boolean _ = calls.send(END_EPOCH, "a call to end the epoch");
    }
  }

  /**
   * Returns whether a deadline falls after the newest block and no later than {@code until}. The
   * deadlines are the epoch's minimum and maximum age, and the time from which this node's new
   * stake counts. A new block is then needed to advance the chain's time, and one from any node is
   * enough.
   */
  private boolean isBlockDue(ValidatorStatus status, long until) throws ChainUnavailableException {
    if (until <= status.seconds()) {
      return false;
    }
    return pool.read("the epoch's deadlines", endpoint -> deadlines(endpoint, status)).stream()
        .anyMatch(deadline -> status.seconds() < deadline && deadline <= until);
  }

  private List<Long> deadlines(RpcEndpoint endpoint, ValidatorStatus status)
      throws EndpointFaultException {
    List<RpcResponse> responses =
        endpoint.send(
            Stream.of(REGISTRY.epoch(), REGISTRY.epochSecondsMin(), REGISTRY.epochSecondsMax())
                .map(getter -> RpcCall.view(calls.registry(), getter, "latest"))
                .toList());
    long epoch = words(responses.getFirst()).number(0);
    if (epoch == 0) {
      return List.of();
    }
    long min = words(responses.get(1)).number(0);
    long max = words(responses.get(2)).number(0);
    RpcCall start = RpcCall.view(calls.registry(), REGISTRY.epochs(unsigned(epoch)), "latest");
    long startedAt = words(endpoint.send(start)).number(1);
    return List.of(startedAt + min, startedAt + max, status.bondedAt() + min);
  }

  /** Updates the back-off from the outcome of the last mined call, once for each call. */
  private void updateBackoff() {
    Optional<SubmissionStatus.Mined> last = calls.mined();
    if (last.isPresent() && !last.equals(lastHandledReceipt)) {
      lastHandledReceipt = last;
      boolean isDone = last.get().success();
      endableSince = isDone ? endableSince : 0;
      backoffSeconds =
          isDone ? 0 : Backoff.next(backoffSeconds, BACKOFF_SECONDS_MIN, BACKOFF_SECONDS_MAX);
    }
  }

  /**
   * Asks the registry to record the validators whose stake in the chain's staking module has
   * decreased, and returns whether a transaction was sent. Each minute every node checks a
   * different slice of the list, and covers all of it within an hour. The registry rejects the call
   * if no stake was lost, and on chains where validators bond in the registry.
   */
  private boolean recordLosses(long minute, int turnsAhead) throws ChainUnavailableException {
    if (minute == lastCheckedMinute) {
      return false;
    }
    lastCheckedMinute = minute;
    long offset = (minute + turnsAhead) % SLICE_COUNT * SLICE_SIZE;
    return calls.send(
        REGISTRY.noteLosses(unsigned(offset)).encodeFunctionCall(), "a call to record lost stake");
  }

  private ValidatorStatus readStatus(RpcEndpoint endpoint) throws EndpointFaultException {
    String key = calls.key().toHex();
    List<RpcResponse> responses =
        endpoint.send(
            List.of(
                RpcCall.block("latest"),
                RpcCall.view(calls.registry(), REGISTRY.nodes(key), "latest"),
                RpcCall.view(calls.registry(), REGISTRY.links(key), "latest"),
                RpcCall.view(calls.registry(), REGISTRY.ownerOf(key), "latest")));
    return new ValidatorStatus(
        responses.getFirst().object("block latest").number("timestamp"),
        words(responses.get(1)).number(0),
        words(responses.get(1)).number(1),
        !words(responses.get(2)).address(0).equals(BridgeAddress.ZERO),
        words(responses.getLast()).address(0).equals(RegistryReader.NOBODY));
  }

  private static AbiReader words(RpcResponse response) throws EndpointFaultException {
    return response.abi("the StakeRegistry's return data");
  }
}
