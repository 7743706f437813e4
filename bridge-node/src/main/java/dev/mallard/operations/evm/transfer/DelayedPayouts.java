package dev.mallard.operations.evm.transfer;

import static dev.mallard.operations.evm.client.ContractViews.isSame;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.evm.internal.contracts.PayoutEvent;
import dev.mallard.chain.evm.internal.contracts.PayoutEvent.Delayed;
import dev.mallard.chain.evm.internal.contracts.PayoutEvent.Kind;
import dev.mallard.chain.evm.internal.contracts.PayoutReader;
import dev.mallard.chain.evm.internal.transactions.EncodedCall;
import dev.mallard.chain.model.Payout;
import dev.mallard.operations.evm.client.ChainTime;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.Erc20Metadata;
import dev.mallard.operations.evm.client.EventQuery;
import dev.mallard.operations.evm.client.EvmCall.GasBound;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.family.model.IoFunction;
import dev.mallard.operations.family.model.IoFuture;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.Work;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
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
   * bounded. The figure assumes the gas costs of the Prague fork.
   */
  private static final long UNSELECTED_GAS_MAX = 1_000_000;

  /**
   * The most payouts that are read by their ids instead of from logs. Each takes a request, and any
   * sender can add a payout.
   */
  private static final int RECENT_MAX = 32;

  private final DeployedChain deployment;
  private final PayoutReader reader;

  /** A predicate that selects payouts by the event of their delay. */
  public interface Filter extends IoFunction<Delayed, Boolean> {}

  public DelayedPayouts(DeployedChain deployment) {
    this(deployment, Optional.empty());
  }

  /** Works on a route's payouts, or without a route, on the TokenBridge's. */
  public DelayedPayouts(DeployedChain deployment, Optional<BridgeAddress> route) {
    this.deployment = deployment;
    this.reader =
        route
            .map(address -> PayoutReader.ofRoute(deployment.id(), address))
            .orElse(deployment.payouts());
  }

  /** Returns the pending payouts of a selection, oldest first. */
  public List<Payout> waiting(Payout.Selection selection) throws IOException {
    long[] topics = selection.remote().stream().mapToLong(RsmId::value).toArray();
    return waiting(
        deployment.events(reader, kindsOf(selection), topics),
        event -> selection.transfer().stream().allMatch(id -> id.index() == event.index()));
  }

  /** Returns how much of a token waits in the newest {@link #RECENT_MAX} delayed payouts. */
  public BigInteger recentAmount(BridgeAddress token) throws IOException {
    long newest = deployment.read(reader.count());
    var payouts =
        LongStream.rangeClosed(Math.max(1, newest - RECENT_MAX + 1), newest)
            .mapToObj(id -> IoFuture.start(() -> deployment.read(reader.waiting(id))))
            .toList();
    payouts.forEach(IoFuture::awaitEnd);
    BigInteger sum = BigInteger.ZERO;
    for (var read : payouts) {
      Optional<Payout> ofToken = read.get().filter(payout -> payout.token().equals(token));
      sum = sum.add(ofToken.map(Payout::amount).orElse(BigInteger.ZERO));
    }
    return sum;
  }

  /**
   * Returns the events to search for. A token route has a separate event for a delayed refund; the
   * TokenBridge uses one event for payouts and refunds.
   */
  private List<Kind> kindsOf(Payout.Selection selection) {
    if (!reader.isRoute()) {
      return List.of(Kind.DELAYED);
    }
    return selection
        .transfer()
        .map(id -> id.stream().source().equals(deployment.id()))
        .map(isRefund -> List.of(isRefund ? Kind.REFUND_DELAYED : Kind.DELAYED))
        .orElse(List.of(Kind.DELAYED, Kind.REFUND_DELAYED));
  }

  /**
   * Returns the pending payouts that one remote chain caused, that were delayed in or after {@code
   * fromBlock}, and that the filter accepts.
   */
  public List<Payout> waiting(RsmId remote, long fromBlock, Filter filter) throws IOException {
    return waiting(
        deployment.events(reader, List.of(Kind.DELAYED), remote.value()).since(fromBlock), filter);
  }

  private List<Payout> waiting(EventQuery query, Filter filter) throws IOException {
    List<Log> delays = query.all();
    Set<Long> released = new HashSet<>();
    for (Log log : releases().since(query.fromBlock()).all()) {
      released.add(PayoutEvent.Ended.decode(log).id());
    }
    List<Payout> found = new ArrayList<>();
    for (Log log : delays) {
      Delayed delayed = Delayed.decode(log);
      if (!released.contains(delayed.id()) && filter.apply(delayed)) {
        deployment
            .read(reader.waiting(delayed.id()))
            .map(payout -> payout.withTransfer(delayed.index(), transferOf(delayed)))
            .ifPresent(found::add);
      }
    }
    found.sort(Comparator.comparing(Payout::key));
    return found;
  }

  /**
   * Returns the ID of the transfer behind a route's delayed payout or refund. Returns empty for the
   * TokenBridge, whose payouts are named by their own ids, and for a chain whose id is too large
   * for Mallard's nodes.
   */
  private Optional<MessageId> transferOf(Delayed delayed) {
    return Optional.of(delayed.remote())
        .filter(remote -> reader.isRoute() && remote > 0)
        .map(remote -> new StreamId(new RsmId(remote), deployment.id()))
        .map(in -> new MessageId(delayed.isRefund() ? in.reverse() : in, delayed.index()));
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
    String data = call(payout, Optional.empty()).data();
    GasBound bound = boundOf(payout);
    return deployment
        .chain()
        .revertReason(payer, reader.contract().toHex(), data, BigInteger.valueOf(bound.gasMax()))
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
    if (to.isPresent() && reader.isRoute()) {
      return Optional.of("a token route pays only the recipient");
    }
    if (!isSame(payer, payout.owner()) && deployment.chain().hasCode(payer)) {
      return Optional.of(
          "an account with code (a Safe, or EIP-7702) can release only its own payouts");
    }
    if (awaitsBlock(payout) && !deployment.read(reader.isPaused(payout.remote()))) {
      return Optional.empty();
    }
    return deployment
        .chain()
        .revertReason(payer, reader.contract().toHex(), call(payout, to).data());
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
      Work release =
          isSelected
              ? payer.transaction(call(payout, to))
              : payer.boundedTransaction(call(payout, to), boundOf(payout));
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
              release.unlessPreempted(() -> to.isEmpty() && wasReleased(payout))));
    }
    return payer.plan(steps);
  }

  private boolean wasReleased(Payout payout) throws IOException {
    return isReleasedOrCancelled(payout) && releases(payout.id()).newest().isPresent();
  }

  /**
   * Returns a query for the release events of all payouts, or of the payout with the given number.
   */
  EventQuery releases(long... number) {
    return deployment.events(reader, List.of(Kind.RELEASED), number);
  }

  /** Returns whether the payout has been released or cancelled. */
  public boolean isReleasedOrCancelled(Payout payout) throws IOException {
    return deployment.read(reader.waiting(payout.id())).isEmpty();
  }

  private EncodedCall call(Payout payout, Optional<BridgeAddress> to) {
    return EncodedCall.toBridge(
        reader.contract(),
        bridge ->
            to.isPresent()
                ? bridge.releaseTo(payout.key(), to.get().toHex())
                : bridge.release(payout.key()));
  }
}
