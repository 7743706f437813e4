package dev.mallard.testnet.game;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.Chains;
import dev.mallard.watcher.SteppedWatcher;
import dev.mallard.watcher.WatchedEndpoints;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * Plays the forgery game for one seed. It gives the players their turns, and lets as much time pass
 * as the deadlines in {@code mallard recover status} allow.
 */
final class Game implements AutoCloseable {
  /**
   * The most rounds of a game. In each round, either the defenders take the recovery steps that are
   * due, or time passes.
   */
  private static final int ROUNDS_MAX = 80;

  /**
   * The most days that a game may last. In the longest game, the source's validator set expires,
   * and the defenders renew it after a notice period. The forgers then sign with the renewed set,
   * so a second notice period follows its expiry. Defenders who act late add some weeks to each
   * part.
   */
  private static final int DAYS_MAX = 220;

  /** How long before a deadline the laziest defenders act. */
  private static final Duration LAST_MOMENT = Duration.ofHours(1);

  /** The defenders read the status at least this often. */
  private static final Duration ABSENCE_MAX = Duration.ofDays(12);

  /**
   * The time between the watcher's polls. It exceeds the time that the watcher needs to prove a
   * forgery, or to confirm that a further pause is needed.
   */
  private static final Duration POLL_INTERVAL = SteppedWatcher.MARGIN.plusSeconds(10);

  private final GameNetwork network;
  private final SplittableRandom random;
  private final Trace trace;
  private final Chains chains = new Chains(Access.COMMAND);
  private final HonestNodes nodes;
  private final SteppedWatcher watcher;
  private final Oracle oracle;
  private final Forgers forgers;
  private final Holder holder;
  private final Defenders defenders;
  private Advice advice = new Advice(/* isHealthy= */ true, List.of());

  /**
   * Whether the watcher's view of the recovery steps is up to date. The watcher reads those steps
   * only once an hour.
   */
  private boolean isWatcherCurrent;

  /** Prepares a seed on a network that was reset. The watcher keeps its data in {@code folder}. */
  Game(GameNetwork network, long seed, Path folder, Trace trace) throws Exception {
    this.network = network;
    this.random = new SplittableRandom(seed);
    this.trace = trace;
    // Any four consecutive seeds cover all styles.
    Defenders.Style style = new Defenders.Style(seed % 2 == 0, seed / 2 % 2 == 0);
    trace.add("seeds: " + style, "");
    if (!style.hasCouncil()) {
      network.appointAdministrator();
    }
    if (random.nextBoolean()) {
      network.limit(network.source, GameNetwork.CAPACITY, GameNetwork.PER_SECOND);
    }
    nodes = new HonestNodes(network, trace);
    // The older the source's validator set is, the sooner it expires, and the sooner the forgers
    // must deliver a new set to go on forging.
    network.advance(Duration.ofDays(random.nextInt(27)));
    nodes.startEpochs();
    network.reverse.relay(network.destinationKeys);
    oracle = new Oracle(network);
    forgers = new Forgers(network, random.split(), oracle, trace);
    holder = new Holder(network, nodes, random.split(), trace);
    defenders = new Defenders(network, nodes, folder, style, trace);
    List<WatchedEndpoints> sides =
        Stream.of(network.source, network.destination)
            .map(chain ->
                new WatchedEndpoints(List.of(chain.file), Optional.of(Account.GUARDIAN.key())))
            .toList();
    watcher = new SteppedWatcher(folder, chains, sides, 1, Duration.ZERO, network.now());
  }

  void play() throws Exception {
    forge();
    for (int round = 0; !isOver(); round++) {
      assertTrue(round < ROUNDS_MAX && trace.days() < DAYS_MAX, "the recovery does not end");
      List<Advice.Step> due = advice.due();
      if (due.isEmpty() || (mayPostpone(due) && random.nextInt(8) == 0)) {
        passTime();
      } else {
        defenders.take(due, this::playOthers);
      }
    }
    trace.add("recovered", "");
    redeem();
  }

  /** Plays from honest traffic until the watcher has seen the first forgeries. */
  private void forge() throws Exception {
    for (int transfers = random.nextInt(5); transfers > 0; transfers--) {
      holder.transfer();
      if (random.nextInt(3) == 0) {
        forgers.relay();
      }
    }
    poll();
    forgers.open();
    if (random.nextInt(4) == 0) {
      // The watcher is offline, and the forgers have a second turn.
      network.advance(Duration.ofMinutes(random.nextInt(1, 48 * 60)));
      forgers.takeTurn();
      oracle.check();
    }
    watch();
    playOthers();
  }

  private boolean isOver() throws Exception {
    advice = defenders.consult();
    oracle.check(advice);
    if (isWatcherCurrent) {
      oracle.checkDeadlineAlerts(advice, watcher);
    }
    isWatcherCurrent = false;
    return advice.isHealthy() && !forgers.canDeliver();
  }

  /** Gives a turn to all players but the defenders. */
  private void playOthers() throws Exception {
    oracle.check();
    boolean hasMoved = forgers.takeTurn();
    oracle.check();
    if (random.nextInt(12) == 0) {
      holder.transfer();
    }
    if ((nodes.relay() || hasMoved) && (!network.forward.isPaused() || random.nextInt(4) == 0)) {
      watch();
    }
  }

  /**
   * Lets the watcher poll, and checks the invariants. A second poll follows unless the watcher has
   * already proven a forgery and payouts are paused.
   */
  private void watch() throws Exception {
    poll();
    if (!network.forward.isPaused() || !watcher.alerts().containsKey("forgery")) {
      poll();
    }
    oracle.checkWatcher();
    oracle.check();
  }

  private void poll() throws Exception {
    network.advance(POLL_INTERVAL);
    boolean wasPaused = network.forward.isPaused();
    // A full poll includes an audit, which is slow. Only a forged bundle number needs the audit to
    // be detected, so most polls skip it.
    GameStream forward = network.forward;
    if ((forward.hasGenuineEntries() && forward.hasDiverged()) || random.nextInt(60) == 0) {
      watcher.poll(network.now());
      assertFalse(watcher.alerts().containsKey("audit_failed"), "the watcher's audit has failed");
    } else {
      watcher.pollFirst(network.now());
    }
    if (!wasPaused && network.forward.isPaused()) {
      trace.add("watcher: pause", "");
    }
  }

  /**
   * Returns whether the defenders may wait before they take the due steps. They never postpone a
   * pause: it has no deadline, because it is needed at once.
   */
  private boolean mayPostpone(List<Advice.Step> due) throws IOException {
    return due.stream().noneMatch(step -> step.action().startsWith("PAUSE"))
        && latestReturn().isAfter(network.now().plus(LAST_MOMENT));
  }

  private Instant latestReturn() throws IOException {
    Instant latest = network.now().plus(advice.due().isEmpty() ? ABSENCE_MAX : Duration.ofDays(3));
    return advice
        .firstDeadline()
        .map(time -> time.minus(LAST_MOMENT))
        .filter(latest::isAfter)
        .orElse(latest);
  }

  /**
   * Advances the clocks to the defenders' last moment to act, to the time at which the next step is
   * due, or by a random part of that time. Then the other players take a turn.
   */
  private void passTime() throws Exception {
    Instant now = network.now();
    Instant latest = latestReturn();
    int mood = random.nextInt(6);
    Instant target = mood < 4 ? latest : advice.nextDue().filter(latest::isAfter).orElse(latest);
    Duration time = Duration.between(now, target);
    time = mood == 5 ? time.multipliedBy(random.nextInt(1, 100)).dividedBy(100) : time;
    network.advance(Collections.max(List.of(time, Duration.ofMinutes(5))));
    trace.add("time passes", "");
    forgers.onTimePassed();
    forgers.takeTurn();
    oracle.check();
    nodes.startEpochs();
    nodes.relay();
    watch();
    isWatcherCurrent = time.compareTo(Duration.ofHours(1)) > 0;
  }

  /** Checks that the holder gets all but the shortfall, and that the bridge is healthy again. */
  private void redeem() throws Exception {
    oracle.checkSlashing();
    holder.settle();
    oracle.check();
    Map<Asset, BigInteger> shortfalls = new HashMap<>();
    StringBuilder audit = new StringBuilder("audit");
    for (Asset asset : network.assets()) {
      BigInteger shortfall = asset.unbacked();
      shortfalls.put(asset, shortfall);
      trace.add(
          shortfall.signum() == 0 ? "no shortfall" : "shortfall",
          Asset.format(shortfall) + " " + asset);
      if (shortfall.signum() != 0) {
        String token = asset.home().id + ":" + asset.token().getContractAddress();
        audit.append(" --acknowledge-shortfall ").append(token).append(':').append(shortfall);
      }
      holder.redeem(asset);
    }
    holder.settle();
    for (Asset asset : network.assets()) {
      oracle.checkRedeemed(asset, shortfalls.get(asset));
    }
    new Commands(network).run(audit.toString());
    network.advance(Duration.ofHours(1)); // The watcher reads the steps hourly.
    watch();
    assertTrue(isOver(), "the recovery has begun again");
    assertFalse(network.forward.isPaused() || network.reverse.isPaused(), "a pause remains");
    Set<String> alarms = Set.of("forgery", "forged_payouts", "not_paused", "unchecked", "deadline");
    assertEquals(
        List.of(),
        watcher.alerts().entrySet().stream().filter(one -> alarms.contains(one.getKey())).toList());
  }

  /** Describes the state in which a seed has failed. */
  String describe() {
    return "The last advice:\n" + advice + "\nThe watcher's alerts: " + watcher.alerts();
  }

  @Override
  public void close() throws IOException {
    nodes.close();
    watcher.close();
    chains.close();
  }
}
