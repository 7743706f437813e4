package dev.mallard.testnet.game;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.keys.BridgeKey;
import dev.mallard.watcher.SteppedWatcher;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Checks the game's invariants against the chains, without any of the commands. */
final class Oracle {
  private static final String FORGER = Account.FORGER.address();

  private final GameNetwork network;
  private final GameStream forward;
  private final Map<Asset, BigInteger> forgersAtStart = new HashMap<>();
  private Optional<Instant> firstForgedEntry = Optional.empty();
  private Optional<Instant> firstPause = Optional.empty();

  /**
   * The Inbox's state after the first forged delivery, whose certificate the forgers signed with
   * keys that have a bond to slash.
   */
  private Optional<GameStream.Accepted> firstForged = Optional.empty();

  Oracle(GameNetwork network) throws Exception {
    this.network = network;
    this.forward = network.forward;
    for (Asset asset : network.assets()) {
      forgersAtStart.put(asset, asset.heldBy(FORGER));
    }
  }

  /** Notes the first delivery that the source contradicts. */
  void onDelivery() throws Exception {
    if (firstForged.isEmpty() && forward.hasDiverged()) {
      firstForged = Optional.of(forward.accepted());
    }
    if (firstForgedEntry.isEmpty() && !forward.hasGenuineEntries()) {
      firstForgedEntry = Optional.of(network.destination.now());
    }
  }

  boolean hasSeenForgery() {
    return firstForged.isPresent();
  }

  /** Checks what must hold at every moment. */
  void check() throws Exception {
    if (firstPause.isEmpty() && forward.isPaused()) {
      firstPause = Optional.of(network.destination.now());
    }
    assertFalse(
        firstPause.isPresent() && !forward.isPaused() && forward.isSignedBy(network.forgerKeys()),
        "the pause has ended, and the forgers can still deliver");
    BigInteger bound = bound();
    for (Asset asset : network.assets()) {
      // The gain is the larger of the forgers' balance increase and the unbacked supply. The latter
      // also includes forged refunds that went to the honest holder.
      BigInteger gain =
          asset.heldBy(FORGER).subtract(forgersAtStart.get(asset)).max(asset.unbacked());
      assertTrue(
          gain.compareTo(bound) <= 0,
          () ->
              ("the forgers have gained " + Asset.format(gain) + " " + asset)
                  + (", but the bound is " + Asset.format(bound)));
    }
    assertTrue(
        network.reverse.expiry() >= network.source.now().getEpochSecond(),
        "the destination's validator set has expired on the source");
  }

  /** Returns 2 × (capacity + rate × t), where t runs from the first forged entry to the pause. */
  private BigInteger bound() throws Exception {
    Instant end = firstPause.isPresent() ? firstPause.get() : network.destination.now();
    long seconds = Math.max(0, Duration.between(firstForgedEntry.orElse(end), end).toSeconds());
    BigInteger drained = GameNetwork.PER_SECOND.multiply(BigInteger.valueOf(seconds));
    return GameNetwork.CAPACITY.add(drained).shiftLeft(1);
  }

  /**
   * Checks that the watcher has paused payouts once it has had time to prove a forged entry. No
   * pause is needed if the forgers' validator set has expired. In both cases, the bound on the
   * forgers' gain stops growing.
   */
  void checkWatcher() throws Exception {
    if (firstPause.isEmpty() && !forward.hasGenuineEntries()) {
      Instant now = network.destination.now();
      assertTrue(
          forward.isPaused() || forward.expiry() < now.getEpochSecond(),
          "the watcher has not paused after the first forged entry");
      firstPause = Optional.of(now);
    }
  }

  void check(Advice advice) throws Exception {
    if (advice.isHealthy()) {
      assertFalse(
          forward.hasDiverged(), "`recover status` exits with 0, but the Inbox has diverged");
    }
  }

  /** Checks that the watcher alerts for each step of a known forgery with under three days left. */
  void checkDeadlineAlerts(Advice advice, SteppedWatcher watcher) throws Exception {
    if (!forward.hasDiverged() && !watcher.alerts().containsKey("forgery")) {
      return;
    }
    Instant near = network.now().plus(Duration.ofDays(3)).minus(Duration.ofMinutes(5));
    String stream = network.source.id + "-" + network.destination.id;
    for (Advice.Step step : advice.steps()) {
      String alert = step.chain() + " " + stream + "-" + step.action().toLowerCase(Locale.ROOT);
      assertTrue(
          step.deadline().filter(near::isAfter).isEmpty() || watcher.deadlines().contains(alert),
          () -> "a deadline is near, and the watcher is silent: " + step.text());
    }
  }

  /** Checks that the signers were slashed, unless the source has sent their entries after all. */
  void checkSlashing() throws Exception {
    GameStream.Accepted forged = firstForged.orElseThrow();
    boolean isProvable =
        forged.sequence() > forged.count()
            || forged.count() > forward.sent().size()
            || !forward.accAt(forged.count()).equals(forged.acc());
    for (BridgeKey key : network.sourceKeys) {
      boolean isSlashed = network.source.registry.isSlashed(key.address().toHex()).send();
      if (key.equals(network.sourceKeys.getLast())) {
        assertFalse(isSlashed, "the honest validator was slashed");
      } else {
        assertTrue(isSlashed || !isProvable, "a forger has kept its bond");
      }
    }
  }

  /** Checks that all tokens were redeemed but for the shortfall. */
  void checkRedeemed(Asset asset, BigInteger shortfall) throws Exception {
    assertEquals(BigInteger.ZERO, asset.locked(), asset + " left in the TokenBridge");
    assertEquals(shortfall, asset.wrapped().totalSupply().send(), asset + " left wrapped");
  }
}
