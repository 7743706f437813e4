package dev.mallard.chain.evm.internal.rpc;

import dev.mallard.chain.Fence;
import dev.mallard.chain.evm.ChainProfile;
import dev.mallard.chain.evm.ProfileKey;
import dev.mallard.chain.evm.RpcEnvironment;
import dev.mallard.chain.evm.RpcLimits;
import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A JSON-RPC client for one URL. It sends several calls as one batch, and splits batches that the
 * endpoint refuses. It remembers the endpoint's limits, but caches no responses. Thread-safe.
 */
public final class RpcEndpoint {

  /**
   * The maximum number of calls in one HTTP request. Hosted RPC providers commonly refuse more than
   * 100.
   */
  public static final int BATCH_CALLS_MAX = 64;

  private final String name;
  private final Optional<RsmId> chain;
  private final RpcExchange exchange;
  private final boolean isFinalityInstant;
  private final AdaptiveLimit batchCalls;
  private final LogReader logs;

  /**
   * Creates an endpoint for a command. It makes one attempt per request, because commands do their
   * own retries.
   *
   * @param throttledMax how long one request waits for a rate limit to pass
   */
  public RpcEndpoint(
      HttpEndpoint http, JsonRpcWire wire, Duration throttledMax, ChainProfile profile) {
    this(
        http.name(),
        Optional.empty(),
        new RpcExchange(
            http.name(),
            HttpEnvironment.transport(http),
            wire,
            RpcEnvironment.Timer.SYSTEM,
            throttledMax,
            1),
        profile,
        RpcLimits.DEFAULT);
  }

  public RpcEndpoint(
      String name,
      Optional<RsmId> chain,
      RpcExchange exchange,
      ChainProfile profile,
      RpcLimits limits) {
    this.chain = chain;
    this.name = name;
    this.exchange = exchange;
    this.isFinalityInstant = profile.isFinalityInstant();
    this.batchCalls =
        new AdaptiveLimit(setting(profile, ProfileKey.BATCH_CALLS_MAX, BATCH_CALLS_MAX));
    int logRange = setting(profile, ProfileKey.LOG_RANGE_BLOCKS_MAX, limits.logRangeBlocksMax());
    this.logs = new LogReader(logRange, exchange.retriesFailures());
  }

  private static int setting(ChainProfile profile, ProfileKey key, int defaultValue) {
    String value = profile.settings().get(key);
    return value == null ? defaultValue : (int) Long.parseLong(value);
  }

  /** Returns an endpoint for a running bridge node, which retries failed requests. */
  public static RpcEndpoint ofNode(
      URI url, RsmId chain, RpcEnvironment environment, RpcLimits limits, ChainProfile profile) {
    String name = HttpEndpoint.name(url);
    RpcEnvironment.Transport transport =
        environment.connect(url, limits.requestTimeout(), limits.responseBytesMax());
    RpcExchange exchange =
        new RpcExchange(
            name,
            new FencedTransport(transport),
            new JsonRpcWire(),
            environment.timer(),
            limits.requestTimeout(),
            RpcExchange.NODE_ATTEMPTS);
    return new RpcEndpoint(name, Optional.of(chain), exchange, profile, limits);
  }

  /**
   * Returns a client for requests that the node can do without, such as prefetching, over another
   * transport to the same URL. It shares this endpoint's rate limit, and fails instead of waiting
   * or retrying.
   */
  public RpcEndpoint forOptionalRequests(
      RpcEnvironment.Transport transport, ChainProfile profile, RpcLimits limits) {
    return new RpcEndpoint(
        name, chain, new RpcExchange(exchange, new FencedTransport(transport)), profile, limits);
  }

  private record FencedTransport(RpcEnvironment.Transport transport)
      implements RpcEnvironment.Transport {
    @Override
    public byte[] post(byte[] request) throws IOException {
      return Fence.request(() -> transport.post(request));
    }

    @Override
    public String redact(String text) {
      return transport.redact(text);
    }
  }

  /** Returns the endpoint's URL without credentials. */
  public String name() {
    return name;
  }

  /** Returns a fault of this endpoint as an exception whose message names the endpoint. */
  public IOException named(EndpointFaultException fault) {
    return new IOException(name + ": " + fault.getMessage(), fault);
  }

  /** Returns the reader that splits log queries to fit this endpoint's limits. */
  public LogReader logs() {
    return logs;
  }

  /**
   * Measures how many calls the endpoint accepts in one batch, up to the configured limit. The
   * result is lower only if the endpoint refuses a larger batch twice.
   */
  public int detectBatchCallsMax() throws EndpointFaultException {
    int configured = batchCalls.value();
    List<RpcResponse> _ = send(Collections.nCopies(BATCH_CALLS_MAX, RpcCall.chainId()));
    int served = batchCalls.value();
    while (served < configured) {
      int larger = Math.min(configured, 2 * served);
      if (trySendBatch(Collections.nCopies(larger, RpcCall.chainId())).isEmpty()) {
        break;
      }
      served = larger;
    }
    return served;
  }

  /** Sends one call. */
  public RpcResponse send(RpcCall call) throws EndpointFaultException {
    return send(List.of(call)).getFirst();
  }

  /** Sends several calls at once, and returns their responses in order. */
  public List<RpcResponse> send(List<RpcCall> calls) throws EndpointFaultException {
    if (!isFinalityInstant) {
      return sendInBatches(calls);
    }
    // With instant finality, "finalized" is sent as "latest", and equal calls are sent only once.
    // Two calls for "latest" could return different blocks, and the finalized block could then
    // appear to be newer than the latest one.
    List<RpcCall> atLatest = calls.stream().map(RpcCall::finalizedAsLatest).toList();
    List<RpcCall> distinct = atLatest.stream().distinct().toList();
    List<RpcResponse> responses = sendInBatches(distinct);
    return atLatest.stream().map(call -> responses.get(distinct.indexOf(call))).toList();
  }

  /**
   * Sends the calls with a chain id query appended to the batch, because behind a load balancer a
   * separate request could reach another backend. The chain id is verified only if this endpoint
   * was created with one.
   */
  public List<RpcResponse> sendCheckingChainId(List<RpcCall> calls) throws EndpointFaultException {
    List<RpcResponse> responses =
        send(Stream.concat(calls.stream(), Stream.of(RpcCall.chainId())).toList());
    if (chain.isPresent()) {
      requireChainId(responses.getLast(), chain.get());
    }
    return responses.subList(0, calls.size());
  }

  /**
   * Sends log queries that end at the given block, and fails if the backend that serves them has
   * not reached that block. Some chain nodes return no logs for such blocks, instead of an error.
   * The check adds a call to the batch. If the endpoint refuses that batch, the queries are sent
   * unchecked. Such a refusal does not lower the batch size limit, because the queries' block range
   * may be the cause.
   */
  public List<RpcResponse> sendCheckingHeight(long block, List<RpcCall> calls)
      throws EndpointFaultException {
    List<RpcResponse> responses = trySendAfterHeight(calls);
    if (responses.isEmpty()) {
      return send(calls);
    }
    long newest = BlockReader.number(responses.getFirst());
    if (newest < block) {
      throw new EndpointFaultException.BlockUnknown(
          "it lacks the logs of block " + block + ": its newest block is " + newest);
    }
    return responses.subList(1, responses.size());
  }

  /**
   * Sends {@code eth_blockNumber} and the calls in one batch, so that one backend serves them all.
   * Returns no responses if the endpoint does not take that batch.
   */
  List<RpcResponse> trySendAfterHeight(List<RpcCall> calls) throws EndpointFaultException {
    List<RpcCall> batch = Stream.concat(Stream.of(RpcCall.blockNumber()), calls.stream()).toList();
    return batch.size() > batchCalls.value() ? List.of() : trySendBatch(batch).orElse(List.of());
  }

  static void requireChainId(RpcResponse response, RsmId expected) throws EndpointFaultException {
    BigInteger served = response.object("the chain id").asQuantity();
    if (!served.equals(BigInteger.valueOf(expected.value()))) {
      throw new EndpointFaultException.WrongChain(
          "serves chain " + served + ", not " + expected + ": correct this RPC URL");
    }
  }

  private List<RpcResponse> sendInBatches(List<RpcCall> calls) throws EndpointFaultException {
    List<RpcResponse> responses = new ArrayList<>(calls.size());
    while (responses.size() < calls.size()) {
      int to = Math.min(calls.size(), responses.size() + batchCalls.value());
      responses.addAll(sendPrefix(calls.subList(responses.size(), to)));
    }
    return IntStream.range(0, calls.size())
        .mapToObj(i -> responses.get(i).withMissingStateAsError(calls.get(i)))
        .toList();
  }

  /**
   * Returns the responses to all calls, or only to the first few if the endpoint refuses them as
   * one batch.
   */
  private List<RpcResponse> sendPrefix(List<RpcCall> calls) throws EndpointFaultException {
    Optional<List<RpcResponse>> all = trySendBatch(calls);
    if (all.isPresent()) {
      return all.get();
    }
    List<RpcResponse> first = sendPrefix(calls.subList(0, (calls.size() + 1) / 2));
    // The whole batch failed and half of it succeeded, but the cause may have been a brief outage
    // and not the size. So try the whole batch once more before lowering the size limit.
    if (exchange.retriesFailures() && 2 * first.size() >= calls.size()) {
      all = trySendBatch(calls);
    }
    if (all.isEmpty()) {
      batchCalls.onRefused(calls.size());
    }
    return all.orElse(first);
  }

  /**
   * Sends the calls as one batch. Returns empty if the batch has several calls and the endpoint
   * refuses or truncates it.
   */
  private Optional<List<RpcResponse>> trySendBatch(List<RpcCall> calls)
      throws EndpointFaultException {
    try {
      List<RpcResponse> responses = exchange.send(calls);
      if (!isTruncated(calls, responses)) {
        batchCalls.onServed(calls.size());
        return Optional.of(responses);
      }
    } catch (EndpointFaultException.LimitExceeded | EndpointFaultException.Refused refusal) {
      if (calls.size() == 1) {
        throw refusal;
      }
    }
    return Optional.empty();
  }

  /**
   * Returns whether the endpoint truncated a batch. Some endpoints return an error for each call
   * beyond their batch size limit. So if the last call's error has no recognized cause or mentions
   * a batch, that call is sent again alone. A different response means that the batch was
   * truncated.
   */
  private boolean isTruncated(List<RpcCall> calls, List<RpcResponse> responses)
      throws EndpointFaultException {
    return calls.size() > 1
        && responses.getLast() instanceof RpcResponse.Failure failure
        && (failure.isUnexplained() || failure.message().toLowerCase(Locale.ROOT).contains("batch"))
        && !exchange.send(List.of(calls.getLast())).getFirst().equals(failure);
  }
}
