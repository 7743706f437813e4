package dev.mallard.chain.evm;

import static dev.mallard.chain.evm.BridgeAbi.REGISTRY;
import static dev.mallard.chain.evm.BridgeAbi.unsigned;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.SubmissionStatus;
import dev.mallard.chain.ValidatorDuties;
import dev.mallard.stake.BridgeAddress;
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
final class RegistryDuties implements ValidatorDuties {
  /**
   * The interval between heartbeats. The registry counts a node as running for a day after each.
   */
  private static final long AWAKE_SECONDS = TimeUnit.HOURS.toSeconds(6);

  /**
   * The length of each validator's turn to end the epoch. It is long enough for the next validator
   * to see that its predecessor has done so.
   */
  static final long TURN_SECONDS = 15;

  /**
   * After a failed call, how long the epoch must have been ready to end before the next attempt.
   * The delay doubles with each failure, because a validator that resigns and rejoins can make
   * calls fail for less than they cost.
   */
  private static final long PAUSE_SECONDS_MIN = 60;

  private static final long PAUSE_SECONDS_MAX = TimeUnit.HOURS.toSeconds(1);

  /**
   * The number of validators that the registry checks in one call ({@code QUESTIONS_MAX}), out of
   * at most 700.
   */
  private static final int PART = 16;

  private static final int PARTS = 44;
  private static final long PART_SECONDS = 60;

  static final String AWAKE = REGISTRY.awake().encodeFunctionCall();
  private static final String END_EPOCH = REGISTRY.endEpoch().encodeFunctionCall();

  private static final Logger LOG = LoggerFactory.getLogger(RegistryDuties.class);

  private final RpcPool pool;
  private final RegistryCalls calls;
  private final ChainClock clock;

  /**
   * The chain time in seconds since which the epoch has been ready to end, or 0 if it is not ready.
   */
  private long endableSince;

  private Optional<SubmissionStatus.Mined> judged = Optional.empty();
  private long pauseSeconds;

  RegistryDuties(RpcPool pool, RegistryCalls calls, ChainClock clock) {
    this.pool = pool;
    this.calls = calls;
    this.clock = clock;
  }

  private boolean isLossTold;
  private long lastPart;

  /**
   * This validator's status in the registry at the newest block.
   *
   * @param seconds the block's timestamp
   * @param awakeAt the time of the node's last heartbeat
   * @param bondedAt the time at which the validator's stake last increased
   * @param isListed whether the validator is a candidate for future epochs
   * @param isSlashed whether the validator has been slashed
   */
  private record Look(
      long seconds, long awakeAt, long bondedAt, boolean isListed, boolean isSlashed) {}

  @Override
  public synchronized void perform(int before) throws ChainUnavailableException {
    if (calls.isUnderWay()) {
      return;
    }
    judge();
    Look look = pool.read("when this node was last awake", this::look);
    if (look.isSlashed()) {
      if (!isLossTold) {
        LOG.error(
            "the bond of this node's key {} was slashed: it signed what the chain never sent. A third party may have the key;"
                + " make a new one, on another machine, with `mallard init`, and join with that",
            calls.key());
      }
      isLossTold = true;
      return;
    }
    long now = clock.seconds(look.seconds());
    if (look.isListed() && now >= look.awakeAt() + AWAKE_SECONDS) {
      boolean _ = calls.send(AWAKE, "that it is awake");
      return;
    }
    if (noteLosses(now / PART_SECONDS, before)) {
      return;
    }
    if (calls.gas(END_EPOCH).isEmpty()) {
      endableSince = 0;
      if (isBlockDue(look, now - before * TURN_SECONDS)) {
        boolean _ = calls.send(AWAKE, "the time, with a heartbeat");
      }
      return;
    }
    endableSince = endableSince == 0 ? now : Math.min(endableSince, now);
    if (now >= endableSince + before * TURN_SECONDS + pauseSeconds) {
      boolean _ = calls.send(END_EPOCH, "that the epoch ends");
    }
  }

  /**
   * Returns whether a deadline falls after the newest block and no later than {@code until}. The
   * deadlines are the epoch's minimum and maximum age, and the time from which this node's new
   * stake counts. Any new block settles the matter for all nodes.
   */
  private boolean isBlockDue(Look look, long until) throws ChainUnavailableException {
    if (until <= look.seconds()) {
      return false;
    }
    return pool.read("the epoch's deadlines", endpoint -> deadlines(endpoint, look)).stream()
        .anyMatch(deadline -> look.seconds() < deadline && deadline <= until);
  }

  private List<Long> deadlines(RpcEndpoint endpoint, Look look) throws EndpointFaultException {
    List<RpcAnswer> answers =
        endpoint.ask(
            Stream.of(REGISTRY.epoch(), REGISTRY.epochSecondsMin(), REGISTRY.epochSecondsMax())
                .map(getter -> RpcCall.view(calls.registry(), getter, "latest"))
                .toList());
    long epoch = words(answers.getFirst()).number(0);
    if (epoch == 0) {
      return List.of();
    }
    long min = words(answers.get(1)).number(0);
    long max = words(answers.get(2)).number(0);
    RpcCall start = RpcCall.view(calls.registry(), REGISTRY.epochs(unsigned(epoch)), "latest");
    long startedAt = words(endpoint.ask(start)).number(1);
    return List.of(startedAt + min, startedAt + max, look.bondedAt() + min);
  }

  /** Updates the back-off from the outcome of the last mined call, once for each call. */
  private void judge() {
    Optional<SubmissionStatus.Mined> last = calls.mined();
    if (last.isPresent() && !last.equals(judged)) {
      judged = last;
      boolean isDone = last.get().success();
      endableSince = isDone ? endableSince : 0;
      pauseSeconds =
          isDone ? 0 : Math.clamp(2 * pauseSeconds, PAUSE_SECONDS_MIN, PAUSE_SECONDS_MAX);
    }
  }

  /**
   * Asks the registry to record the validators whose stake in the chain's staking module has
   * decreased, and returns whether a transaction was sent. Each minute every node checks a
   * different slice of the list, and covers all of it within an hour. The registry rejects the call
   * if no stake was lost, and on chains where validators bond in the registry.
   */
  private boolean noteLosses(long minute, int before) throws ChainUnavailableException {
    if (minute == lastPart) {
      return false;
    }
    lastPart = minute;
    long place = (minute + before) % PARTS * PART;
    return calls.send(
        REGISTRY.noteLosses(unsigned(place)).encodeFunctionCall(),
        "that some validators have lost stake");
  }

  private Look look(RpcEndpoint endpoint) throws EndpointFaultException {
    String key = calls.key().toHex();
    List<RpcAnswer> answers =
        endpoint.ask(
            List.of(
                RpcCall.block("latest"),
                RpcCall.view(calls.registry(), REGISTRY.nodes(key), "latest"),
                RpcCall.view(calls.registry(), REGISTRY.links(key), "latest"),
                RpcCall.view(calls.registry(), REGISTRY.ownerOf(key), "latest")));
    return new Look(
        answers.getFirst().object("block latest").number("timestamp"),
        words(answers.get(1)).number(0),
        words(answers.get(1)).number(1),
        !words(answers.get(2)).address(0).equals(BridgeAddress.ZERO),
        words(answers.getLast()).address(0).equals(RegistryReader.NOBODY));
  }

  private static AbiReader words(RpcAnswer answer) throws EndpointFaultException {
    return answer.abi("the StakeRegistry's answer");
  }
}
