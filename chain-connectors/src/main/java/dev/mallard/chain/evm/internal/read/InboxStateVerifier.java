package dev.mallard.chain.evm.internal.read;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.evm.internal.abi.BridgeAbi;
import dev.mallard.chain.evm.internal.contracts.InboxReader;
import dev.mallard.chain.evm.internal.contracts.View;
import dev.mallard.chain.evm.internal.rpc.BlockReader;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.LogFilter;
import dev.mallard.chain.evm.internal.rpc.LogReader;
import dev.mallard.chain.evm.internal.rpc.LogRecord;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcEndpoint;
import dev.mallard.chain.evm.internal.rpc.RpcPool;
import dev.mallard.chain.evm.internal.rpc.RpcResponse;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks the Inbox's state against the log of its last delivery. A node prunes the bundles that a
 * finalized state reports as executed ([GC-3]), so a single wrong RPC response could otherwise make
 * it delete undelivered bundles. Thread-safe.
 */
public final class InboxStateVerifier {

  private static final int FIRST_WINDOW_BLOCKS = 16;
  private static final int WINDOW_GROWTH = 12;

  /**
   * How many blocks back the log of the last delivery is searched for, to verify an Inbox state. If
   * the delivery is older, the state is accepted when a second request returns the same state.
   */
  private static final int SEARCHED_BLOCKS_MAX = 2_000;

  private static final int PAGES_MAX = 16;

  /**
   * How many verified deliveries of each source are remembered. The Inbox's events are read later,
   * and {@link #requireDeliveries} uses these deliveries to detect missing logs.
   */
  private static final int DELIVERIES_MAX = 64;

  private final BridgeAddress inbox;
  private final long deploymentBlock;
  private final Map<RsmId, Verified> verified = new ConcurrentHashMap<>();
  private final Map<RsmId, Long> rewoundAt = new ConcurrentHashMap<>();

  /** The newest verified deliveries of each source, oldest first. */
  private final Map<RsmId, List<Delivered>> recent = new ConcurrentHashMap<>();

  /** A stream's position in the Inbox. Each {@code Delivered} event carries the same fields. */
  record Position(long count, long sequence, Hash32 acc) {
    static Position of(InboxState state) {
      return new Position(state.count(), state.sequence(), state.acc());
    }

    static Position of(InboxReader.Delivered event) {
      return new Position(event.count(), event.sequence(), event.acc());
    }
  }

  /** A {@code Delivered} event. */
  private record Delivered(Position position, BlockRef block) {}

  /**
   * The last finalized state that passed verification.
   *
   * @param delivery the event that produced the state, if it was found
   */
  private record Verified(InboxState state, Optional<Delivered> delivery) {}

  /**
   * The result of a log search: the newest delivery, if any, in the blocks from {@code
   * searchedFrom} on.
   */
  private record Search(Optional<Delivered> newest, long searchedFrom) {}

  public InboxStateVerifier(BridgeAddress inbox, long deploymentBlock) {
    this.inbox = inbox;
    this.deploymentBlock = deploymentBlock;
  }

  /**
   * Verifies a finalized Inbox state against an endpoint's delivery logs. Returns {@code claimed}
   * if it passes, or else the endpoint's own state at the same block if that passes. A state with
   * the same {@link Position} and epoch as the last verified one passes without a request.
   *
   * @param readState reads an endpoint's own state at that block. It is called if the logs
   *     contradict {@code claimed}, or if no new delivery log exists to compare with
   */
  InboxState confirm(
      RpcPool pool, RsmId source, InboxState claimed, RpcPool.Reading<InboxState> readState)
      throws ChainUnavailableException {
    @Nullable Verified before = lastVerified(source);
    RpcPool.Reading<Verified> reading =
        endpoint -> {
          try {
            return verify(endpoint, source, claimed, readState);
          } catch (EndpointFaultException.Suspect contradiction) {
            InboxState again = readState.from(endpoint);
            if (again.equals(claimed)) {
              throw contradiction;
            }
            return verify(endpoint, source, again, readState);
          }
        };
    Position position = Position.of(claimed);
    Verified now;
    if (before != null
        && before.state().epoch().equals(claimed.epoch())
        && Position.of(before.state()).equals(position)) {
      now = new Verified(claimed, before.delivery());
    } else {
      now = pool.read("the Inbox's last delivery at block " + claimed.at(), reading);
    }
    verified.put(source, now);
    now.delivery()
        .ifPresent(delivery ->
            recent.merge(source, List.of(delivery), (older, _) -> with(older, delivery)));
    return now.state();
  }

  /**
   * Records that the state at the given block shows a new rewind: the Inbox was set back to undo
   * forged entries ([EPOCH-9]). States that were verified before that block are then not used for
   * comparison.
   */
  void onRewound(RsmId source, BlockRef at) {
    rewoundAt.put(source, at.number());
  }

  private @Nullable Verified lastVerified(RsmId source) {
    @Nullable Verified last = verified.get(source);
    return last == null || last.state().at().number() < rewoundAt.getOrDefault(source, 0L)
        ? null
        : last;
  }

  /**
   * Returns the list of verified deliveries with a new delivery appended. Older deliveries that
   * contradict the new one are dropped, because they came from a wrong response.
   */
  private static List<Delivered> with(List<Delivered> older, Delivered next) {
    return Stream.concat(
            older.stream()
                .skip(Math.max(0, older.size() - DELIVERIES_MAX))
                .filter(it ->
                    it.block().number() < next.block().number()
                        && it.position().count() <= next.position().count()),
            Stream.of(next))
        .toList();
  }

  /**
   * Verifies an Inbox state against the log of the delivery that produced it. The state is also
   * read a second time in three cases. The first is a delivery that is not newer than the last
   * verified state, because a rewind of the Inbox after a forgery may have undone it. The others
   * are that no log is found, and that the epoch has changed, which no log shows.
   */
  private Verified verify(
      RpcEndpoint endpoint, RsmId source, InboxState state, RpcPool.Reading<InboxState> readState)
      throws EndpointFaultException {
    Optional<Delivered> delivery = check(endpoint, source, state, SEARCHED_BLOCKS_MAX);
    @Nullable Verified before = lastVerified(source);
    boolean isNewDelivery =
        before != null
            && before.state().epoch().equals(state.epoch())
            && delivery.isPresent()
            && delivery.get().block().number() > before.state().at().number();
    if (!isNewDelivery && !RpcPool.readAgain(endpoint, readState).equals(state)) {
      throw disagreement(state, "a second request returned a different state");
    }
    return new Verified(state, delivery);
  }

  /**
   * Checks the Inbox state at an endpoint's newest block. The state must match the endpoint's
   * delivery logs, and must not have fewer entries than the last verified finalized state, unless a
   * rewind can explain the difference.
   */
  void checkNewest(RpcEndpoint endpoint, RsmId source, InboxState state)
      throws EndpointFaultException {
    @Nullable Verified known = lastVerified(source);
    boolean isKnown = known != null && Position.of(known.state()).equals(Position.of(state));
    if (known != null
        && known.state().at().number() <= state.at().number()
        && state.count() < known.state().count()
        && !wasReplaced(endpoint, source, state)) {
      throw new EndpointFaultException.Suspect(
          "its Inbox state lacks entries that were final: it has " + state.count());
    }
    int blocks = isKnown ? FIRST_WINDOW_BLOCKS * WINDOW_GROWTH : SEARCHED_BLOCKS_MAX;
    Optional<Delivered> _ = check(endpoint, source, state, blocks);
  }

  /**
   * Detects missing logs: fails if a recently verified delivery is in blocks {@code from..to}, but
   * none of the given events is from that delivery's block. A delivery whose block is not canonical
   * is forgotten, because its log came from an abandoned fork.
   */
  void requireDeliveries(
      RpcEndpoint endpoint, RsmId source, List<InboxEvent> events, long from, long to)
      throws EndpointFaultException {
    for (Delivered delivery : recent.getOrDefault(source, List.of())) {
      long block = delivery.block().number();
      if (from <= block
          && block <= to
          && events.stream().noneMatch(event -> event.block().ref().number() == block)) {
        BlockRef canonical = BlockReader.head(endpoint.send(RpcCall.block(block)), block).ref();
        if (canonical.equals(delivery.block())) {
          throw new EndpointFaultException.Suspect(
              "logs are missing: block " + block + " has a delivery");
        }
        recent.computeIfPresent(
            source, (_, all) -> all.stream().filter(it -> !it.equals(delivery)).toList());
      }
    }
  }

  private Optional<Delivered> check(
      RpcEndpoint endpoint, RsmId source, InboxState state, int blocksMax)
      throws EndpointFaultException {
    for (int attempt = 1; ; attempt++) {
      try {
        return compare(
            endpoint, source, state, search(endpoint, source, state.at().number(), blocksMax));
      } catch (EndpointFaultException.Suspect contradiction) {
        if (attempt == LogReader.EMPTY_ATTEMPTS) {
          throw contradiction;
        }
      }
    }
  }

  private Optional<Delivered> compare(
      RpcEndpoint endpoint, RsmId source, InboxState state, Search search)
      throws EndpointFaultException {
    Position claimed = Position.of(state);
    if (search.newest().isPresent()) {
      Position logged = search.newest().get().position();
      if (logged.equals(claimed)) {
        return search.newest();
      }
      if (claimed.count() <= logged.count() && wasReplaced(endpoint, source, state)) {
        return Optional.empty(); // A rewind changes the state without a delivery ([EPOCH-9]).
      }
      throw disagreement(
          state,
          logged.count() == claimed.count()
              ? "its logs show different entries"
              : "its logs end at entry " + logged.count());
    }
    @Nullable Verified before = lastVerified(source);
    boolean isExpected =
        before == null
            ? search.searchedFrom() <= deploymentBlock && claimed.sequence() + claimed.count() > 0
            : search.searchedFrom() <= before.state().at().number() + 1
                && !claimed.equals(Position.of(before.state()));
    if (isExpected && !wasReplaced(endpoint, source, state)) {
      throw disagreement(state, "its logs have no such delivery");
    }
    return Optional.empty();
  }

  private static EndpointFaultException disagreement(InboxState state, String logs) {
    return new EndpointFaultException.Suspect(
        "the Inbox's state at block "
            + state.at()
            + " has "
            + state.count()
            + " entries, but "
            + logs);
  }

  /**
   * Searches backwards from block {@code last} for the newest {@code Delivered} log, in growing
   * block ranges. If the endpoint refuses any range but the first, the search ends without an
   * error, because older logs may have been pruned.
   */
  private Search search(RpcEndpoint endpoint, RsmId source, long last, int blocksMax)
      throws EndpointFaultException {
    long oldest = Math.max(deploymentBlock, last - blocksMax + 1);
    long to = last;
    long window = FIRST_WINDOW_BLOCKS;
    for (int pages = 0; pages < PAGES_MAX && to >= oldest; pages++) {
      LogReader.Page page;
      try {
        page =
            endpoint
                .logs()
                .newest(Math.max(oldest, to - window + 1), to, deliveries(source).at(endpoint));
      } catch (EndpointFaultException fault) {
        if (pages == 0 || !OutboxHistory.isRefusal(fault)) {
          throw fault;
        }
        break;
      }
      if (!page.logs().isEmpty()) {
        LogRecord log = page.logs().getLast();
        Position position = Position.of(InboxReader.DELIVERED.read(log));
        return new Search(Optional.of(new Delivered(position, log.block())), page.from());
      }
      to = page.from() - 1;
      window = Math.min(blocksMax, window * WINDOW_GROWTH);
    }
    return new Search(Optional.empty(), to + 1);
  }

  private LogFilter deliveries(RsmId source) {
    return LogFilter.of(inbox, List.of(BridgeAbi.DELIVERED)).and(BridgeAbi.topic(source));
  }

  /**
   * Returns whether the administrator has ever replaced the source's validator set. Always false
   * for contracts version 1.
   */
  private boolean wasReplaced(RpcEndpoint endpoint, RsmId source, InboxState state)
      throws EndpointFaultException {
    View<InboxReader.Recovery> view = new InboxReader(inbox).recoveryOf(BridgeAbi.id(source));
    RpcResponse response = endpoint.send(view.at(state.at()));
    return !(response instanceof RpcResponse.Failure failure && failure.isRevert())
        && view.in(response).replacements() > 0;
  }
}
