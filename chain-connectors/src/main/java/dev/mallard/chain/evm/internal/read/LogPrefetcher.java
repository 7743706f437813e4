package dev.mallard.chain.evm.internal.read;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.evm.ChainProfile;
import dev.mallard.chain.evm.EvmOptions;
import dev.mallard.chain.evm.RpcEnvironment;
import dev.mallard.chain.evm.internal.abi.BridgeAbi;
import dev.mallard.chain.evm.internal.abi.SentLog;
import dev.mallard.chain.evm.internal.rpc.AbiReader;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.LogRecord;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcEndpoint;
import dev.mallard.chain.evm.internal.rpc.RpcResponse;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches the newest block's logs into {@link RecentBlocks}, with one request for each remote chain
 * whose streams have advanced in that block. The logs are never requested together with the
 * contracts' state: each is checked against the other, so one wrong response must not supply both.
 *
 * <p>A failure only pauses prefetching. The readers then make their own requests, which have
 * retries and failover, and report the endpoint's faults. A rate limit applies to both.
 * Thread-safe.
 */
public final class LogPrefetcher {
  private static final int RESPONSE_BYTES_MAX = 4 << 20;

  /** A block with more entries is left to {@link OutboxScan}, which reads it in parts. */
  private static final int ENTRIES_MAX = 2_048;

  /** The approximate memory that a decoded log takes, apart from its data. */
  private static final int LOG_OVERHEAD_BYTES = 600;

  /** If finality lags by more blocks, logs might leave the cache before they are final. */
  private static final int FINALITY_BLOCKS_MAX = 16;

  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final Duration PAUSE = Duration.ofSeconds(60);
  private static final Logger LOG = LoggerFactory.getLogger(LogPrefetcher.class);

  private final EvmOptions options;
  private final List<RpcEndpoint> endpoints = new ArrayList<>();
  private final HeadStateCache states;
  private final RecentBlocks recent;
  private final InboxReader inbox;
  private final InstantSource clock;
  private volatile Instant pausedUntil = Instant.MIN;

  /** The state of both streams with a remote chain, after one block. */
  private record Streams(InboxStateVerifier.Position inbox, OutboxLogs.StreamState outbox) {}

  public LogPrefetcher(
      EvmOptions options,
      ChainProfile profile,
      RpcEnvironment environment,
      List<RpcEndpoint> poolEndpoints,
      HeadStateCache states,
      RecentBlocks recent,
      InboxReader inbox) {
    this.options = options;
    this.states = states;
    this.recent = recent;
    this.inbox = inbox;
    this.clock = environment.steadyClock();
    int bytesMax = Math.min(RESPONSE_BYTES_MAX, options.limits().responseBytesMax());
    for (int i = 0; i < poolEndpoints.size(); i++) {
      RpcEnvironment.Transport transport =
          environment.connect(options.rpcUrls().get(i), TIMEOUT, bytesMax);
      endpoints.add(poolEndpoints.get(i).forOptionalRequests(transport, profile, options.limits()));
    }
  }

  /** Records checked heads, and prefetches for all remote chains. */
  public void onHeads(ChainHeads heads) {
    recent.onHeads(heads);
    states.watched().forEach(this::prefetch);
  }

  /** Fetches the latest block's logs, if the state at that block and its parent is cached. */
  public void prefetch(RsmId other) {
    Optional<RecentBlocks.Ticket> ticket = recent.ticket(other);
    if (ticket.isEmpty()
        || !isFinalSoon(ticket.get().heads())
        || clock.instant().isBefore(pausedUntil)) {
      return;
    }
    BlockHead block = ticket.get().heads().latest();
    List<RpcResponse> atParent = states.evenIfExpired(other, RecentBlocks.parent(block));
    List<RpcResponse> atBlock = states.responses(other, block.ref()).orElse(List.of());
    if (atParent.isEmpty() || atBlock.isEmpty()) {
      return;
    }
    try {
      Streams before = streams(atParent);
      Streams after = streams(atBlock);
      if (after.outbox().count() - before.outbox().count() <= ENTRIES_MAX) {
        RpcEndpoint endpoint = endpoints.get(ticket.get().endpoint());
        recent.put(
            ticket.get(), other, fetch(endpoint, BridgeAbi.topic(other), block, before, after));
      }
    } catch (EndpointFaultException | RuntimeException e) {
      // A malformed event may cause an unchecked exception, which must not stop the poll.
      LOG.debug("could not prefetch the logs of block {}: {}", block.ref(), e.getMessage());
      pausedUntil = clock.instant().plus(PAUSE);
      recent.clear();
    }
  }

  private static boolean isFinalSoon(ChainHeads heads) {
    return heads.latest().ref().number() - heads.finalized().ref().number() <= FINALITY_BLOCKS_MAX
        && heads.latest().timestampSeconds() - heads.finalized().timestampSeconds()
            < RecentBlocks.LIFETIME.toSeconds();
  }

  private Streams streams(List<RpcResponse> responses) throws EndpointFaultException {
    AbiReader words = responses.getFirst().abi("the Inbox's state");
    return new Streams(
        new InboxStateVerifier.Position(words.number(0), words.number(1), words.hash(3)),
        OutboxLogs.parseState(responses.getLast(), options.outbox()));
  }

  private BlockLogs fetch(
      RpcEndpoint endpoint, Hash32 other, BlockHead block, Streams before, Streams after)
      throws EndpointFaultException {
    boolean hasDeliveries = after.inbox().count() > before.inbox().count();
    boolean hasEntries = !after.outbox().equals(before.outbox());
    if (!hasDeliveries && !hasEntries) {
      return new BlockLogs(after.outbox(), List.of(), Optional.empty(), 0);
    }
    List<RpcCall> calls =
        new ArrayList<>(hasDeliveries ? inbox.logCalls(other, block.ref()) : List.of());
    int inboxCalls = calls.size();
    if (hasEntries) {
      calls.add(
          RpcCall.logs(
              options.outbox(), List.of(BridgeAbi.SENT.toHex(), other.toHex()), block.ref()));
    }
    List<RpcResponse> responses = endpoint.send(calls);
    List<LogRecord> events =
        hasDeliveries ? inbox.logs(responses.subList(0, inboxCalls), other) : List.of();
    List<LogRecord> sent =
        hasEntries
            ? LogRecord.read(responses.getLast(), options.outbox(), List.of(BridgeAbi.SENT), other)
            : List.of();
    long bytes = checkedSize(events, block.ref()) + checkedSize(sent, block.ref());
    return new BlockLogs(
        after.outbox(),
        entries(sent, before.outbox(), after.outbox()),
        hasDeliveries ? Optional.of(deliveries(events, block, before, after)) : Optional.empty(),
        bytes);
  }

  /** Returns the logs' size in memory, and fails unless they are distinct logs of the block. */
  private static long checkedSize(List<LogRecord> logs, BlockRef block)
      throws EndpointFaultException {
    long bytes = 0;
    long previous = -1;
    for (LogRecord log : logs) {
      require(log.block().equals(block) && log.logIndex() > previous, "the requested block");
      previous = log.logIndex();
      bytes += LOG_OVERHEAD_BYTES + 2L * log.data().size(); // Decoding copies the payload.
    }
    return bytes;
  }

  /** Decodes entries, which must lead from one state of the Outbox to the other without a gap. */
  private static List<SentLog> entries(
      List<LogRecord> logs, OutboxLogs.StreamState before, OutboxLogs.StreamState after)
      throws EndpointFaultException {
    List<SentLog> entries = new ArrayList<>(logs.size());
    for (LogRecord log : logs) {
      entries.add(SentLog.read(log));
      require(
          entries.getLast().entry().index() == before.count() + entries.size(),
          "the Outbox's count");
    }
    Hash32 acc = entries.isEmpty() ? before.acc() : entries.getLast().acc();
    require(
        before.count() + entries.size() == after.count() && acc.equals(after.acc()),
        "the Outbox's state");
    return entries;
  }

  /** Decodes events, whose deliveries must lead from one state to the other without a gap. */
  private static BlockLogs.Deliveries deliveries(
      List<LogRecord> logs, BlockHead block, Streams before, Streams after)
      throws EndpointFaultException {
    InboxStateVerifier.Position position = before.inbox();
    for (LogRecord log : logs) {
      if (log.topics().getFirst().equals(BridgeAbi.DELIVERED)) {
        require(log.data().number(0) == position.count() + 1, "the Inbox's count");
        position = InboxStateVerifier.Position.of(log);
      }
    }
    require(position.equals(after.inbox()), "the Inbox's state");
    return new BlockLogs.Deliveries(InboxReader.decode(logs, Map.of(block.ref(), block)), position);
  }

  private static void require(boolean isConsistent, String expected) throws EndpointFaultException {
    if (!isConsistent) {
      throw new EndpointFaultException.Suspect("its logs do not match " + expected);
    }
  }
}
