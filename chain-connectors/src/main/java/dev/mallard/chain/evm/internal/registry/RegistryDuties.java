package dev.mallard.chain.evm.internal.registry;

import static dev.mallard.chain.evm.internal.abi.BridgeAbi.REGISTRY;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.SubmissionStatus;
import dev.mallard.chain.ValidatorDuties;
import dev.mallard.chain.evm.RegistryReader;
import dev.mallard.chain.evm.internal.contracts.StakeRegistryReader;
import dev.mallard.chain.evm.internal.contracts.View;
import dev.mallard.chain.evm.internal.read.ChainClock;
import dev.mallard.chain.evm.internal.rpc.AbiReader;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcEndpoint;
import dev.mallard.chain.evm.internal.rpc.RpcPool;
import dev.mallard.chain.evm.internal.rpc.RpcResponse;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.internal.Backoff;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Performs a validator's periodic calls of the StakeRegistry: it sends heartbeats, ends epochs, and
 * records changes in the chain's stake module ({@link StakeDuties}).
 *
 * <p>A call is sent only if its simulation succeeds. Simulations use the newest block's timestamp,
 * which does not advance on an idle chain. So when a time at which the epoch may end has passed
 * without a new block, the node sends an extra heartbeat to make the chain produce one.
 */
public final class RegistryDuties implements ValidatorDuties {
  /**
   * The interval between heartbeats. The registry counts a node as running for a day after each.
   */
  private static final long HEARTBEAT_INTERVAL_SECONDS = TimeUnit.HOURS.toSeconds(6);

  /**
   * Validators try to end an epoch one after another, so that only one of them pays. Each waits
   * this long per validator that precedes it, which is enough to see that a predecessor has
   * succeeded.
   */
  static final long TURN_SECONDS = 15;

  /**
   * The initial delay before the node tries to end the epoch after one of its calls has reverted.
   * The delay doubles with each revert, because a malicious validator can provoke reverts by
   * resigning and rejoining, which costs it less than the reverts cost this node.
   */
  private static final long BACKOFF_SECONDS_MIN = 60;

  private static final long BACKOFF_SECONDS_MAX = TimeUnit.HOURS.toSeconds(1);

  /**
   * While no call is due, the registry is read periodically by chain time, and also whenever the
   * block number reaches a multiple of this value.
   */
  private static final int IDLE_BLOCKS = 12;

  static final String HEARTBEAT = REGISTRY.awake().encodeFunctionCall();
  private static final String END_EPOCH = REGISTRY.endEpoch().encodeFunctionCall();

  private static final Logger LOG = LoggerFactory.getLogger(RegistryDuties.class);

  private final RpcPool pool;
  private final RegistryCalls calls;
  private final StakeRegistryReader registry;
  private final ChainClock clock;
  private final StakeDuties stake;

  /**
   * The chain time in seconds since which the epoch has been ready to end, or 0 if it is not ready.
   */
  private long endableSince;

  private Optional<SubmissionStatus.Mined> lastHandledReceipt = Optional.empty();
  private long backoffSeconds;

  /**
   * The newest block's timestamp when the registry was last read. It is empty unless that read
   * found no call to make or to wait for.
   */
  private OptionalLong idleAt = OptionalLong.empty();

  private long lastBlock;

  public RegistryDuties(RpcPool pool, RegistryCalls calls, ChainClock clock) {
    this.pool = pool;
    this.calls = calls;
    this.registry = new StakeRegistryReader(calls.registry());
    this.clock = clock;
    this.stake = new StakeDuties(pool, calls);
  }

  private boolean isSlashingLogged;

  /**
   * This validator's status in the registry at the newest block.
   *
   * @param seconds the block's timestamp
   * @param heartbeatAt the time of the node's last heartbeat, in Unix seconds
   * @param bondedAt the time at which the validator's stake last increased, in Unix seconds
   * @param isListed whether the validator is a candidate for future epochs
   * @param owner the account that registered the node's key; its operator in a stake module
   * @param stake the stake that the registry has recorded for the key
   */
  record ValidatorStatus(
      long seconds,
      long heartbeatAt,
      long bondedAt,
      boolean isListed,
      BridgeAddress owner,
      BigInteger stake) {
    boolean isSlashed() {
      return owner.equals(RegistryReader.NOBODY);
    }
  }

  /**
   * Performs the duties that are due. While none is due, it reads the registry only once in each
   * fixed period of chain time or of blocks. All validators use the same period boundaries, so they
   * still notice a duty at the same time, and can take turns at it.
   */
  @Override
  public synchronized void perform(int turnsAhead, BlockHead latest)
      throws ChainUnavailableException {
    if (idleAt.isPresent() && latest.ref().number() / IDLE_BLOCKS == lastBlock / IDLE_BLOCKS) {
      long seconds = Math.max(idleAt.getAsLong(), latest.timestampSeconds());
      boolean isAwaitingBlock = clock.seconds(seconds) > seconds;
      if (!isAwaitingBlock && stake.period(seconds) == stake.period(idleAt.getAsLong())) {
        return;
      }
    }
    lastBlock = latest.ref().number();
    perform(turnsAhead);
  }

  @Override
  public synchronized void perform(int turnsAhead) throws ChainUnavailableException {
    idleAt = OptionalLong.empty();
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
    if (stake.perform(status, now, turnsAhead)) {
      return;
    }
    if (calls.estimateGas(END_EPOCH).isEmpty()) {
      endableSince = 0;
      if (isBlockDue(status, now - turnsAhead * TURN_SECONDS)) {
        boolean _ = calls.send(HEARTBEAT, "a heartbeat (to produce a block)");
      } else {
        idleAt = OptionalLong.of(status.seconds());
      }
      return;
    }
    endableSince = endableSince == 0 ? now : Math.min(endableSince, now);
    if (now >= endableSince + turnsAhead * TURN_SECONDS + backoffSeconds) {
      boolean _ = calls.send(END_EPOCH, "a call to end the epoch");
    }
  }

  /**
   * Returns whether the chain needs a new block so that its timestamp passes a deadline at which
   * the epoch may be able to end. That is the case if such a deadline is later than the newest
   * block and no later than {@code until}, in Unix seconds. The deadlines are the times at which
   * the epoch reaches its minimum and maximum age, and at which this validator's newly added stake
   * starts to count.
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
    List<View<BigInteger>> views =
        List.of(registry.epoch(), registry.epochSecondsMin(), registry.epochSecondsMax());
    List<RpcResponse> responses =
        endpoint.send(views.stream().map(view -> view.at("latest")).toList());
    BigInteger epoch = views.getFirst().in(responses.getFirst());
    if (epoch.signum() == 0) {
      return List.of();
    }
    long min = AbiReader.toLong(views.get(1).in(responses.get(1)));
    long max = AbiReader.toLong(views.get(2).in(responses.get(2)));
    long startedAt = registry.startOf(epoch).from(endpoint, "latest");
    return List.of(startedAt + min, startedAt + max, status.bondedAt() + min);
  }

  /**
   * Resets the delay before ending an epoch if the last mined call succeeded, and increases it if
   * the call reverted. Each call is counted once.
   */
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

  private ValidatorStatus readStatus(RpcEndpoint endpoint) throws EndpointFaultException {
    View<StakeRegistryReader.Node> nodes = registry.nodes(calls.key());
    View<StakeRegistryReader.Link> links = registry.links(calls.key());
    View<BridgeAddress> owner = registry.ownerOf(calls.key());
    List<RpcResponse> responses =
        endpoint.send(
            List.of(
                RpcCall.block("latest"),
                nodes.at("latest"),
                links.at("latest"),
                owner.at("latest")));
    long seconds = responses.getFirst().object("block latest").number("timestamp");
    StakeRegistryReader.Node node = nodes.in(responses.get(1));
    StakeRegistryReader.Link link = links.in(responses.get(2));
    return new ValidatorStatus(
        seconds,
        node.awakeAt(),
        node.bondedAt(),
        link.isListed(),
        owner.in(responses.get(3)),
        link.stake());
  }
}
