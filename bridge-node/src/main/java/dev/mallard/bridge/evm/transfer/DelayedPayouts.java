package dev.mallard.bridge.evm.transfer;

import static dev.mallard.bridge.evm.client.ContractViews.callView;
import static dev.mallard.bridge.evm.client.ContractViews.isSame;

import dev.mallard.bridge.evm.client.ChainTime;
import dev.mallard.bridge.evm.client.ContractState;
import dev.mallard.bridge.evm.client.ContractViews;
import dev.mallard.bridge.evm.client.DeployedChain;
import dev.mallard.bridge.evm.client.Erc20Metadata;
import dev.mallard.bridge.evm.client.EventQuery;
import dev.mallard.bridge.evm.client.Wallet;
import dev.mallard.bridge.evm.client.Wallet.GasBound;
import dev.mallard.bridge.family.model.IoFunction;
import dev.mallard.bridge.family.model.IoFuture;
import dev.mallard.bridge.family.model.Plan;
import dev.mallard.bridge.family.model.Step;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.TransferDelay;
import dev.mallard.chain.model.Payout;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.contracts.TokenRoute;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.web3j.abi.EventEncoder;
import org.web3j.abi.datatypes.Event;
import org.web3j.protocol.core.RemoteFunctionCall;
import org.web3j.protocol.core.methods.response.Log;

/**
 * Lists and releases the delayed payouts in one chain's TokenBridge or token route, which result
 * from other chains' transfers and from refunds.
 */
public final class DelayedPayouts {
  /**
   * The gas of a release that cannot be simulated yet. It exceeds {@code TokenBridge.RELEASE_GAS},
   * the least gas that the contract demands of a caller other than the recipient.
   */
  private static final long GAS = 250_000;

  /**
   * The most gas that releasing a payout may need, unless the user asks for that payout by its
   * number. A release can run the recipient's code at the user's expense, so the cost must be
   * bounded. The figure is for Prague's costs.
   */
  private static final long UNSELECTED_GAS_MAX = 1_000_000;

  /** How many payouts are read without logs. Each takes a request, and any sender can add one. */
  private static final int RECENT_MAX = 32;

  private static final String REFUND_DELAYED = EventEncoder.encode(TokenRoute.REFUNDDELAYED_EVENT);

  private final DeployedChain deployment;
  private final Optional<BridgeAddress> route;

  /** A route has the same functions and events for payouts, so this wrapper serves for both. */
  private final TokenBridge bridge;

  /** A predicate that selects payouts by their {@code TransferDelayed} event. */
  public interface Filter extends IoFunction<TokenBridge.TransferDelayedEventResponse, Boolean> {}

  public DelayedPayouts(DeployedChain deployment) {
    this(deployment, Optional.empty());
  }

  /** Creates the reader of a route's payouts, or without a route, of the TokenBridge's. */
  public DelayedPayouts(DeployedChain deployment, Optional<BridgeAddress> route) {
    this.deployment = deployment;
    this.route = route;
    this.bridge =
        route
            .map(address -> deployment.load(TokenBridge::load, address))
            .orElse(deployment.bridge());
  }

  /** Returns the pending payouts of a selection, oldest first. */
  public List<Payout> waiting(Payout.Selection selection) throws IOException {
    List<BigInteger> topics = new ArrayList<>();
    selection.remote().ifPresent(remote -> topics.add(BigInteger.valueOf(remote.value())));
    List<Log> delays = new ArrayList<>();
    for (Event kind : kindsOf(selection)) {
      delays.addAll(deployment.events(bridge, kind, topics.toArray(BigInteger[]::new)).all());
    }
    return waiting(
        delays,
        deployment.file().deploymentBlock(),
        event ->
            selection.transfer().stream().allMatch(id -> id.index() == event.index.longValue()));
  }

  /** Returns how much of a token waits in the newest {@link #RECENT_MAX} delayed payouts. */
  public BigInteger recentAmount(BridgeAddress token) throws IOException {
    long newest = ContractViews.callView(bridge.delayedCount()).longValueExact();
    var payouts =
        LongStream.rangeClosed(Math.max(1, newest - RECENT_MAX + 1), newest)
            .mapToObj(id ->
                IoFuture.start(() -> ContractState.delayedPayout(bridge, BigInteger.valueOf(id))))
            .toList();
    payouts.forEach(IoFuture::awaitEnd);
    BigInteger sum = BigInteger.ZERO;
    for (var payout : payouts) {
      if (BridgeAddress.fromHex(payout.get().token()).equals(token)) {
        sum = sum.add(payout.get().amount());
      }
    }
    return sum;
  }

  /** Only a route has an event of its own for a delayed refund. */
  private List<Event> kindsOf(Payout.Selection selection) {
    if (route.isEmpty()) {
      return List.of(TokenBridge.TRANSFERDELAYED_EVENT);
    }
    return selection
        .transfer()
        .map(id -> id.stream().source().equals(deployment.id()))
        .map(isRefund ->
            List.of(isRefund ? TokenRoute.REFUNDDELAYED_EVENT : TokenRoute.TRANSFERDELAYED_EVENT))
        .orElse(List.of(TokenRoute.TRANSFERDELAYED_EVENT, TokenRoute.REFUNDDELAYED_EVENT));
  }

  /**
   * Returns the pending payouts that one remote chain caused, that were delayed in or after {@code
   * fromBlock}, and that the filter accepts.
   */
  public List<Payout> waiting(RsmId remote, long fromBlock, Filter filter) throws IOException {
    BigInteger source = BigInteger.valueOf(remote.value());
    EventQuery delays =
        deployment.events(bridge, TokenBridge.TRANSFERDELAYED_EVENT, source).since(fromBlock);
    return waiting(delays.all(), delays.fromBlock(), filter);
  }

  private List<Payout> waiting(List<Log> delays, long fromBlock, Filter filter) throws IOException {
    Set<BigInteger> released = new HashSet<>();
    for (Log log : releases().since(fromBlock).all()) {
      released.add(TokenBridge.getDelayedReleasedEventFromLog(log).id);
    }
    List<Payout> found = new ArrayList<>();
    for (Log log : delays) {
      boolean isRefund = log.getTopics().getFirst().equalsIgnoreCase(REFUND_DELAYED);
      var delayed = isRefund ? refundIn(log) : TokenBridge.getTransferDelayedEventFromLog(log);
      if (released.contains(delayed.id) || !filter.apply(delayed)) {
        continue;
      }
      var stored = ContractState.delayedPayout(bridge, delayed.id);
      if (stored.amount().signum() != 0) { // A zero amount means that the payout was cancelled.
        found.add(
            new Payout(
                deployment.id(),
                delayed.id,
                route.flatMap(_ -> transferOf(delayed, isRefund)),
                delayed.source.longValue(),
                delayed.index.longValue(),
                BridgeAddress.fromHex(stored.token()),
                stored.amount(),
                BridgeAddress.fromHex(stored.recipient()),
                stored.recipient(),
                readyAt(delayed.readyAt, stored.readyAt()),
                route));
      }
    }
    found.sort(Comparator.comparing(Payout::key));
    return found;
  }

  /**
   * A route's release time changes with its verifier's confirmation, so the logged one is stale.
   */
  private Optional<Instant> readyAt(BigInteger logged, BigInteger stored) {
    if (route.isPresent() && stored.longValue() == TransferDelay.AWAITS_VERIFIER_SECONDS) {
      return Optional.of(Instant.ofEpochSecond(stored.longValue()));
    }
    return Optional.of(route.isPresent() ? stored : logged)
        .filter(at -> at.signum() != 0)
        .map(ChainTime::instant);
  }

  private static TokenBridge.TransferDelayedEventResponse refundIn(Log log) {
    var refund = TokenRoute.getRefundDelayedEventFromLog(log);
    var delayed = new TokenBridge.TransferDelayedEventResponse();
    delayed.log = log;
    delayed.source = refund.destination;
    delayed.index = refund.index;
    delayed.id = refund.id;
    delayed.readyAt = refund.readyAt;
    return delayed;
  }

  /** Returns empty for a chain whose id is too large for Mallard's nodes. */
  private Optional<MessageId> transferOf(
      TokenBridge.TransferDelayedEventResponse delayed, boolean isRefund) {
    return Optional.of(delayed.source.longValue())
        .filter(remote -> remote > 0)
        .map(remote -> new StreamId(new RsmId(remote), deployment.id()))
        .map(in -> new MessageId(isRefund ? in.reverse() : in, delayed.index.longValue()));
  }

  /**
   * Returns why a third party cannot release the payout now within {@link #UNSELECTED_GAS_MAX} gas,
   * or empty if it can.
   */
  public Optional<String> obstacle(Payout payout) throws IOException {
    String zeroAddress = BridgeAddress.ZERO.toHex();
    Optional<String> refusal = obstacle(payout, zeroAddress, Optional.empty());
    return refusal.isEmpty() ? costObstacle(payout, zeroAddress) : refusal;
  }

  /**
   * Returns a reason if an otherwise possible release would cost the payer more than {@link
   * #UNSELECTED_GAS_MAX} gas. The recipient's code can make the cost depend on the payer.
   */
  public Optional<String> costObstacle(Payout payout, String payer) throws IOException {
    if (awaitsBlock(payout)) {
      return Optional.empty();
    }
    String data = call(payout, Optional.empty()).encodeFunctionCall();
    GasBound bound = boundOf(payout);
    return deployment
        .chain()
        .revertReason(payer, bridge.getContractAddress(), data, BigInteger.valueOf(bound.gasMax()))
        .map(_ -> bound.exceeded());
  }

  private GasBound boundOf(Payout payout) throws IOException {
    return new GasBound(
        deployment.chain().reprice(UNSELECTED_GAS_MAX),
        "mallard release " + payout.name() + " --at " + payout.chain());
  }

  /**
   * Returns why the payer cannot release the payout now with any amount of gas, or empty if it can.
   * If the payout's delay has ended since the newest block, the release cannot be simulated, so an
   * obstacle may go unnoticed.
   *
   * @param to if present, the account to which the recipient redirects the payout
   */
  public Optional<String> obstacle(Payout payout, String payer, Optional<BridgeAddress> to)
      throws IOException {
    if (to.isPresent() && route.isPresent()) {
      return Optional.of("a token route pays only the recipient");
    }
    if (!isSame(payer, payout.owner()) && deployment.chain().hasCode(payer)) {
      return Optional.of(
          "an account with code (a Safe, or EIP-7702) can release only its own payouts");
    }
    if (awaitsBlock(payout) && !callView(bridge.isPaused(BigInteger.valueOf(payout.remote())))) {
      return Optional.empty();
    }
    return deployment
        .chain()
        .revertReason(payer, bridge.getContractAddress(), call(payout, to).encodeFunctionCall());
  }

  /**
   * Returns whether the payout's delay has passed by the wall clock, but not yet by the timestamp
   * of the newest block. This happens on an idle chain, which needs a new block before the payout
   * can be released.
   */
  private boolean awaitsBlock(Payout payout) throws IOException {
    return payout.readySeconds().signum() > 0
        && ChainTime.newest(deployment.chain()).compareTo(payout.readySeconds()) < 0
        && ChainTime.now(deployment.chain()).compareTo(payout.readySeconds()) >= 0;
  }

  /**
   * Returns a plan that releases each payout in its own transaction. If an idle chain's newest
   * block is older than the end of a payout's delay, the plan first makes the chain produce a
   * block.
   *
   * @param isSelected whether the user has named the payouts, which lifts the limit on their gas
   */
  public Plan planRelease(
      List<Payout> payouts, Wallet payer, Optional<BridgeAddress> to, boolean isSelected)
      throws IOException {
    List<Step> steps = new ArrayList<>();
    for (Payout payout : payouts) {
      if (steps.isEmpty() && awaitsBlock(payout)) {
        steps.add(ChainTime.planBlockAt(payer, payout.readySeconds()));
      }
    }
    for (Payout payout : payouts) {
      Step.Task task =
          isSelected
              ? payer.transaction(bridge, call(payout, to))
              : payer.boundedTransaction(bridge, call(payout, to), boundOf(payout));
      steps.add(
          new Step(
              "release payout "
                  + payout.name()
                  + " to "
                  + to.map(BridgeAddress::toHex).orElse(payout.owner())
                  + ": "
                  + Erc20Metadata.describe(deployment, payout.token(), payout.amount()),
              GAS,
              () -> isReleasedOrCancelled(payout),
              task.unlessPreempted(() -> to.isEmpty() && wasReleased(payout))));
    }
    return payer.plan(steps);
  }

  private boolean wasReleased(Payout payout) throws IOException {
    return isReleasedOrCancelled(payout) && releases(payout.key()).newest().isPresent();
  }

  /**
   * Returns a query for the release events of all payouts, or of the payout with the given number.
   */
  EventQuery releases(BigInteger... number) {
    return deployment.events(bridge, TokenBridge.DELAYEDRELEASED_EVENT, number);
  }

  /** Returns whether the payout has been released or cancelled. */
  public boolean isReleasedOrCancelled(Payout payout) throws IOException {
    return ContractState.delayedPayout(bridge, payout.key()).amount().signum() == 0;
  }

  private RemoteFunctionCall<?> call(Payout payout, Optional<BridgeAddress> to) {
    return to.isPresent()
        ? bridge.releaseTo(payout.key(), to.get().toHex())
        : bridge.release(payout.key());
  }
}
