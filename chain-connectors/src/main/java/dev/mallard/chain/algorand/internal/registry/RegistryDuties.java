package dev.mallard.chain.algorand.internal.registry;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.ValidatorDuties;
import dev.mallard.chain.algorand.internal.app.Bond;
import dev.mallard.chain.algorand.internal.app.BridgeReader;
import dev.mallard.chain.algorand.internal.app.RegistryState;
import dev.mallard.chain.algorand.internal.app.SourceBox;
import dev.mallard.chain.algorand.internal.plan.Plan;
import dev.mallard.chain.algorand.internal.read.BlockReader;
import dev.mallard.chain.algorand.internal.read.BridgeState;
import dev.mallard.chain.algorand.internal.send.GroupSender;
import dev.mallard.chain.algorand.internal.tx.Transaction;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.RsmId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends a validator's heartbeats. In turns with the other validators, it also ends epochs, restarts
 * a stream's clock after a pause, and deletes expired validator sets. Times are the chain's.
 */
public final class RegistryDuties implements ValidatorDuties {
  private static final Logger LOG = LoggerFactory.getLogger(RegistryDuties.class);

  /** The registry counts a node as running for a day after each heartbeat. */
  private static final long HEARTBEAT_SECONDS = TimeUnit.HOURS.toSeconds(6);

  /** How long a node waits for each validator before it. */
  public static final long TURN_SECONDS = 15;

  private final BridgeState state;
  private final BlockReader blocks;
  private final RegistryReader registry;
  private final GroupSender sender;
  private final RegistryCalls calls;
  private volatile int turnsAhead;
  private boolean isSlashingLogged;

  /** The epoch that could be ended at the last poll, and since when. */
  private Optional<Endable> endable = Optional.empty();

  private record Endable(long epoch, long since) {}

  public RegistryDuties(
      BridgeState state, BlockReader blocks, RegistryReader registry, GroupSender sender) {
    this.state = state;
    this.blocks = blocks;
    this.registry = registry;
    this.sender = sender;
    this.calls = new RegistryCalls(sender);
  }

  /**
   * Returns this node's place in the order of validators, as of the last {@link #perform}. Never
   * blocks.
   */
  public int turnsAhead() {
    return turnsAhead;
  }

  @Override
  public synchronized void perform(int before) throws ChainUnavailableException {
    turnsAhead = before;
    if (calls.isBusy() || isSlashed()) {
      return;
    }
    long now = blocks.latest().timestampSeconds();
    // A duty that became due before this time was left undone by all earlier validators.
    long overdue = now - before * TURN_SECONDS;
    boolean _ =
        sendHeartbeat(now)
            || endEpoch(now, overdue)
            || resumeStream(overdue)
            || forgetTable(overdue);
  }

  private boolean isSlashed() throws ChainUnavailableException {
    boolean isSlashed = registry.bond(sender.key()).filter(Bond::isSlashed).isPresent();
    if (isSlashed && !isSlashingLogged) {
      isSlashingLogged = true;
      LOG.error(
          "the bond of this node's key {} was slashed: it attested to entries that the chain never sent. The key may be compromised; join with a new key on another machine",
          sender.key());
    }
    return isSlashed;
  }

  private boolean sendHeartbeat(long now) throws ChainUnavailableException {
    boolean isDue =
        state.read(BridgeReader::candidates).stream()
            .flatMap(listed -> listed.value().stream())
            .anyMatch(candidate ->
                candidate.key().equals(sender.key())
                    && now >= candidate.awakeAt() + HEARTBEAT_SECONDS);
    return isDue
        && send(
            List.of(state.apps().registry().awake(sender.account(), sender.key())), "a heartbeat");
  }

  private boolean endEpoch(long now, long overdue) throws ChainUnavailableException {
    RegistryState current = registry.activeState();
    List<Transaction> end = state.apps().registry().endEpoch(sender.account(), current.listed());
    if (sender.plan(end) instanceof Plan.Failed) {
      endable = Optional.empty();
      return false;
    }
    endable =
        endable
            .filter(known -> known.epoch() == current.epoch())
            .or(() -> Optional.of(new Endable(current.epoch(), now)));
    return endable.orElseThrow().since() <= overdue
        && send(end, "a call to end epoch " + current.epoch());
  }

  private boolean resumeStream(long overdue) throws ChainUnavailableException {
    for (RsmId source : state.sources()) {
      SourceBox inbox = state.source(source).value();
      if (inbox.stoppedRound() != 0 && inbox.pausedUntil() <= overdue) {
        return send(
            List.of(state.apps().inbox().resume(sender.account(), source)),
            "a call to resume the stream from chain " + source);
      }
    }
    return false;
  }

  /** A node starts each outgoing stream from the set of its first epoch, so those sets are kept. */
  private boolean forgetTable(long overdue) throws ChainUnavailableException {
    List<Long> epochs = new ArrayList<>(state.storedEpochs());
    if (epochs.size() < 2) {
      return false;
    }
    epochs.removeLast();
    for (RsmId destination : state.destinations()) {
      epochs.remove(Long.valueOf(state.stream(destination).value().firstEpoch()));
    }
    if (epochs.isEmpty()) {
      return false;
    }
    Epoch oldest = new Epoch(epochs.getFirst());
    return registry.stored(oldest).filter(table -> table.end() < overdue).isPresent()
        && send(
            List.of(state.apps().registry().forgetTable(sender.account(), oldest)),
            "a call to delete the validator set of epoch " + oldest.number());
  }

  private boolean send(List<Transaction> group, String purpose) throws ChainUnavailableException {
    Optional<String> refusal = calls.send(group, purpose);
    refusal.ifPresent(reason -> LOG.debug("{} was refused, will retry: {}", purpose, reason));
    return refusal.isEmpty();
  }
}
