package dev.mallard.chain.evm;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.web3j.protocol.Web3j;

/**
 * One node of an EVM chain, asked by itself: no other one takes its place. For users of the chain,
 * who believe the node that they ask, and for whoever looks how a node does.
 */
public final class EvmNode {
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  /** Years of a contract's events are read at once. */
  private static final int ANSWER_BYTES_MAX = 1 << 28;

  /** How long a command's request waits for a rate limit to pass. */
  private static final Duration THROTTLED_MAX = Duration.ofMinutes(2);

  private final ChainProfile overrides;
  private final Duration throttledMax;
  private final HttpEndpoint http;
  private final RpcEndpoint endpoint;

  /** At an address; asks nothing yet. */
  public EvmNode(URI url) {
    this(url, ChainProfile.NONE);
  }

  /** The same with overrides. */
  public EvmNode(URI url, ChainProfile overrides) {
    this(new HttpEndpoint(url, PATIENCE, ANSWER_BYTES_MAX), THROTTLED_MAX, overrides);
  }

  /** The same with other limits for each answer. */
  public EvmNode(URI url, Duration patience, int answerBytesMax) {
    this(new HttpEndpoint(url, patience, answerBytesMax), patience, ChainProfile.NONE);
  }

  private EvmNode(HttpEndpoint http, Duration throttledMax, ChainProfile overrides) {
    this.http = http;
    this.throttledMax = throttledMax;
    this.overrides = overrides;
    this.endpoint = new RpcEndpoint(http, JsonRpcWire.unfiltered(), throttledMax, overrides);
  }

  /**
   * Detects the chain's profile; sends no transaction.
   *
   * @param withRpcLimits also measures the log range and the batch size
   */
  public ProbeReport probe(boolean withRpcLimits) throws IOException {
    ChainProfile tagged = overrides.with(ProfileKey.FINALITY, "node");
    return new ChainProbe(new RpcEndpoint(http, new JsonRpcWire(), throttledMax, tagged), overrides)
        .run(Instant.now(), withRpcLimits);
  }

  /** Sends transactions here. */
  public TransactionClient transactions(RsmId chain) {
    return new TransactionClient(chain, endpoint, overrides);
  }

  /** Finds a contract's logs with these leading topics, in hex. */
  public LogSearch logs(BridgeAddress contract, List<String> topics) {
    List<Object> wanted = List.copyOf(topics);
    return new LogSearch(endpoint, (from, to) -> RpcCall.logs(contract, wanted, from, to));
  }

  /** Finds any contract's logs of these kinds whose second indexed argument is a word, in hex. */
  public LogSearch logsAnywhere(List<String> kinds, String secondArgument) {
    List<Object> wanted = Arrays.asList(List.copyOf(kinds), null, secondArgument);
    return new LogSearch(endpoint, (from, to) -> RpcCall.logs(wanted, from, to));
  }

  /** Its address without credentials; what its methods throw doesn't repeat it. */
  public String name() {
    return http.name();
  }

  /** Of the chain that it serves. */
  public long chainId() throws IOException {
    return RpcRetry.ask(endpoint, RpcCall.chainId()).object("the chain id").asNumber();
  }

  /** Number of its newest block. */
  public long blockNumber() throws IOException {
    return endpoint
        .ask(new RpcCall("eth_blockNumber", List.of()))
        .object("the newest block")
        .asNumber();
  }

  /**
   * A block, if it has one.
   *
   * @param tag {@code latest} or {@code finalized}
   */
  public Optional<BlockHead> block(String tag) throws IOException {
    try {
      return Optional.of(BlockReader.head(endpoint.ask(RpcCall.block(tag)), tag));
    } catch (EndpointFaultException.BlockUnknown none) {
      return Optional.empty();
    }
  }

  /** Whether there is a contract at an address. */
  public boolean hasCode(BridgeAddress contract) throws IOException {
    RpcAnswer code = RpcRetry.ask(endpoint, RpcCall.code(contract, "latest"));
    return code.object("the code").asData().length > 0;
  }

  /** The version of the deployment that an Outbox belongs to. */
  public ContractsVersion contractsVersion(BridgeAddress outbox) throws IOException {
    return ContractsVersion.read(call -> RpcRetry.ask(endpoint, call), outbox);
  }

  /** Makes a test chain do something; IOException if it refuses. */
  public void order(String method, Object... params) throws IOException {
    String _ = ask(method, params);
  }

  /** What a method answers that chains for tests have; empty if that is no text. */
  public String ask(String method, Object... params) throws IOException {
    return endpoint.ask(new RpcCall(method, List.of(params))).value().asString("");
  }

  /** For generated wrappers of contracts. To be shut down. */
  public Web3j web3j() {
    return Web3j.build(new RetryingWeb3jService(endpoint));
  }

  /** The same for many who ask at once: their questions go together. */
  public Web3j web3jForMany() {
    return Web3j.build(
        new GatheringService(new RpcEndpoint(http, new JsonRpcWire(), throttledMax, overrides)));
  }
}
