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
 * Says that the node runs, ends epochs, and has a chain's staking module looked at.
 *
 * <p>Calls are simulated at the newest block's timestamp, which stands still on an idle chain. When
 * one of the epoch's deadlines has passed since that block, a heartbeat produces a new one.
 */
final class RegistryDuties implements ValidatorDuties {
  /** The registry believes for a day that a node is awake. */
  private static final long AWAKE_SECONDS = TimeUnit.HOURS.toSeconds(6);

  /** Within it the next validator hears that the one before it has ended the epoch. */
  static final long TURN_SECONDS = 15;

  /**
   * How long an epoch must have been ready to end once a call has failed; doubles each time. A
   * validator who resigns and comes back can make calls fail, for less than they cost.
   */
  private static final long PAUSE_SECONDS_MIN = 60;

  private static final long PAUSE_SECONDS_MAX = TimeUnit.HOURS.toSeconds(1);

  /** The registry looks at so many validators at once (`QUESTIONS_MAX`), of 700 at the most. */
  private static final int PART = 16;

  private static final int PARTS = 44;
  private static final long PART_SECONDS = 60;

  static final String AWAKE = REGISTRY.awake().encodeFunctionCall();
  private static final String END_EPOCH = REGISTRY.endEpoch().encodeFunctionCall();

  private static final Logger LOG = LoggerFactory.getLogger(RegistryDuties.class);

  private final RpcPool pool;
  private final RegistryCalls calls;
  private final ChainClock clock;

  /** Chain time from which on the epoch may end; 0 if it may not. */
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
   * What the newest block says.
   *
   * @param seconds block time
   * @param awakeAt when the node was last said to be awake
   * @param bondedAt when its stake last rose
   * @param isListed whether it will be in the epochs to come
   * @param isSlashed whether its bond is lost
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
   * Whether a deadline lies after the newest block and not after {@code until}: the epoch's minimum
   * or maximum age, or the time from which this node's new stake counts. Any block settles it for
   * all nodes.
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

  /** Looks once at how the last call ended. */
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
   * Has the registry note who has less in the chain's staking module than it had. Each node looks
   * at another part of the list, at all within an hour. The registry refuses it where nothing was
   * lost, and where validators bond.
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
