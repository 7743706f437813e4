package dev.mallard.watcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.model.StreamPosition;
import dev.mallard.operations.flow.audit.SourceCheck.Outcome;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import dev.mallard.watcher.route.ChosenAllowances;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests a watcher that confirms a token route's payouts on two streams, under random transfers,
 * forgeries, reorgs and rewinds of the Inbox.
 */
final class VerifierCampaignTest extends WatchTestBase {
  private static final int DAILY = 100;
  private static final Duration DAY = Duration.ofDays(1);

  private final Instant start = now;
  private final List<Side> sides = List.of(new Side(1, 2), new Side(2, 1));
  private final List<String> steps = new ArrayList<>();
  private Random random;

  private record Entry(long nonce, int index, int amount) {}

  private record Confirmation(Instant time, int amount) {}

  /** One stream, and the route's contract on its destination. */
  private final class Side {
    final StreamId id;
    final FakeView source = new FakeView(clock);
    final FakeView inbox = new FakeView(clock);
    final FakeRoute route = new FakeRoute(clock);
    final List<Entry> sent = new ArrayList<>();
    final List<Entry> accepted = new ArrayList<>();
    final Map<Long, Entry> payouts = new HashMap<>();
    final List<Confirmation> confirmations = new ArrayList<>();
    StreamWatch watch;

    Side(int from, int to) {
      id = new StreamId(new RsmId(from), new RsmId(to));
      source.history = count -> position(sent, (int) Math.min(count, sent.size()));
    }

    void send() {
      sent.add(entry(sent.size() + 1));
    }

    /**
     * Delivers the sent entries beyond the Inbox's count. It does so even after a forgery, because
     * the forging validators can deliver genuine entries on top of forged ones.
     */
    void deliver() {
      while (accepted.size() < sent.size()) {
        accept(sent.get(accepted.size()));
      }
    }

    void accept(Entry entry) {
      accepted.add(entry);
      if (!payouts.containsValue(entry)) {
        payouts.put(
            route.add(Outcome.PENDING, Optional.empty(), entry.index(), entry.amount()), entry);
      }
    }

    int prefix() {
      int count = 0;
      while (count < Math.min(sent.size(), accepted.size())
          && sent.get(count).equals(accepted.get(count))) {
        count++;
      }
      return count;
    }

    /**
     * Sets the Inbox back to its last genuine entry. With {@code listsVoid}, the route keeps
     * listing the payouts of the undone entries, as a route of release 0.5.0 does.
     */
    void rewind(boolean listsVoid) {
      accepted.subList(prefix(), accepted.size()).clear();
      inbox.rewind(position(accepted, accepted.size()));
      for (long payout : List.copyOf(route.waiting.keySet())) {
        if (!listsVoid && !accepted.contains(payouts.get(payout))) {
          route.waiting.remove(payout);
          payouts.remove(payout);
        }
      }
    }

    void poll() {
      source.sent = sent.size();
      inbox.accepted = position(accepted, accepted.size());
      route.waiting.forEach((number, payout) ->
          route.outcomes.put(
              payout.cause(),
              sent.contains(payouts.get(number)) ? Outcome.GENUINE : Outcome.CONFLICT));
      watch.poll();
      route.confirmed.forEach(number -> check(payouts.get(number)));
      route.confirmed.clear();
    }

    private void check(Entry entry) {
      assertTrue(
          alerts.active().stream().noneMatch(alert -> alert.kind() == AlertKind.FORGERY),
          () -> "confirmed while a proof stands: " + steps);
      assertTrue(
          sent.subList(0, prefix()).contains(entry),
          () -> "confirmed " + entry + " outside the verified prefix of " + id + ": " + steps);
      confirmations.add(new Confirmation(now, entry.amount()));
    }

    void assertBounded() {
      long total = 0;
      for (Confirmation last : confirmations) {
        total += last.amount();
        assertTrue(total <= DAILY * (Duration.between(start, last.time()).toDays() + 1));
        // A payout above the daily allowance was charged whole allowances on earlier days, so only
        // its remainder counts on the day of its confirmation.
        int inOneDay =
            confirmations.stream()
                .filter(one -> one.time().isAfter(last.time().minus(DAY)))
                .filter(one -> !one.time().isAfter(last.time()))
                .mapToInt(one -> (one.amount() - 1) % DAILY + 1)
                .sum();
        assertTrue(inOneDay <= DAILY, confirmations::toString);
      }
    }

    List<Entry> unconfirmed() {
      return route.waiting.keySet().stream().map(payouts::get).filter(sent::contains).toList();
    }
  }

  private static StreamPosition position(List<Entry> entries, int count) {
    return count == 0
        ? StreamPosition.START
        : new StreamPosition(count, FakeView.hash(entries.subList(0, count).hashCode()));
  }

  private Entry entry(int index) {
    int amountMax = random.nextInt(8) == 0 ? 3 * DAILY : DAILY / 2;
    return new Entry(random.nextLong(), index, 1 + random.nextInt(amountMax));
  }

  private void restart() throws IOException {
    reopen();
    WatchContext context = context(Runnable::run);
    for (Side side : sides) {
      side.watch = side.route.watch(context, side.id, side.source, side.inbox);
    }
  }

  private void pollAfter(Duration time) {
    now = now.plus(time);
    sides.forEach(Side::poll);
  }

  private String step(Side side) throws IOException {
    return switch (random.nextInt(16)) {
      case 0 -> {
        side.accept(entry(side.accepted.size() + 1));
        yield "forgery";
      }
      case 1 -> {
        side.sent.subList(Math.max(0, side.sent.size() - 2), side.sent.size()).clear();
        while (random.nextBoolean()) {
          side.send();
        }
        yield "reorg";
      }
      case 2, 3, 4 -> {
        side.rewind(random.nextBoolean());
        yield "rewind";
      }
      case 5, 6 -> {
        restart();
        yield "restart";
      }
      case 7, 8, 9 -> {
        now = now.plus(Duration.ofHours(1 + random.nextInt(30)));
        yield "hours";
      }
      default -> {
        side.send();
        side.deliver();
        yield "transfer";
      }
    };
  }

  static LongStream seeds() {
    return LongStream.rangeClosed(1, 4);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void onlyTheVerifiedPrefixIsConfirmedWithinTheAllowance(long seed) throws IOException {
    random = new Random(seed);
    allowances = new ChosenAllowances(Optional.of(BigDecimal.valueOf(DAILY)), Map.of());
    restart();
    for (int i = 0; i < 60; i++) {
      Side side = sides.get(random.nextInt(sides.size()));
      steps.add(step(side) + " " + side.id);
      while (random.nextBoolean()) {
        pollAfter(Duration.ofSeconds(10 + random.nextInt(90)));
      }
    }

    for (Side side : sides) {
      side.rewind(/* listsVoid= */ true);
      side.deliver();
    }
    for (int day = 0;
        day < 100 && sides.stream().anyMatch(side -> !side.unconfirmed().isEmpty());
        day++) {
      pollAfter(DAY);
    }
    for (Side side : sides) {
      assertEquals(List.of(), side.unconfirmed(), steps::toString);
      side.assertBounded();
    }
  }
}
