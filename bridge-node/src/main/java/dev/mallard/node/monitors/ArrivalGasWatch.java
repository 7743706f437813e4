package dev.mallard.node.monitors;

import dev.mallard.node.metrics.MetricSource;
import dev.mallard.node.metrics.Samples;
import dev.mallard.node.status.HealthCode;
import dev.mallard.node.status.NodeStatus.Health;
import dev.mallard.operations.family.model.Severity;
import dev.mallard.operations.family.model.transfer.Carrier;
import dev.mallard.operations.flow.node.ArrivalGasCheck;
import dev.mallard.operations.flow.node.ArrivalGasCheck.Arrivals;
import dev.mallard.operations.flow.node.ArrivalGasCheck.Reading;
import dev.mallard.operations.flow.node.WatchedChain;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns when the arrival gas, which a token transfer is given for its execution on the destination,
 * falls short of what a payout costs there. It runs on the thread of the {@link GovernanceWatch}. A
 * shortage is only a warning: the node stays ready and keeps delivering.
 *
 * <p>The contracts' default arrival gas suffices unless a hard fork raises a chain's gas costs.
 * Until then, only those costs are read, and not the contracts' settings.
 */
public final class ArrivalGasWatch implements MetricSource {
  private static final Logger LOG = LoggerFactory.getLogger(ArrivalGasWatch.class);

  /** While no contract's arrival gas is too low, only one poll in this many reads the chains. */
  private static final int POLLS_PER_READ = 5;

  private final RsmId local;
  private final Map<RsmId, WatchedChain> chains;
  private final List<StreamId> streams;

  /**
   * The gas that a payout needs on each chain, for each kind of contract whose default is too low.
   * A failed read leaves the last value in place, here and in the next map.
   */
  private final Map<RsmId, Map<Carrier.Kind, Long>> needs = new HashMap<>();

  private final Map<StreamId, List<Reading>> settings = new HashMap<>();
  private final Map<StreamId, List<Reading>> readings = new ConcurrentHashMap<>();
  private long polls;

  /**
   * Creates a watch without sending a request.
   *
   * @param chains the chains for which the node has an RPC
   */
  public ArrivalGasWatch(RsmId local, Map<RsmId, WatchedChain> chains, List<StreamId> streams) {
    this.local = local;
    this.chains = Map.copyOf(chains);
    this.streams = List.copyOf(streams);
  }

  /** Reads the chains if that is due. Call it once a minute. */
  public void poll(Arrivals arrivals) {
    boolean isUnread = chains.containsKey(local) && !needs.containsKey(local);
    if (polls++ % POLLS_PER_READ == 0 || isUnread || all().anyMatch(Reading::isShort)) {
      read(arrivals, LOG::warn);
    }
  }

  /** Reads the chains, and passes each new shortage to {@code warn}. */
  public void read(Arrivals arrivals, Consumer<String> warn) {
    for (RsmId chain : chains.keySet()) {
      tryRead(chain, opened -> opened.inbox().gasNeedsAhead().raisedArrivalGas())
          .ifPresent(raised -> needs.put(chain, raised));
    }
    for (StreamId stream : streams) {
      ArrivalGasCheck check =
          new ArrivalGasCheck(stream, needs.getOrDefault(stream.destination(), Map.of()));
      List<Reading> last = readings.getOrDefault(stream, List.of());
      List<Reading> next = check.needs().isEmpty() ? List.of() : read(check, last, arrivals);
      readings.put(stream, next);
      List<Reading> changed = next.stream().filter(reading -> !last.contains(reading)).toList();
      ArrivalGasCheck.finding(stream, changed)
          .filter(found -> found.severity() != Severity.OK)
          .ifPresent(found ->
              warn.accept("stream " + stream + ": " + found.detail() + "; " + found.remedy()));
    }
  }

  private List<Reading> read(ArrivalGasCheck check, List<Reading> last, Arrivals arrivals) {
    StreamId stream = check.stream();
    tryRead(stream.source(), check::onSource).ifPresent(found -> settings.put(stream, found));
    List<Reading> known = settings.getOrDefault(stream, List.of());
    List<Reading> all = new ArrayList<>(known);
    if (stream.destination().equals(local)) {
      all.addAll(
          tryRead(local, own -> check.onDestination(own, known, arrivals))
              .orElseGet(() ->
                  last.stream().filter(old -> old.isFromEntry() && known.isEmpty()).toList()));
    }
    return all;
  }

  private <T> Optional<T> tryRead(RsmId id, WatchedChain.Reader<T> reader) {
    WatchedChain chain = chains.get(id);
    try {
      return chain == null ? Optional.empty() : Optional.of(chain.read(reader));
    } catch (IOException | RuntimeException e) { // Malformed RPC data throws RuntimeException.
      LOG.debug("chain {}: could not check the arrival gas, will retry: {}", id, e.getMessage());
      return Optional.empty();
    }
  }

  /**
   * Returns a health check for each stream whose arrival gas was read. The check always passes, but
   * carries a warning if a contract gives its payouts too little gas.
   */
  public List<Health> health() {
    List<Health> checks = new ArrayList<>();
    for (StreamId stream : streams) {
      ArrivalGasCheck.finding(stream, readings.getOrDefault(stream, List.of()))
          .map(HealthCode.ARRIVAL_GAS.of(stream)::advising)
          .ifPresent(checks::add);
    }
    return checks;
  }

  @Override
  public void writeTo(Samples samples) {
    all().forEach(reading -> write(samples, reading));
  }

  /**
   * Adds two gauges to a scrape: the gas that one contract gives each payout, and the gas that a
   * payout needs.
   */
  public static void write(Samples samples, Reading reading) {
    Carrier carrier = reading.carrier();
    String[] labels = {
      "stream", carrier.stream().toString(), "contract", carrier.address().toHex()
    };
    samples.gauge(
        "mallard_arrival_gas",
        "Gas that a TokenBridge, route or gas pool gives each payout; absent while its default suffices.",
        reading.gas(),
        labels);
    samples.gauge(
        "mallard_arrival_gas_needed",
        "Gas that a payout can need on the destination, now or after a scheduled fork.",
        reading.needed(),
        labels);
  }

  private Stream<Reading> all() {
    return readings.values().stream().flatMap(List::stream);
  }
}
