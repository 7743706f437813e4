package dev.mallard.chain.algorand.internal.send;

import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.DelayedPayout;
import dev.mallard.chain.RoutineWork;
import dev.mallard.chain.algorand.internal.algod.Algod;
import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.contracts.BridgeReader;
import dev.mallard.chain.algorand.internal.contracts.TokenReader;
import dev.mallard.chain.algorand.internal.contracts.model.Origin;
import dev.mallard.chain.algorand.internal.contracts.model.RouteBox;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.algorand.internal.contracts.model.StreamBox;
import dev.mallard.chain.algorand.internal.contracts.model.TransferBox;
import dev.mallard.chain.algorand.internal.plan.Plan;
import dev.mallard.chain.algorand.internal.read.BridgeState;
import dev.mallard.chain.algorand.internal.transactions.Fees;
import dev.mallard.chain.algorand.internal.transactions.SignedGroup;
import dev.mallard.chain.algorand.internal.transactions.calls.TokenClient;
import dev.mallard.chain.internal.KnownPayouts;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bouncycastle.util.BigIntegers;

/**
 * Releases delayed token payouts on Algorand, as a node's routine work. Algorand has no nonces, so
 * a release could delay a delivery only by draining the account or by competing in a congested
 * pool. Releases are postponed in both cases.
 */
public final class AlgorandRoutine implements RoutineWork {
  /** The highest fee of a release, in microALGO. An ordinary one costs a tenth of it. */
  private static final long RELEASE_FEE_MAX = 50_000;

  /**
   * The balance that releases must leave in the account, in microALGO. It pays for a delivery's fee
   * and for the storage deposit of its pending entries.
   */
  private static final long RESERVE = 4 * Fees.GROUP_MAX;

  private static final BigInteger UNITS_PER_MICROALGO = BigInteger.TEN.pow(12);

  private final BridgeState state;
  private final GroupSender sender;
  private final KnownPayouts known = new KnownPayouts();

  /**
   * The keys of the waiting payouts whose boxes have been read, including those that {@link #known}
   * has dropped to limit its size.
   */
  private final Set<BigInteger> seen = new HashSet<>();

  private long application;

  /** The payouts that one algod reports. */
  private record Listing(
      Set<BigInteger> listed, List<BigInteger> asked, List<DelayedPayout> read, boolean isAll) {}

  public AlgorandRoutine(BridgeState state, GroupSender sender) {
    this.state = state;
    this.sender = sender;
  }

  @Override
  public synchronized Payouts payouts(ChainHeads heads) throws ChainUnavailableException {
    if (application == 0) {
      application = state.read(reader -> reader.apps().tokenBridge(reader.algod()));
    }
    if (application == 0) {
      return new Payouts(List.of(), Set.of(), /* isComplete= */ true);
    }
    if (known.tryRestart()) {
      seen.clear();
    }
    // One algod suffices: the caller verifies the stream, and the application checks each release.
    Listing listing = state.pool().call(algod -> list(tokens(algod), heads));
    seen.retainAll(listing.listed());
    seen.addAll(listing.asked());
    known.all().stream()
        .map(DelayedPayout::key)
        .filter(key -> !listing.listed().contains(key))
        .forEach(known::remove);
    listing.read().forEach(known::put);
    Set<RsmId> paused = new HashSet<>();
    for (RsmId remote : known.remotes()) {
      StreamBox stream = state.stream(remote).value();
      if (Math.max(stream.pausedUntil(), stream.holdEnd()) > heads.latest().timestampSeconds()) {
        paused.add(remote);
      }
    }
    return new Payouts(known.all(), paused, listing.isAll());
  }

  private TokenReader tokens(Algod algod) {
    return new TokenReader(new BridgeReader(algod, state.apps()), new TokenClient(application));
  }

  private Listing list(TokenReader tokens, ChainHeads heads) throws AlgodException {
    Set<BigInteger> listed = new LinkedHashSet<>();
    tokens.payouts().forEach(name -> listed.add(new BigInteger(1, name.toBytes())));
    List<BigInteger> unseen = listed.stream().filter(key -> !seen.contains(key)).toList();
    List<BigInteger> asked =
        Stream.concat(
                unseen.stream().limit(KnownPayouts.READS_MAX),
                known.toReread(heads.latest()).stream().filter(listed::contains))
            .toList();
    Map<BigInteger, TransferBox> boxes = new LinkedHashMap<>();
    for (BigInteger key : asked) {
      tokens.payout(name(key)).ifPresent(box -> boxes.put(key, box));
    }
    long round = boxes.isEmpty() ? 0 : tokens.deployment().algod().status().lastRound();
    Map<List<Long>, BigInteger> capacities = new HashMap<>();
    List<DelayedPayout> read = new ArrayList<>();
    for (Map.Entry<BigInteger, TransferBox> entry : boxes.entrySet()) {
      TransferBox box = entry.getValue();
      List<Long> route = List.of(box.asset(), box.chain().value());
      BigInteger capacity = capacities.get(route);
      if (capacity == null) {
        capacity = capacity(tokens, box);
        capacities.put(route, capacity);
      }
      read.add(
          new DelayedPayout(
              entry.getKey(),
              box.id(state.pool().chain()).toString(),
              box.chain(),
              ShortAddresses.ofApplication(box.asset()),
              box.amount(),
              capacity,
              Instant.ofEpochSecond(Math.clamp(box.readyAt(), 0, Instant.MAX.getEpochSecond())),
              round));
    }
    return new Listing(listed, asked, read, unseen.size() <= KnownPayouts.READS_MAX);
  }

  private BigInteger capacity(TokenReader tokens, TransferBox box) throws AlgodException {
    Origin origin =
        tokens.wrappedBy(box.asset()).orElse(Origin.ofAsset(state.pool().chain(), box.asset()));
    return tokens.route(origin, box.chain()).map(RouteBox::capacity).orElse(BigInteger.ZERO);
  }

  private static BridgeAddress name(BigInteger key) {
    return BridgeAddress.of(BigIntegers.asUnsignedByteArray(BridgeAddress.ADDRESS_BYTES, key));
  }

  @Override
  public synchronized Attempt release(DelayedPayout payout, Budget budget)
      throws ChainUnavailableException {
    if (application == 0) {
      return new Postponed("this connector has not listed the payouts yet");
    }
    BridgeAddress name = name(payout.key());
    Optional<TransferBox> box = state.pool().call(algod -> tokens(algod).payout(name));
    if (box.isEmpty()) {
      return new Needless();
    }
    if (sender.spendable() < RESERVE + RELEASE_FEE_MAX) {
      return new Postponed("the account's balance is reserved for deliveries: fund it");
    }
    if (sender.isCongested()) {
      return new Postponed("the transaction pool is congested");
    }
    Plan plan =
        sender.plan(
            List.of(
                new TokenClient(application).release(sender.account(), name, box.get().account())));
    return switch (plan) {
      case Plan.Failed failed -> new Refused(failed.reason());
      case Plan.Ready ready when ready.fee() > RELEASE_FEE_MAX ->
          new Refused("it costs more than " + Fees.format(RELEASE_FEE_MAX));
      case Plan.Ready ready -> send(ready, budget);
    };
  }

  private Attempt send(Plan.Ready plan, Budget budget) throws ChainUnavailableException {
    BigInteger cost = BigInteger.valueOf(plan.fee()).multiply(UNITS_PER_MICROALGO);
    if (!budget.tryReserve(cost)) {
      return new OverBudget();
    }
    SignedGroup group = plan.signed();
    Optional<String> refusal = sender.send(group);
    if (refusal.isPresent()) {
      // The group has passed its simulation, so the likely cause is that the pool already holds
      // another node's release of this payout. A refused group costs nothing.
      budget.refund(cost);
      return new Refused(refusal.get());
    }
    return (Sent)
        () ->
            switch (sender.status(group)) {
              case GroupSender.Status.Pending _ -> Progress.PENDING;
              case GroupSender.Status.Confirmed _ -> Progress.SUCCEEDED;
              case GroupSender.Status.Lost _ -> Progress.LOST;
            };
  }
}
