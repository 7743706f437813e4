package dev.mallard.chain.evm.internal.read;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.evm.ChainProfile;
import dev.mallard.chain.evm.EvmOptions;
import dev.mallard.chain.evm.RpcEnvironment;
import dev.mallard.chain.evm.internal.abi.BridgeAbi;
import dev.mallard.chain.evm.internal.contracts.InboxReader;
import dev.mallard.chain.evm.internal.contracts.SentLog;
import dev.mallard.chain.evm.internal.rpc.BlockReader;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.LogFilter;
import dev.mallard.chain.evm.internal.rpc.LogRecord;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcEndpoint;
import dev.mallard.chain.evm.internal.rpc.RpcResponse;
import dev.mallard.chain.model.InboxStream;
import dev.mallard.chain.model.StreamPosition;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.internal.Backoff;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches the newest block's logs into {@link RecentBlocks}, with one request for each remote chain
 * whose streams have advanced in that block. Blocks that the polls skipped take two more requests,
 * for their headers and their state. The logs are never requested together with the contracts'
 * state: each is checked against the other, so one wrong response must not supply both.
 *
 * <p>A failure only pauses prefetching. The readers then make their own requests, which have
 * retries and failover, and report the endpoint's faults. A rate limit applies to both.
 * Thread-safe.
 */
public final class LogPrefetcher {
  private static final int RESPONSE_BYTES_MAX = 4 << 20;

  /**
   * If the new blocks have sent more entries than this, their logs are not prefetched. {@link
   * OutboxScan} then reads them in parts.
   */
  private static final int ENTRIES_MAX = 2_048;

  /** The approximate memory that a decoded log takes, apart from its data. */
  private static final int LOG_OVERHEAD_BYTES = 600;

  /**
   * Logs are not prefetched if the finalized head is more than this many blocks behind the latest
   * block, because they might leave the cache before their block is final.
   */
  private static final int FINALITY_BLOCKS_MAX = 16;

  private static final int SKIPPED_BLOCKS_MAX = 6;
  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final int PAUSE_SECONDS_MIN = 4;
  private static final int PAUSE_SECONDS_MAX = 60;
  private static final Logger LOG = LoggerFactory.getLogger(LogPrefetcher.class);

  private final EvmOptions options;
  private final List<RpcEndpoint> endpoints = new ArrayList<>();
  private final HeadStateCache states;
  private final RecentBlocks recent;
  private final InboxStreams inbox;
  private final InstantSource clock;

  /**
   * The last block whose logs were requested, for each remote chain. It keeps the same block from
   * being fetched at every poll while the chain is idle.
   */
  private final Map<RsmId, BlockRef> tried = new ConcurrentHashMap<>();

  private volatile Instant pausedUntil = Instant.MIN;
  private final AtomicInteger pauseSeconds = new AtomicInteger(PAUSE_SECONDS_MIN);

  /** The state of both streams with a remote chain, after one block. */
  private record Streams(InboxStateVerifier.Position inbox, StreamPosition outbox) {
    long entries() {
      return inbox.count() + outbox.count();
    }
  }

  /** A block, with the state before and after it. */
  private record Step(BlockHead block, Streams before, Streams after) {
    boolean hasDeliveries() {
      return after.inbox().count() > before.inbox().count();
    }

    boolean hasEntries() {
      return !after.outbox().equals(before.outbox());
    }
  }

  public LogPrefetcher(
      EvmOptions options,
      ChainProfile profile,
      RpcEnvironment environment,
      List<RpcEndpoint> poolEndpoints,
      HeadStateCache states,
      RecentBlocks recent,
      InboxStreams inbox) {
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

  /**
   * Passes the verified heads of a poll to the cache, and prefetches the new blocks' logs for all
   * remote chains.
   */
  public void onHeads(ChainHeads heads) {
    recent.onHeads(heads);
    states.watched().forEach(this::prefetch);
  }

  /**
   * Fetches the logs about one remote chain of the blocks since the last poll. It does nothing
   * unless the contracts' state before and after those blocks is cached, to check the logs against.
   */
  public void prefetch(RsmId other) {
    Optional<RecentBlocks.Ticket> ticket = recent.ticket(other);
    if (ticket.isEmpty()
        || !isFinalSoon(ticket.get().heads())
        || clock.instant().isBefore(pausedUntil)) {
      return;
    }
    BlockHead block = ticket.get().heads().latest();
    BlockRef parent = RecentBlocks.parent(block);
    BlockRef base =
        ticket
            .get()
            .previous()
            .filter(it ->
                it.number() < parent.number()
                    && parent.number() - it.number() <= SKIPPED_BLOCKS_MAX)
            .orElse(parent);
    List<RpcResponse> atBase = states.evenIfExpired(other, base);
    List<RpcResponse> atBlock = states.responses(other, block.ref()).orElse(List.of());
    if (atBase.isEmpty()
        || atBlock.isEmpty()
        || block.ref().equals(tried.put(other, block.ref()))) {
      return;
    }
    try {
      Streams before = streams(atBase);
      Streams after = streams(atBlock);
      if (after.outbox().count() - before.outbox().count() > ENTRIES_MAX) {
        return;
      }
      if (base.equals(parent)) {
        fetch(ticket.get(), other, List.of(new Step(block, before, after)));
      } else if (after.entries() - before.entries() >= block.ref().number() - base.number()) {
        // Several blocks are prefetched only if they average at least one entry each. With fewer
        // entries, the normal readers' queries over a block range take fewer calls.
        fetch(ticket.get(), other, stepsSince(base, ticket.get(), other, before, after));
      }
    } catch (EndpointFaultException | RuntimeException e) {
      // A malformed event may cause an unchecked exception, which must not stop the poll.
      LOG.debug("could not prefetch the logs of block {}: {}", block.ref(), e.getMessage());
      int seconds = pauseSeconds.getAndUpdate(last -> Backoff.next(last, PAUSE_SECONDS_MAX));
      pausedUntil = clock.instant().plusSeconds(seconds);
      recent.clear();
      if (!base.equals(parent)) {
        states.evictAfter(base);
      }
    }
  }

  /**
   * Returns whether the latest block is not final yet, but should be before its logs leave the
   * cache. A block that is final at once is read only once, so caching it would save nothing.
   */
  private static boolean isFinalSoon(ChainHeads heads) {
    return !heads.latest().equals(heads.finalized())
        && heads.latest().ref().number() - heads.finalized().ref().number() <= FINALITY_BLOCKS_MAX
        && heads.latest().timestampSeconds() - heads.finalized().timestampSeconds()
            < RecentBlocks.LIFETIME.toSeconds();
  }

  private Streams streams(List<RpcResponse> responses) throws EndpointFaultException {
    InboxStream incoming = InboxReader.STREAM.from(responses.getFirst().abi("the Inbox's state"));
    return new Streams(
        new InboxStateVerifier.Position(
            incoming.accepted().count(), incoming.sequence(), incoming.accepted().acc()),
        OutboxLogs.parseState(responses.getLast(), options.outbox()));
  }

  /** Reads the headers and the state of the blocks between {@code base} and the latest block. */
  private List<Step> stepsSince(
      BlockRef base, RecentBlocks.Ticket ticket, RsmId other, Streams atBase, Streams atLatest)
      throws EndpointFaultException {
    RpcEndpoint endpoint = endpoints.get(ticket.endpoint());
    BlockHead latest = ticket.heads().latest();
    List<BlockHead> skipped =
        BlockReader.linked(endpoint, base.number() + 1, latest.ref().number() - 1);
    BlockReader.checkLink(base, skipped.getFirst());
    BlockReader.checkLink(skipped.getLast().ref(), latest);
    List<HeadStateCache.Query> queries =
        skipped.stream().map(block -> states.watch(other, block.ref())).toList();
    List<List<RpcResponse>> responses =
        sendTogether(endpoint, queries.stream().map(HeadStateCache.Query::calls).toList());
    List<Step> steps = new ArrayList<>();
    Streams before = atBase;
    for (int i = 0; i < skipped.size(); i++) {
      Streams after = streams(responses.get(i));
      states.put(queries.get(i), skipped.get(i).ref(), responses.get(i));
      steps.add(new Step(skipped.get(i), before, after));
      before = after;
    }
    steps.add(new Step(latest, before, atLatest));
    return steps;
  }

  private void fetch(RecentBlocks.Ticket ticket, RsmId other, List<Step> steps)
      throws EndpointFaultException {
    Hash32 topic = BridgeAbi.topic(other);
    List<List<RpcResponse>> responses =
        sendTogether(
            endpoints.get(ticket.endpoint()),
            steps.stream().map(step -> logCalls(step, topic)).toList());
    List<BlockLogs> logs = new ArrayList<>();
    for (int i = 0; i < steps.size(); i++) {
      logs.add(decode(steps.get(i), topic, responses.get(i)));
    }
    for (int i = 0; i < steps.size(); i++) {
      recent.put(ticket, other, steps.get(i).block(), logs.get(i));
      if (!responses.get(i).isEmpty()) {
        pauseSeconds.set(PAUSE_SECONDS_MIN);
      }
    }
  }

  /** Sends groups of calls as one batch, and returns each group's responses. */
  private static List<List<RpcResponse>> sendTogether(
      RpcEndpoint endpoint, List<List<RpcCall>> groups) throws EndpointFaultException {
    List<RpcCall> calls = groups.stream().flatMap(List::stream).toList();
    List<RpcResponse> responses = calls.isEmpty() ? List.of() : endpoint.send(calls);
    List<List<RpcResponse>> grouped = new ArrayList<>();
    int next = 0;
    for (List<RpcCall> group : groups) {
      grouped.add(responses.subList(next, next + group.size()));
      next += group.size();
    }
    return grouped;
  }

  /**
   * Returns a block's log queries for the Inbox and then for the Outbox. A contract's queries are
   * included only if its stream has advanced in that block.
   */
  private List<RpcCall> logCalls(Step step, Hash32 other) {
    BlockRef block = step.block().ref();
    List<RpcCall> calls =
        new ArrayList<>(step.hasDeliveries() ? inbox.logCalls(other, block) : List.of());
    if (step.hasEntries()) {
      calls.add(sent(other).in(block));
    }
    return calls;
  }

  private LogFilter sent(Hash32 other) {
    return LogFilter.of(options.outbox(), List.of(BridgeAbi.SENT)).and(other);
  }

  private BlockLogs decode(Step step, Hash32 other, List<RpcResponse> responses)
      throws EndpointFaultException {
    int inboxCalls = responses.size() - (step.hasEntries() ? 1 : 0);
    List<LogRecord> events =
        step.hasDeliveries() ? inbox.logs(responses.subList(0, inboxCalls), other) : List.of();
    List<LogRecord> sent = step.hasEntries() ? sent(other).read(responses.getLast()) : List.of();
    long bytes = checkedSize(events, step.block().ref()) + checkedSize(sent, step.block().ref());
    return new BlockLogs(
        step.after().outbox(),
        entries(sent, step.before().outbox(), step.after().outbox()),
        step.hasDeliveries()
            ? Optional.of(deliveries(events, step.block(), step.before(), step.after()))
            : Optional.empty(),
        bytes);
  }

  /** Returns the logs' size in memory, and fails unless they are logs of the block. */
  private static long checkedSize(List<LogRecord> logs, BlockRef block)
      throws EndpointFaultException {
    long bytes = 0;
    for (LogRecord log : logs) {
      require(log.block().equals(block), "the requested block");
      bytes += LOG_OVERHEAD_BYTES + 2L * log.data().size(); // Decoding copies the payload.
    }
    return bytes;
  }

  /** Decodes entries, which must lead from one state of the Outbox to the other without a gap. */
  private static List<SentLog> entries(
      List<LogRecord> logs, StreamPosition before, StreamPosition after)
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

  /**
   * Decodes the Inbox's events of a block. Fails unless the deliveries among them lead from the
   * Inbox's state before the block to its state after the block, without a gap.
   */
  private List<InboxEvent> deliveries(
      List<LogRecord> logs, BlockHead block, Streams before, Streams after)
      throws EndpointFaultException {
    InboxStateVerifier.Position position = before.inbox();
    for (LogRecord log : logs) {
      if (log.topics().getFirst().equals(BridgeAbi.DELIVERED)) {
        InboxReader.Delivered delivered = InboxReader.DELIVERED.read(log);
        require(delivered.firstIndex() == position.count() + 1, "the Inbox's count");
        position = InboxStateVerifier.Position.of(delivered);
      }
    }
    require(position.equals(after.inbox()), "the Inbox's state");
    return inbox.decode(logs, Map.of(block.ref(), block));
  }

  private static void require(boolean isConsistent, String expected) throws EndpointFaultException {
    if (!isConsistent) {
      throw new EndpointFaultException.Suspect("its logs do not match " + expected);
    }
  }
}
