package dev.mallard.testnet.game;

import static java.math.BigInteger.ONE;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.keys.BridgeKey;
import dev.mallard.stake.Hash32;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * The attackers: validators who hold over 2/3 of the source's stake. They make random moves, keep
 * renewing their validator set until a time that the seed chooses, and steal what they can whenever
 * payouts are not paused.
 */
final class Forgers {
  private static final String FORGER = Account.FORGER.address();
  private static final long SEQUENCE_MAX = (1L << 40) - 1;
  private static final long DAY = Duration.ofDays(1).toSeconds();

  /**
   * The most moves that the forgers make before time passes again. Without this limit, they could
   * forge payouts as fast as the defenders cancel them.
   */
  private static final int MOVES_AT_A_TIME_MAX = 4;

  /** The moves, with their relative frequencies. */
  private enum Move {
    PAYOUT(5),
    REFUND(2),
    CANCELLATION(2),
    KEPT_TRANSFER(2),
    USE_STORED(1),
    FAILING_COPY(3),
    NOTICE(1),
    DISTURBANCE(1),
    BOUNDARY_VALUES(4),
    VALIDATOR_SET(4),
    BUNDLE_NUMBER(2),
    FLOOD(2),
    GENUINE_ENTRIES(3),
    OWN_TRANSFER(1),
    REVERSE_STREAM(1);

    private final int weight;

    Move(int weight) {
      this.weight = weight;
    }
  }

  private static final List<Move> MOVES =
      Arrays.stream(Move.values())
          .flatMap(move -> Collections.nCopies(move.weight, move).stream())
          .toList();

  private final GameNetwork network;
  private final GameStream stream;
  private final SplittableRandom random;
  private final Trace trace;
  private final Oracle oracle;
  private final ForgedEntries entries;
  private final Loot loot;
  private final List<BridgeKey> keys;
  private final Instant renewsUntil;

  /**
   * The time until which patient forgers, who hold back their theft, wait for the watcher to pause
   * payouts.
   */
  private final Instant waitsUntil;

  /**
   * Whether the forgers deliver only genuine entries until a pause of payouts has begun and ended.
   */
  private boolean isPatient;

  private boolean hasSeenPause;

  /**
   * The amount of a genuine transfer that the forgers have yet to send. With it, the Inbox agrees
   * with the source again, which hides their earlier forgery.
   */
  private Optional<BigInteger> bait = Optional.empty();

  private int movesLeft = MOVES_AT_A_TIME_MAX;

  Forgers(GameNetwork network, SplittableRandom random, Oracle oracle, Trace trace)
      throws Exception {
    this.network = network;
    this.stream = network.forward;
    this.random = random;
    this.trace = trace;
    this.oracle = oracle;
    this.entries = new ForgedEntries(network, random);
    this.loot = new Loot(network, trace);
    this.keys = network.forgerKeys();
    this.waitsUntil = network.now().plus(Duration.ofDays(10));
    this.renewsUntil =
        network.now().plus(Duration.ofDays(entries.pick(List.of(0, 0, 0, 1, 10, 35))));
  }

  boolean canDeliver() throws Exception {
    return stream.isSignedBy(keys);
  }

  /** Delivers the genuine entries of both streams, as the validators did before they forged. */
  void relay() throws Exception {
    stream.relay(keys);
    network.reverse.relay(network.destinationKeys);
  }

  /** Makes the moves that come before any defender can react. At least one is a forgery. */
  void open() throws Exception {
    int opening = random.nextInt(10);
    if (opening < 2) {
      deliverEarly();
    } else if (opening == 2) {
      deliverWithLowNumber();
    }
    for (int moves = random.nextInt(5); !isPatient && moves > 0; moves--) {
      play(entries.pick(MOVES));
    }
    while (!oracle.hasSeenForgery()) {
      play(entries.pick(MOVES));
    }
    loot.collect();
  }

  /** Takes a turn between two steps of the defenders, and returns whether it changed a stream. */
  boolean takeTurn() throws Exception {
    boolean hasMoved = sendBait();
    boolean isPaused = stream.isPaused();
    hasSeenPause |= isPaused;
    boolean isWaiting = isPatient && !hasSeenPause && network.now().isBefore(waitsUntil);
    if (movesLeft > 0 && !isPaused && !isWaiting && canDeliver()) {
      movesLeft--;
      hasMoved |= strike();
    }
    while (movesLeft > 0 && random.nextInt(5) < 2) {
      movesLeft--;
      hasMoved |= play(isPatient ? Move.GENUINE_ENTRIES : entries.pick(MOVES));
    }
    long now = network.now().getEpochSecond();
    if (!isPatient && now < renewsUntil.getEpochSecond() && stream.expiry() < now + 8 * DAY) {
      hasMoved |= deliverSet("RENEWAL", now + 30 * DAY);
    }
    loot.collect();
    return hasMoved;
  }

  void onTimePassed() {
    movesLeft = MOVES_AT_A_TIME_MAX;
  }

  /**
   * Delivers forged payouts of both tokens. They use up each rate limit's buckets for small and
   * large payouts, and leave a much larger amount queued.
   */
  private boolean strike() throws Exception {
    isPatient = false;
    List<OutboxEntry> payouts = new ArrayList<>();
    for (Asset asset : network.assets()) {
      for (int tokens : List.of(100, 100, 2_000)) {
        payouts.add(entries.payout(asset, Asset.tokens(tokens)));
      }
    }
    return deliver("STRIKE", "", payouts);
  }

  private boolean play(Move move) throws Exception {
    String name = move.name();
    Asset asset = entries.pick(network.assets());
    BigInteger amount = entries.amount();
    String value = Asset.format(amount) + " " + asset;
    OutboxEntry deposit = entries.deposit();
    String deposited = "of deposit " + deposit.index();
    return switch (move) {
      case PAYOUT -> deliver(name, value, List.of(entries.payout(asset, amount)));
      case REFUND -> deliver(name, deposited, List.of(entries.refund(deposit)));
      case CANCELLATION -> cancel(deposit);
      case KEPT_TRANSFER -> deliverFailing(name, value, entries.payout(asset, amount), true);
      case USE_STORED -> loot.useStored();
      case FAILING_COPY -> copyGenuineTransfer(asset, amount);
      case NOTICE -> deliver(name, "", List.of(entries.notice()));
      case DISTURBANCE -> deliver(name, "", List.of(entries.disturbance()));
      case BOUNDARY_VALUES -> deliverBoundaryValues();
      case VALIDATOR_SET -> deliverSet(name, expiry());
      case BUNDLE_NUMBER -> falsifyBundleNumber();
      case FLOOD -> flood(asset);
      case GENUINE_ENTRIES -> deliverGenuine();
      case OWN_TRANSFER ->
          record(name, value, asset.transfer(entries.pick(network.chains()), FORGER, amount));
      case REVERSE_STREAM -> record(name, "", network.reverse.relay(network.destinationKeys));
    };
  }

  private boolean record(String name, String detail, boolean isDone) throws Exception {
    if (isDone) {
      trace.add("forgers: " + name, detail);
    }
    return isDone;
  }

  private boolean deliver(String name, String detail, List<OutboxEntry> forged) throws Exception {
    return deliver(name, detail, forged, stream.accepted().sequence() + 1);
  }

  private boolean deliver(String name, String detail, List<OutboxEntry> forged, long sequence)
      throws Exception {
    List<OutboxEntry> numbered = stream.numbered(forged);
    boolean isAccepted = stream.deliver(numbered, sequence, Hash32.ZERO, keys);
    if (isAccepted) {
      oracle.onDelivery();
    }
    return record(name, detail + " up to entry " + numbered.getLast().index(), isAccepted);
  }

  private boolean cancel(OutboxEntry deposit) throws Exception {
    List<OutboxEntry> forged = stream.numbered(List.of(entries.cancellation(deposit)));
    boolean isAccepted = deliver("CANCELLATION", "of deposit " + deposit.index(), forged);
    if (isAccepted) {
      loot.claim(forged.getFirst(), deposit);
    }
    return isAccepted;
  }

  private boolean deliverFailing(String name, String detail, OutboxEntry entry, boolean isKept)
      throws Exception {
    List<OutboxEntry> copy = stream.numbered(List.of(entries.failingCopy(entry, isKept)));
    boolean isAccepted = deliver(name, detail + (isKept ? " kept" : ""), copy);
    if (isAccepted && isKept) {
      loot.keep(copy.getFirst());
    }
    return isAccepted;
  }

  /**
   * Makes a copy of a genuine transfer fail, so that the source refunds it. The copy needs the
   * transfer's own index, so the forgers first send transfers until the source has reached it.
   */
  private boolean copyGenuineTransfer(Asset asset, BigInteger amount) throws Exception {
    long count = stream.accepted().count();
    long missing = Math.max(0, count - stream.sent().size());
    if (!canDeliver() || missing > 10) {
      return false;
    }
    for (long sent = 0; sent <= missing; sent++) {
      if (!asset.transfer(network.source, FORGER, sent == missing ? amount : ONE)) {
        return false;
      }
    }
    List<OutboxEntry> pending = pending();
    int place = 0;
    while (pending.get(place).has(OutboxEntry.SYSTEM)) {
      place++;
    }
    if (place > 0) {
      deliver("GENUINE_ENTRIES", "", pending.subList(0, place));
    }
    return deliverFailing("FAILING_COPY", "", pending.get(place), random.nextBoolean());
  }

  /** Returns the source's entries whose indexes the Inbox has not reached. */
  private List<OutboxEntry> pending() throws Exception {
    return stream.sent().stream().skip(stream.accepted().count()).toList();
  }

  private boolean deliverGenuine() throws Exception {
    if (stream.hasGenuineEntries()) {
      return record("RELAY", "", stream.relay(keys));
    }
    List<OutboxEntry> pending = pending().stream().limit(random.nextInt(1, 4)).toList();
    return !pending.isEmpty() && deliver("GENUINE_ENTRIES", "", pending);
  }

  private boolean deliverBoundaryValues() throws Exception {
    List<OutboxEntry> forged = entries.boundaryValues();
    String start = forged.getFirst().payload().toHexString();
    return deliver("BOUNDARY_VALUES", start.substring(0, Math.min(start.length(), 40)), forged);
  }

  /**
   * Draws the expiry of a forged validator set. Once the forgers have stopped renewing their set,
   * it is never later than the current set's expiry.
   */
  private long expiry() throws Exception {
    long now = network.destination.now().getEpochSecond();
    long soon = now + random.nextLong(1, 9 * DAY);
    long expiry =
        entries.pick(
            List.of(
                0L,
                1L,
                now - 2 * DAY,
                now,
                now + 1,
                soon,
                soon,
                now + 30 * DAY,
                Long.MAX_VALUE,
                -1L));
    boolean isLater = Long.compareUnsigned(expiry, stream.expiry()) > 0;
    return isLater && now >= renewsUntil.getEpochSecond() ? stream.expiry() : expiry;
  }

  private boolean deliverSet(String name, long expiry) throws Exception {
    long epoch = stream.accepted().epoch().longValueExact() + 1;
    String detail = "with expiry " + Long.toUnsignedString(expiry);
    return deliver(name, detail, List.of(entries.validatorSet(epoch, expiry)));
  }

  /**
   * Delivers the pending entries, or a forged entry if there are none, under a randomly drawn
   * bundle number.
   */
  private boolean falsifyBundleNumber() throws Exception {
    List<OutboxEntry> pending = pending().stream().limit(GameStream.DELIVERY_ENTRIES_MAX).toList();
    long next = stream.accepted().sequence() + 1;
    long sequence = entries.pick(List.of(next, next + 1, next + 1_000, SEQUENCE_MAX));
    List<OutboxEntry> forged = pending.isEmpty() ? List.of(entries.disturbance()) : pending;
    return deliver("BUNDLE_NUMBER", Long.toString(sequence), forged, sequence);
  }

  /**
   * Delivers more tiny forged payouts than one cancellation transaction can cancel, mixed with
   * larger and with genuine payouts.
   */
  private boolean flood(Asset asset) throws Exception {
    int left = random.nextInt(20) == 0 ? random.nextInt(200, 400) : random.nextInt(51, 60);
    List<OutboxEntry> pending = pending();
    boolean hasDelivered = false;
    for (int place = 0; left > 0; ) {
      List<OutboxEntry> batch = new ArrayList<>();
      for (; left > 0 && batch.size() < GameStream.DELIVERY_ENTRIES_MAX; left--, place++) {
        boolean isGenuine =
            place < pending.size()
                && !pending.get(place).has(OutboxEntry.SYSTEM)
                && random.nextBoolean();
        BigInteger amount = random.nextInt(30) == 0 ? entries.amount() : ONE;
        batch.add(isGenuine ? pending.get(place) : entries.payout(asset, amount));
      }
      hasDelivered |= deliver("FLOOD", batch.size() + " payouts", batch);
    }
    return hasDelivered;
  }

  /** Delivers a transfer that the source will send only after the defenders have reacted. */
  private void deliverEarly() throws Exception {
    stream.relay(keys);
    BigInteger amount = Asset.tokens(random.nextInt(1, 200));
    String snapshot = network.source.snapshot();
    network.minted.transfer(network.source, FORGER, amount);
    List<OutboxEntry> predicted = pending();
    network.source.revert(snapshot);
    deliver("BAIT", Asset.format(amount) + " " + network.minted, predicted);
    bait = Optional.of(amount);
    isPatient = random.nextInt(4) > 0;
  }

  /**
   * Delivers two genuine bundles as one, which leaves the Inbox's bundle number too low. The next
   * genuine delivery corrects that number.
   */
  private void deliverWithLowNumber() throws Exception {
    stream.relay(keys);
    for (Asset asset : network.assets()) {
      asset.transfer(network.source, FORGER, ONE);
    }
    deliver("LOW_NUMBER", "", pending());
    bait = Optional.of(ONE);
    isPatient = true;
  }

  private boolean sendBait() throws Exception {
    if (bait.isEmpty()) {
      return false;
    }
    boolean isSent = network.minted.transfer(network.source, FORGER, bait.orElseThrow());
    bait = Optional.empty();
    return record("BAIT_SENT", "", isSent);
  }
}
