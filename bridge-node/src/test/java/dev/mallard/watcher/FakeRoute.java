package dev.mallard.watcher;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.TransferDelay;
import dev.mallard.chain.model.Payout;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.pause.Part;
import dev.mallard.operations.family.model.route.ReserveTopUp;
import dev.mallard.operations.family.model.route.RouteCustody;
import dev.mallard.operations.family.model.route.RouteMode;
import dev.mallard.operations.family.model.route.RouteRoles;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.operations.flow.audit.SourceCheck.Outcome;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import dev.mallard.watcher.key.KeyRoles;
import dev.mallard.watcher.key.RouteSigner;
import dev.mallard.watcher.route.ListedRoutes;
import dev.mallard.watcher.route.RouteView;
import dev.mallard.watcher.route.WatchedRoute;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A fake token route that pays out transfers from chain 1. It also acts as chain 1, which says
 * whether each payout is genuine, and as the watcher's key, which confirms payouts and can be the
 * route's guardian.
 */
final class FakeRoute implements RouteView, RouteView.Source, RouteSigner, ListedRoutes {
  private static final BridgeAddress KEY = BridgeAddress.fromHex("0x" + "11".repeat(20));
  static final BridgeAddress PEER = BridgeAddress.fromHex("0x" + "33".repeat(20));
  static final BridgeAddress OTHER = BridgeAddress.fromHex("0x" + "22".repeat(20));
  private static final RsmId SOURCE = new RsmId(1);

  final Map<Long, Payout> waiting = new HashMap<>();
  final Map<Hash32, Outcome> outcomes = new HashMap<>();
  final Set<Long> confirmed = new HashSet<>();
  boolean isPaused;
  boolean isGuardian;
  boolean namesOutbox = true;
  boolean failsToRead;
  boolean isUnreadable;
  long count;
  RouteMode mode = RouteMode.LOCK;
  boolean isNative;
  boolean isSuccessor;
  long supply = 1_000_000;
  Optional<ReserveTopUp> topUp = Optional.empty();
  Optional<BridgeAddress> successor = Optional.empty();

  /** Runs before a confirmation is sent. */
  Plan.Preparation beforeSending = () -> {};

  private final InstantSource clock;
  private long causes;

  FakeRoute(InstantSource clock) {
    this.clock = clock;
  }

  WatchedRoute watched() {
    return new WatchedRoute(OTHER, List.of(this), List.of(this), Optional.of(this), Set.of(SOURCE));
  }

  /** Returns a watch for a stream whose destination's chain file lists only this token route. */
  StreamWatch watch(WatchContext context, StreamId stream, FakeView source, FakeView inbox)
      throws IOException {
    return new StreamWatch(
        context,
        new WatchedStream(
            stream, List.of(source), List.of(inbox), Optional.empty(), Map.of(), true, this));
  }

  @Override
  public List<BridgeAddress> addresses() {
    return List.of(OTHER);
  }

  @Override
  public WatchedRoute open(BridgeAddress address) {
    return watched();
  }

  /** Adds payouts that wait for the watcher to confirm them as genuine, and returns their ids. */
  Set<Long> add(int number, Outcome outcome) {
    return Stream.generate(() -> add(outcome, Optional.empty()))
        .limit(number)
        .collect(Collectors.toSet());
  }

  long add(Outcome outcome, Optional<Instant> readyAt) {
    return add(outcome, readyAt, count + 1, 1);
  }

  /** Adds the payout of the entry with this index, and returns its id. */
  long add(Outcome outcome, Optional<Instant> readyAt, long entry, long amount) {
    count++;
    Hash32 cause = FakeView.hash(++causes);
    MessageId transfer = new MessageId(new StreamId(SOURCE, new RsmId(2)), entry);
    var delivery = new Payout.Delivery(transfer, entry, entry, count, clock.instant());
    waiting.put(
        count,
        new Payout(
            transfer.stream().destination(),
            BigInteger.valueOf(count),
            Optional.empty(),
            SOURCE.value(),
            0,
            BridgeAddress.ZERO,
            BigInteger.valueOf(amount),
            OTHER,
            OTHER.toHex(),
            // A route gives a confirmed payout no release time.
            Optional.of(
                    readyAt.orElse(Instant.ofEpochSecond(TransferDelay.AWAITS_VERIFIER_SECONDS)))
                .filter(Instant.EPOCH::isBefore),
            Optional.of(OTHER),
            cause,
            Optional.of(delivery)));
    outcomes.put(cause, outcome);
    return count;
  }

  @Override
  public RouteView.State state() throws IOException {
    if (isUnreadable) {
      throw new IOException("out of gas");
    }
    var roles = new RouteRoles(OTHER, Optional.of(KEY).filter(_ -> isGuardian), Optional.of(KEY));
    return new RouteView.State(
        true, namesOutbox, isPaused, Optional.of(roles), List.of(SOURCE), count, successor);
  }

  @Override
  public RouteView.Funds funds() {
    var metadata = new TokenMetadata("", "T", OptionalInt.of(0));
    var token =
        new RouteView.Token(
            new RouteCustody(mode, isNative ? BridgeAddress.ZERO : OTHER, 0),
            metadata,
            Map.of(SOURCE, PEER),
            true,
            isSuccessor);
    return new RouteView.Funds(token, Optional.of(BigInteger.valueOf(supply)));
  }

  @Override
  public Optional<ReserveTopUp> topUp(BigInteger payable) throws IOException {
    if (failsToRead) {
      throw new IOException("timeout");
    }
    return topUp;
  }

  @Override
  public RouteView.Page read(RouteView.Query query) throws IOException {
    if (failsToRead) {
      throw new IOException("timeout");
    }
    return new RouteView.Page(
        count, query.ids().stream().filter(waiting::containsKey).map(waiting::get).toList());
  }

  @Override
  public Map<Payout, Outcome> check(List<Payout> payouts) {
    return payouts.stream().collect(Collectors.toMap(one -> one, one -> outcomes.get(one.cause())));
  }

  @Override
  public boolean is(BridgeAddress account) {
    return account.equals(KEY);
  }

  @Override
  public void onRole(KeyRoles.RouteRole role) {}

  /**
   * Confirms the payouts and removes them from the waiting ones, as if a node released each payout
   * as soon as it is confirmed.
   */
  @Override
  public boolean confirm(List<Payout> genuine, int endpoint, CompletionStage<?> stop)
      throws IOException {
    beforeSending.run();
    if (stop.toCompletableFuture().isDone()) {
      throw new IOException("interrupted");
    }
    for (Payout payout : genuine) {
      if (waiting.containsKey(payout.id())
          && waiting.get(payout.id()).cause().equals(payout.cause())) {
        waiting.remove(payout.id());
        confirmed.add(payout.id());
      }
    }
    return true;
  }

  @Override
  public void pause(Part part, int endpoint) {
    isPaused = true;
  }

  @Override
  public void requireReady() {}
}
