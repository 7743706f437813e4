package dev.mallard.watch;

import dev.mallard.bridge.family.model.pause.Part;
import dev.mallard.bridge.family.model.route.HeldPayout;
import dev.mallard.bridge.family.model.route.RouteRoles;
import dev.mallard.bridge.flow.audit.SourceCheck.Outcome;
import dev.mallard.chain.MessageId;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import dev.mallard.watch.key.KeyRoles;
import dev.mallard.watch.key.RouteSigner;
import dev.mallard.watch.route.RouteView;
import dev.mallard.watch.route.WatchedRoute;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A route's link with chain 1, that chain's verdicts, and a key that has both of its roles. */
final class FakeRoute implements RouteView, RouteView.Source, RouteSigner {
  private static final BridgeAddress KEY = BridgeAddress.fromHex("0x" + "11".repeat(20));
  private static final BridgeAddress OTHER = BridgeAddress.fromHex("0x" + "22".repeat(20));
  private static final RsmId SOURCE = new RsmId(1);

  final Map<Long, HeldPayout> waiting = new HashMap<>();
  final Map<Hash32, Outcome> outcomes = new HashMap<>();
  final Set<Long> confirmed = new HashSet<>();
  boolean isPaused;
  boolean isGuardian;
  boolean namesOutbox = true;
  boolean failsToRead;
  boolean isUnreadable;
  long count;

  private final InstantSource clock;
  private long causes;

  FakeRoute(InstantSource clock) {
    this.clock = clock;
  }

  WatchedRoute watched() {
    return new WatchedRoute(OTHER, List.of(this), List.of(this), Optional.of(this), Set.of(SOURCE));
  }

  /** Adds payouts that await the verifier, and returns their ids. */
  Set<Long> add(int number, Outcome outcome) {
    return Stream.generate(() -> add(outcome, Optional.empty()))
        .limit(number)
        .collect(Collectors.toSet());
  }

  long add(Outcome outcome, Optional<Instant> readyAt) {
    count++;
    Hash32 cause = FakeView.hash(++causes);
    MessageId transfer = new MessageId(new StreamId(SOURCE, new RsmId(2)), count);
    var delivery = new HeldPayout.Delivery(transfer, count, count, count, clock.instant());
    waiting.put(count, new HeldPayout(count, cause, readyAt, Optional.of(delivery)));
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
        true, namesOutbox, isPaused, Optional.of(roles), List.of(SOURCE), count);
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
  public Map<HeldPayout, Outcome> check(List<HeldPayout> payouts) {
    return payouts.stream().collect(Collectors.toMap(one -> one, one -> outcomes.get(one.cause())));
  }

  @Override
  public boolean is(BridgeAddress account) {
    return account.equals(KEY);
  }

  @Override
  public void onRole(KeyRoles.RouteRole role) {}

  /** A node releases each payout as soon as it is confirmed. */
  @Override
  public boolean confirm(List<HeldPayout> genuine, int endpoint) {
    for (HeldPayout payout : genuine) {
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
