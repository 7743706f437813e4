package dev.mallard.chain.evm;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.evm.internal.probe.Besu;
import dev.mallard.chain.evm.internal.probe.ChainProbe;
import dev.mallard.chain.evm.internal.probe.EvmTrial;
import dev.mallard.chain.evm.internal.read.ContractsVersionQuery;
import dev.mallard.chain.evm.internal.registry.QbftReader;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.JsonRpcWire;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcEndpoint;
import dev.mallard.chain.evm.internal.rpc.RpcRetry;
import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.chain.http.Throttle;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.web3j.protocol.Web3j;

/**
 * A client for a single node of an EVM chain, without failover. It serves commands that trust the
 * node they query, and diagnostics of one particular node.
 */
public final class EvmNode {
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);

  /**
   * The maximum size of a response. It is large because a command may read years of a contract's
   * events at once.
   */
  private static final int RESPONSE_BYTES_MAX = 1 << 28;

  private final ChainProfile overrides;
  private final Duration throttledMax;
  private final HttpEndpoint http;
  private final RpcEndpoint endpoint;

  /** Creates a client for the URL; sends nothing yet. */
  public EvmNode(URI url) {
    this(url, ChainProfile.NONE);
  }

  /**
   * Creates a client for the URL; sends nothing yet. The settings in {@code overrides} take
   * precedence over detected ones.
   */
  public EvmNode(URI url, ChainProfile overrides) {
    this(
        new HttpEndpoint(url, REQUEST_TIMEOUT, RESPONSE_BYTES_MAX),
        Throttle.COMMAND_WAIT_MAX,
        overrides);
  }

  /**
   * Creates a client with a custom timeout and size limit for each response. The timeout also
   * bounds the wait for a rate limit to pass.
   */
  public EvmNode(URI url, Duration timeout, int responseBytesMax) {
    this(new HttpEndpoint(url, timeout, responseBytesMax), timeout, ChainProfile.NONE);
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
   * @param withRpcLimits whether to also measure the widest log query and the largest JSON-RPC
   *     batch that the node accepts
   */
  public ProbeReport probe(boolean withRpcLimits) throws IOException {
    ChainProfile tagged = overrides.with(ProfileKey.FINALITY, "node");
    return new ChainProbe(new RpcEndpoint(http, new JsonRpcWire(), throttledMax, tagged), overrides)
        .run(Instant.now(), withRpcLimits);
  }

  /**
   * Measures the gas that the chain currently charges for new state, such as a new storage slot.
   */
  public StateGas stateGas() throws IOException {
    return named(() -> EvmTrial.stateGas(endpoint));
  }

  /**
   * Returns the gas that the chain charges for new state, either currently or after the hard forks
   * that this chain node has scheduled, whichever is higher. The scheduled forks are measured only
   * if the node supports block overrides in {@code eth_call}.
   */
  public StateGas stateGasAhead() throws IOException {
    return named(() -> EvmTrial.stateGasAhead(endpoint));
  }

  /** Returns a client that sends transactions through this node. */
  public TransactionClient transactions(RsmId chain) {
    return new TransactionClient(chain, endpoint, overrides);
  }

  /**
   * Returns a reader for commands. The reader repeats a request that returns an error or an empty
   * result.
   */
  public EvmReader reader() {
    return new EvmReader(endpoint);
  }

  /**
   * Returns a reader for many concurrent callers, which combines their calls into JSON-RPC batches.
   * It does not repeat a request that returns no logs or an empty state, so its callers must read
   * again later. To close the reader, shut down its web3j client.
   */
  public EvmReader readerForMany() {
    return new EvmReader(
        endpoint, new RpcEndpoint(http, new JsonRpcWire(), throttledMax, overrides));
  }

  /** Returns a search for a contract's logs that start with the given topics, which are in hex. */
  public LogSearch logs(BridgeAddress contract, List<String> topics) {
    return reader()
        .logs(List.of(contract), topics.stream().map(hex -> List.of(Hash32.fromHex(hex))).toList());
  }

  /**
   * Returns a search for logs of any contract, filtered by event and by second indexed argument.
   *
   * @param kinds the event topics to match, in hex
   * @param secondArgument the required second indexed argument, as a 32-byte word in hex
   */
  public LogSearch logsAnywhere(List<String> kinds, String secondArgument) {
    List<Hash32> events = kinds.stream().map(Hash32::fromHex).toList();
    return reader()
        .logs(List.of(), List.of(events, List.of(), List.of(Hash32.fromHex(secondArgument))));
  }

  /**
   * Returns the node's URL without credentials, for error messages. The exceptions of an {@link
   * EvmReader} always include this name, but those of this class's own methods may not.
   */
  public String name() {
    return http.name();
  }

  /** Returns the id of the chain that the node serves. */
  public long chainId() throws IOException {
    return RpcRetry.send(endpoint, RpcCall.chainId()).object("the chain id").asNumber();
  }

  /** Returns the number of the node's newest block. */
  public long blockNumber() throws IOException {
    return reader().blockNumber();
  }

  /**
   * Returns the header of the block with the given tag, or empty if the node has no such block.
   *
   * @param tag {@code latest} or {@code finalized}
   */
  public Optional<BlockHead> block(String tag) throws IOException {
    return reader().header(tag);
  }

  /** Returns the newest block's header, or empty if the chain does not run QBFT. */
  public Optional<QbftHeader> qbftHeader() throws IOException {
    return qbft().newestHeader();
  }

  /**
   * Returns recent headers that prove a QBFT chain's validator list to Mallard's contract {@code
   * QbftHeaderStake}, oldest first. The result is empty until enough different validators have
   * proposed consecutive blocks with that list.
   *
   * @param recordedCount the size of the list that the contract holds now; 0 before its deployment
   */
  public List<QbftHeader> qbftProof(int recordedCount) throws IOException {
    return qbft().proof(recordedCount);
  }

  /**
   * Returns the QBFT validator contract that the node's configuration names. It is empty if there
   * is none, or the node does not serve {@code admin_nodeInfo}.
   */
  public Optional<BridgeAddress> qbftValidatorContract() throws IOException {
    return qbft().validatorContract();
  }

  /**
   * Returns the newest block's validators according to Besu's QBFT consensus. It is empty if the
   * node or its proxy refuses the method; any other failure throws.
   */
  public Optional<Set<BridgeAddress>> qbftValidators() throws IOException {
    return Besu.qbftValidators(endpoint);
  }

  /** Returns whether the node names itself Besu, or has no name and responds as Besu does. */
  public boolean isBesu() throws IOException {
    return Besu.isAt(endpoint);
  }

  private QbftReader qbft() {
    return new QbftReader(call -> RpcRetry.send(endpoint, call));
  }

  /** Returns whether a contract is deployed at the address. */
  public boolean hasCode(BridgeAddress contract) throws IOException {
    RpcCall call = RpcCall.code(contract, "latest");
    return named(() -> RpcRetry.send(endpoint, call).object("the code").asData().length > 0);
  }

  /** Returns the version of the deployment that an Outbox belongs to. */
  public ContractsVersion contractsVersion(BridgeAddress outbox) throws IOException {
    return named(() -> ContractsVersionQuery.read(call -> RpcRetry.send(endpoint, call), outbox));
  }

  private <T> T named(RpcRetry.Requests<T> requests) throws IOException {
    try {
      return requests.run();
    } catch (EndpointFaultException fault) {
      throw endpoint.named(fault);
    }
  }

  /**
   * Calls a control method of a test chain, such as {@code anvil_mine}, and discards the result.
   *
   * @throws IOException if the call fails
   */
  public void order(String method, Object... params) throws IOException {
    String _ = ask(method, params);
  }

  /**
   * Calls any JSON-RPC method, typically one of a test chain. Returns the result as a string, or an
   * empty string if it has no text form. If the connection drops, the call is repeated, and may
   * take effect twice.
   */
  public String ask(String method, Object... params) throws IOException {
    return endpoint.send(new RpcCall(method, List.of(params))).value().asString("");
  }

  /** Returns a web3j client for the generated contract wrappers. The caller must shut it down. */
  public Web3j web3j() {
    return reader().web3j();
  }

  /**
   * Returns a web3j client for many concurrent callers, which combines their calls into JSON-RPC
   * batches. The caller must shut it down.
   */
  public Web3j web3jForMany() {
    return readerForMany().web3j();
  }
}
