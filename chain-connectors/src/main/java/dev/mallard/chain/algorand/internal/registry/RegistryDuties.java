package dev.mallard.chain.algorand.internal.registry;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.ValidatorDuties;
import dev.mallard.chain.algorand.internal.contracts.BridgeReader;
import dev.mallard.chain.algorand.internal.contracts.model.Bond;
import dev.mallard.chain.algorand.internal.contracts.model.RegistryState;
import dev.mallard.chain.algorand.internal.contracts.model.SourceBox;
import dev.mallard.chain.algorand.internal.contracts.model.StoredTable;
import dev.mallard.chain.algorand.internal.plan.Plan;
import dev.mallard.chain.algorand.internal.read.BlockReader;
import dev.mallard.chain.algorand.internal.read.BridgeState;
import dev.mallard.chain.algorand.internal.read.CachedRead;
import dev.mallard.chain.algorand.internal.send.GroupSender;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.RsmId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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

  /**
   * The interval between heartbeats. The registry counts a node as running for a day after each.
   */
  private static final long HEARTBEAT_SECONDS = TimeUnit.HOURS.toSeconds(6);

  /**
   * How long a node leaves a due call to each validator that is ahead of it in the order, before it
   * sends the call itself.
   */
  public static final long TURN_SECONDS = 15;

  private final BridgeState state;
  private final BlockReader blocks;
  private final RegistryReader registry;
  private final GroupSender sender;
  private final RegistryCalls calls;
  private final CachedRead<Optional<Bond>> bond;
  private final CachedRead<Optional<Long>> lastHeartbeat;
  private final CachedRead<RegistryState> registryState;
  private final CachedRead<Map<RsmId, SourceBox>> sources;
  private final CachedRead<Optional<StoredTable>> oldestUnusedSet;
  private volatile int turnsAhead;
  private boolean isSlashingLogged;

  /**
   * The epoch that the last poll found ready to be ended, and the time at which this node first
   * found it so.
   */
  private Optional<Endable> endable = Optional.empty();

  private record Endable(long epoch, long since) {}

  public RegistryDuties(
      BridgeState state, BlockReader blocks, RegistryReader registry, GroupSender sender) {
    this.state = state;
    this.blocks = blocks;
    this.registry = registry;
    this.sender = sender;
    this.calls = new RegistryCalls(sender);
    this.bond = new CachedRead<>(blocks, () -> registry.bond(sender.key()));
    this.lastHeartbeat = new CachedRead<>(blocks, this::readLastHeartbeat);
    this.registryState = new CachedRead<>(blocks, registry::activeState);
    this.sources = new CachedRead<>(blocks, this::readSources);
    this.oldestUnusedSet = new CachedRead<>(blocks, this::readOldestUnusedSet);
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
    if (calls.isBusy()) {
      return;
    }
    BlockHead head = blocks.latest();
    if (isSlashed(head)) {
      return;
    }
    // If a duty was due before this time, all validators ahead of this node have had their turn, so
    // this node performs it.
    long overdue = head.timestampSeconds() - before * TURN_SECONDS;
    boolean _ =
        sendHeartbeat(head)
            || endEpoch(head, overdue)
            || resumeStream(head, overdue)
            || forgetTable(head, overdue);
  }

  private boolean isSlashed(BlockHead head) throws ChainUnavailableException {
    boolean isSlashed = bond.get(head).filter(Bond::isSlashed).isPresent();
    if (isSlashed && !isSlashingLogged) {
      isSlashingLogged = true;
      LOG.error(
          "the bond of this node's key {} was slashed: it attested to entries that the chain never sent. The key may be compromised; join with a new key on another machine",
          sender.key());
    }
    return isSlashed;
  }

  private boolean sendHeartbeat(BlockHead head) throws ChainUnavailableException {
    boolean isDue =
        lastHeartbeat
            .get(head)
            .filter(last -> head.timestampSeconds() >= last + HEARTBEAT_SECONDS)
            .isPresent();
    return isDue
        && send(
            List.of(state.apps().registry().awake(sender.account(), sender.key())), "a heartbeat");
  }

  /**
   * Reads the time of this node's last heartbeat, or returns empty if its key is not a candidate
   * for the next validator set.
   */
  private Optional<Long> readLastHeartbeat() throws ChainUnavailableException {
    return state.read(BridgeReader::candidates).stream()
        .flatMap(listed -> listed.value().stream())
        .filter(candidate -> candidate.key().equals(sender.key()))
        .map(candidate -> candidate.awakeAt())
        .findFirst();
  }

  private boolean endEpoch(BlockHead head, long overdue) throws ChainUnavailableException {
    RegistryState current = registryState.get(head);
    List<Transaction> end = state.apps().registry().endEpoch(sender.account(), current.listed());
    if (sender.plan(end) instanceof Plan.Failed) {
      endable = Optional.empty();
      return false;
    }
    endable =
        endable
            .filter(known -> known.epoch() == current.epoch())
            .or(() -> Optional.of(new Endable(current.epoch(), head.timestampSeconds())));
    return endable.orElseThrow().since() <= overdue
        && send(end, "a call to end epoch " + current.epoch());
  }

  private boolean resumeStream(BlockHead head, long overdue) throws ChainUnavailableException {
    for (Map.Entry<RsmId, SourceBox> each : sources.get(head).entrySet()) {
      RsmId source = each.getKey();
      SourceBox inbox = each.getValue();
      if (inbox.stoppedRound() != 0 && inbox.pausedUntil() <= overdue) {
        return send(
            List.of(state.apps().inbox().resume(sender.account(), source)),
            "a call to resume the stream from chain " + source);
      }
    }
    return false;
  }

  private Map<RsmId, SourceBox> readSources() throws ChainUnavailableException {
    Map<RsmId, SourceBox> boxes = new LinkedHashMap<>();
    for (RsmId source : state.sources()) {
      boxes.put(source, state.source(source).value());
    }
    return boxes;
  }

  private boolean forgetTable(BlockHead head, long overdue) throws ChainUnavailableException {
    Optional<Epoch> expired =
        oldestUnusedSet
            .get(head)
            .filter(set -> set.end() < overdue)
            .map(set -> set.table().epoch());
    return expired.isPresent()
        && send(
            List.of(state.apps().registry().forgetTable(sender.account(), expired.get())),
            "a call to delete the validator set of epoch " + expired.get().number());
  }

  /**
   * Reads the oldest stored validator set that may be deleted once it expires. That excludes the
   * current set, and the set of each outgoing stream's first epoch, from which a node starts that
   * stream.
   */
  private Optional<StoredTable> readOldestUnusedSet() throws ChainUnavailableException {
    List<Long> epochs = new ArrayList<>(state.storedEpochs());
    if (epochs.size() < 2) {
      return Optional.empty();
    }
    epochs.removeLast();
    for (RsmId destination : state.destinations()) {
      epochs.remove(Long.valueOf(state.stream(destination).value().firstEpoch()));
    }
    return epochs.isEmpty() ? Optional.empty() : registry.stored(new Epoch(epochs.getFirst()));
  }

  private boolean send(List<Transaction> group, String purpose) throws ChainUnavailableException {
    Optional<String> refusal = calls.send(group, purpose);
    refusal.ifPresent(reason -> LOG.debug("{} was refused, will retry: {}", purpose, reason));
    return refusal.isEmpty();
  }
}
