package dev.mallard.watcher;

import static dev.mallard.watcher.FakeView.forged;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.operations.family.model.pause.CooldownException;
import dev.mallard.operations.family.model.pause.NotGuardianException;
import dev.mallard.operations.family.model.pause.Part;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import dev.mallard.watcher.key.Guardian;
import dev.mallard.watcher.route.ListedRoutes;
import dev.mallard.watcher.route.WatchedRoute;
import dev.mallard.watcher.view.WaitingPayout;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;

/** A stream's watcher, with fake endpoints and a fake guardian. */
abstract class StreamWatchTestBase extends WatchTestBase {
  final FakeView source = new FakeView(clock);
  final FakeView inbox = new FakeView(clock);
  final List<FakeView> sources = new ArrayList<>(List.of(source));
  final List<FakeView> inboxes = new ArrayList<>(List.of(inbox));
  final List<Integer> pauses = new ArrayList<>();
  final Set<Part> coolingDown = EnumSet.noneOf(Part.class);
  final List<WatchedRoute> listed = new ArrayList<>();
  final ListedRoutes routes =
      new ListedRoutes() {
        @Override
        public List<BridgeAddress> addresses() {
          return listed.stream().map(WatchedRoute::address).toList();
        }

        @Override
        public WatchedRoute open(BridgeAddress address) {
          return listed.get(addresses().indexOf(address));
        }
      };
  final Set<Integer> prolongedChains = new HashSet<>();
  boolean refuses;
  boolean servesOnlyRoutes;
  WatchContext context;
  StreamWatch watch;

  final class FakeGuardian implements Guardian {
    @Override
    public void pause(Part part, int endpoint) throws IOException {
      if (servesOnlyRoutes) {
        throw new NotGuardianException("give the guardian's keystore with --key");
      }
      if (coolingDown.contains(part)) {
        throw new CooldownException("the " + part + " is cooling down");
      }
      pauses.add(endpoint);
      requireReady();
      inboxes.forEach(view -> {
        view.isPaused |= part == Part.TOKEN_BRIDGE;
        view.isInboxPaused |= part == Part.INBOX;
      });
    }

    @Override
    public boolean isExpectedToPause() {
      return !servesOnlyRoutes;
    }

    @Override
    public void requireReady() throws IOException {
      if (refuses) {
        throw new IOException("no funds");
      }
    }
  }

  @BeforeEach
  void restart() throws IOException {
    reopen();
    context = context(Runnable::run);
    watch =
        new StreamWatch(
            context,
            new WatchedStream(
                new StreamId(new RsmId(1), new RsmId(2)),
                List.copyOf(sources),
                List.copyOf(inboxes),
                Optional.of(new FakeGuardian()),
                Map.of(new RsmId(1), _ -> prolong(1), new RsmId(2), _ -> prolong(2)),
                true,
                routes));
  }

  private boolean prolong(int chain) {
    prolongedChains.add(chain);
    return true;
  }

  void useThreeEndpoints(int needed) throws IOException {
    quorum = needed;
    sources.addAll(List.of(new FakeView(clock), new FakeView(clock)));
    inboxes.addAll(List.of(new FakeView(clock), new FakeView(clock)));
    sources.forEach(view -> view.sent = 9);
    restart();
  }

  /**
   * Restarts the watcher with the setting that pauses payouts once an entry has been unverifiable
   * for an hour. Before the restart, the watcher reads both chains once, if they are reachable.
   */
  void pauseUncheckedAfterAnHour() throws IOException {
    pauseUnchecked = Optional.of(Duration.ofHours(1));
    watch.poll();
    restart();
  }

  /**
   * Polls every ten seconds for the given time, and then asserts how many pauses the watcher has
   * attempted since the test began. Attempts that were refused because the last pause was too
   * recent do not count.
   */
  void run(int seconds, int attempts) {
    for (int passed = 0; passed < seconds; passed += 10) {
      now = now.plusSeconds(10);
      watch.poll();
    }
    assertEquals(attempts, pauses.size(), () -> alerts.active().toString());
  }

  WaitingPayout payout(int number, int dueInSeconds) {
    return new WaitingPayout("p" + number, FakeView.hash(number), now.plusSeconds(dueInSeconds));
  }

  Alert alert(AlertKind kind) {
    return alerts.active().stream()
        .filter(one -> one.kind() == kind)
        .findFirst()
        .orElseThrow(() -> new AssertionError(kind + " is not in " + alerts.active()));
  }

  void forgeConflict() {
    source.sent = 9;
    inbox.accepted = forged(5);
  }
}
