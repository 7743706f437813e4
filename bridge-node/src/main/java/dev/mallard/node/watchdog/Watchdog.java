package dev.mallard.node.watchdog;

import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.Fence;
import dev.mallard.chain.ValidatorList;
import dev.mallard.node.health.ChainMonitor;
import dev.mallard.node.health.NodeClock;
import dev.mallard.node.reload.ForwardingConnector;
import dev.mallard.node.reload.View;
import dev.mallard.node.status.HealthCode;
import dev.mallard.node.status.HealthId;
import dev.mallard.node.status.NodeStatus.Health;
import dev.mallard.picsou.internal.sign.BridgeSigner;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import dev.mallard.stake.registry.Registry;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;

/**
 * Watches a node's follower, submitters and remote signer, and rebuilds one that has stalled. The
 * streams, the journal and the connector are never rebuilt, so halts, double-signing protection and
 * pending transactions stay. It has no thread or clock of its own. Thread-safe.
 */
public final class Watchdog {
  /** The interval at which {@link #onTick} must be called. */
  public static final int TICK_MILLIS = 1_000;

  private static final HealthId FOLLOWER = HealthCode.FOLLOWER.ofNode();
  private static final HealthId SIGNER = HealthCode.SIGNER.ofNode();

  private final long limitMillis;
  private final CallThreads threads;
  private final NodeClock clock;
  private final Map<String, WatchedPart> parts = new ConcurrentSkipListMap<>();

  /** Creates a new client for the same key, without blocking. */
  public interface KeyOpener {
    BridgeSigner open() throws IOException;
  }

  private record Follower(ChainMonitor monitor) implements WatchedPart.Subject {
    @Override
    public Map<String, Long> waits() {
      return monitor.followerWaits();
    }

    @Override
    public long attempts() {
      return monitor.follower().polls();
    }

    @Override
    public void rebuild() {
      monitor.follower().rebuild();
    }
  }

  /**
   * Creates a watchdog without parts.
   *
   * @param stallSecondsMax how long a part may go without progress; with 0, nothing is watched, and
   *     all calls run on their callers' threads
   */
  public Watchdog(int stallSecondsMax, CallThreads threads, NodeClock clock) {
    this.limitMillis = 1_000L * stallSecondsMax;
    this.threads = threads;
    this.clock = clock;
  }

  public boolean isOn() {
    return limitMillis > 0;
  }

  /**
   * Returns the watched part with the given health check, and creates it on first use. A part thus
   * keeps its back-off and its abandoned calls when the streams restart after a rewind.
   */
  private WatchedPart part(HealthId check) {
    return parts.computeIfAbsent(
        check.component(), _ -> new WatchedPart(check, limitMillis, threads));
  }

  /** Opens a remote signer, and returns the signer that the node must use. */
  public BridgeSigner signer(KeyOpener opener) throws IOException {
    if (!isOn()) {
      return opener.open();
    }
    WatchedSigner signer = new WatchedSigner(part(SIGNER), opener.open(), opener);
    part(SIGNER).watch(signer);
    return signer;
  }

  /** Returns the connector that the follower must use. */
  public ChainConnector followerChain(ChainConnector chain) {
    return isOn() ? new WatchedConnector(part(FOLLOWER), chain) : chain;
  }

  /** Returns the source of validator sets that the follower must use. */
  public ValidatorList followerValidators(ValidatorList validators) {
    return isOn() ? new WatchedValidators(part(FOLLOWER), validators) : validators;
  }

  /**
   * Starts watching the follower of a monitor that uses {@link #followerChain}.
   *
   * <p>The follower has stalled if a call does not return, if its reads keep failing, if finalized
   * entries stay unread, or if no block arrives on a chain that produces empty blocks. A rebuild
   * would not help in the following cases, so they are no stall: a full send window, a halt after a
   * reorg, an outage that leaves fewer endpoints than the RPC quorum (on a ledger, any failed
   * read), and a wait for a checkpoint of bundles that the other chain has acknowledged.
   */
  public void watchFollower(ChainMonitor monitor) {
    if (isOn()) {
      part(FOLLOWER).watch(new Follower(monitor));
    }
  }

  /** Returns the submitter that an incoming stream must use. */
  public DeliverySubmitter submitter(
      ChainConnector chain, StreamId incoming, ChainMonitor monitor, BridgeSigner key) {
    if (!isOn()) {
      return chain.submitter(incoming);
    }
    WatchedPart part = part(HealthCode.SUBMITTER.of(incoming));
    WatchedSubmitter submitter =
        new WatchedSubmitter(
            part,
            () -> chain.submitter(incoming),
            () -> monitor.deliverable(incoming).filter(_ -> key.failureReason().isEmpty()));
    part.watch(submitter);
    return submitter;
  }

  /** Stops watching the submitter of a stream that the node no longer serves. */
  public void forget(StreamId incoming) {
    parts.remove(HealthCode.SUBMITTER.of(incoming).component());
  }

  /** Observes all parts, and rebuilds those that are due. Never blocks. */
  public void onTick() {
    parts.values().forEach(part -> part.onTick(clock.nowMillis()));
  }

  /** Returns a failing check for each stalled part, and for a key that fails to sign. */
  public List<Health> health(BridgeSigner key) {
    Optional<Health> signer = key.failureReason().map(Watchdog::signerHealth);
    List<Health> checks = new ArrayList<>(signer.stream().toList());
    parts.forEach((name, part) -> {
      if (signer.isEmpty() || !name.equals(SIGNER.component())) {
        part.health(clock.nowMillis()).ifPresent(checks::add);
      }
    });
    return checks;
  }

  private static Health signerHealth(String reason) {
    return SIGNER.failing(
        reason,
        "start the signer, or correct identity.signer and run `mallard reload`; until then this node signs"
            + " nothing");
  }

  /** Returns how often each part has been rebuilt, by the name of its health check. */
  public Map<String, Long> rebuilds() {
    Map<String, Long> counts = new TreeMap<>();
    parts.forEach((name, part) -> counts.put(name, part.rebuilds()));
    return counts;
  }

  /**
   * The follower's view of the connector, in which every method that may block is a watched call.
   */
  static final class WatchedConnector extends ForwardingConnector {
    private final WatchedPart part;
    private final ChainConnector chain;

    WatchedConnector(WatchedPart part, ChainConnector chain) {
      this.part = part;
      this.chain = chain;
    }

    @Override
    protected <R> R get(Function<ChainConnector, R> call) {
      return call.apply(chain);
    }

    @Override
    protected <R> R request(
        String subject, View.Call<ChainConnector, R, ChainUnavailableException> call)
        throws ChainUnavailableException {
      return part.call(subject, () -> call.on(chain));
    }
  }

  /** The follower's view of the local validator sets, in which every read is a watched call. */
  record WatchedValidators(WatchedPart part, ValidatorList validators) implements ValidatorList {
    @Override
    public Registry read() throws IOException {
      return call(validators::read);
    }

    @Override
    public StakeTable table(Epoch epoch) throws IOException {
      return call(() -> validators.table(epoch));
    }

    @Override
    public Optional<Instant> trustedUntil(Epoch epoch) throws IOException {
      return call(() -> validators.trustedUntil(epoch));
    }

    @Override
    public boolean isBonded(BridgeAddress key) throws IOException {
      return call(() -> validators.isBonded(key));
    }

    private <T> T call(Fence.Request<T, IOException> read) throws ChainUnavailableException {
      return part.call(
          "a local validator set",
          () -> {
            try {
              return read.run();
            } catch (IOException e) {
              throw new ChainUnavailableException(String.valueOf(e.getMessage()), e);
            }
          });
    }
  }
}
