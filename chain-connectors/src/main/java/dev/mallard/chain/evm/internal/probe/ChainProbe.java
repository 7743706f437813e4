package dev.mallard.chain.evm.internal.probe;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.evm.ChainProfile;
import dev.mallard.chain.evm.DeliveryBudget;
import dev.mallard.chain.evm.EvmVersion;
import dev.mallard.chain.evm.FeeOptions;
import dev.mallard.chain.evm.ProbeReport;
import dev.mallard.chain.evm.ProfileKey;
import dev.mallard.chain.evm.RpcLimits;
import dev.mallard.chain.evm.StateGas;
import dev.mallard.chain.evm.internal.rpc.BlockReader;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.JsonRpcWire;
import dev.mallard.chain.evm.internal.rpc.LogFilter;
import dev.mallard.chain.evm.internal.rpc.LogReader;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcEndpoint;
import dev.mallard.chain.evm.internal.rpc.RpcObject;
import dev.mallard.chain.evm.internal.rpc.RpcResponse;
import dev.mallard.chain.evm.internal.rpc.RpcRetry;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * Detects a chain's {@link ChainProfile} with read-only requests. Call {@link #run} only once on
 * each instance.
 */
public final class ChainProbe {
  /** The mixHash of every IBFT and QBFT block, in Besu and GoQuorum. */
  private static final Hash32 BFT_DIGEST =
      Hash32.of("ctical byzantine fault tolerance".getBytes(StandardCharsets.US_ASCII));

  private static final List<String> BFT_METHODS =
      List.of(Besu.QBFT_VALIDATORS, Besu.IBFT_VALIDATORS, "istanbul_getValidators");

  /**
   * If the chain has reached this height and the {@code finalized} tag still names the genesis
   * block, the probe concludes that the tag never advances.
   */
  private static final long FIRST_FINALITY_BLOCKS_MAX = 1_024;

  /**
   * Block timestamps above this value cannot be seconds. GoQuorum's Raft consensus uses
   * nanoseconds.
   */
  private static final long TIMESTAMP_SECONDS_MAX = 100_000_000_000L;

  /** The default fee cap of geth, which refuses a transaction that may cost more. */
  private static final BigInteger USUAL_FEE_CAP_WEI = BigInteger.TEN.pow(18);

  private static final LogFilter NO_LOGS = new LogFilter(List.of(BridgeAddress.ZERO), List.of());

  private static final long GOQUORUM_TRANSACTION_BYTES = 64 * 1024;
  private static final int SAMPLED_BLOCKS = 8;
  private static final long IDLE_SECONDS = 60;

  private final RpcEndpoint endpoint;
  private final ChainProfile overrides;
  private final Map<ProfileKey, String> evidence = new EnumMap<>(ProfileKey.class);
  private final List<String> problems = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();
  private ChainProfile profile;
  private boolean isAmsterdam;

  /**
   * Creates a probe.
   *
   * @param endpoint must send the tag {@code finalized} unchanged, without replacing it by {@code
   *     latest}
   */
  public ChainProbe(RpcEndpoint endpoint, ChainProfile overrides) {
    this.endpoint = endpoint;
    this.overrides = overrides;
    this.profile = overrides;
    overrides.settings().keySet().forEach(key -> evidence.put(key, "override"));
  }

  /**
   * Returns the chain's detected settings, and any problems that would stop or delay a bridge on
   * it.
   *
   * @param withRpcLimits whether to also measure the largest JSON-RPC batch and the widest log
   *     query that the endpoint accepts, which a bridge node otherwise learns at run time, and to
   *     look for a rollup's fees
   */
  public ProbeReport run(Instant now, boolean withRpcLimits) throws EndpointFaultException {
    List<RpcResponse> prices = new ArrayList<>();
    for (RpcCall call : GasPrice.calls()) {
      prices.add(send(call));
    }
    RpcResponse latest = prices.getFirst();
    BlockHead head = BlockReader.head(latest, "latest");
    RpcObject header = latest.object("block latest");
    GasPrice price = GasPrice.read(prices);
    detectFinality(header, head.ref().number());
    detectFees(price, header);
    String client =
        trySend(Besu.CLIENT_VERSION)
            .map(name -> JsonRpcWire.sanitize(name.asString("")))
            .orElse("");
    detectGasLimit(price, detectEvmVersion(), client);
    detectEmptyBlocks(header, head, now);
    checkRequirements(head);
    if (withRpcLimits) {
      detectRpcLimits(head.ref().number());
      warnings.addAll(Rollups.warnings(endpoint));
    }
    detectSizeLimit(client);
    return new ProbeReport(client, profile, evidence, price.total(), problems, warnings);
  }

  private void detectFinality(RpcObject header, long latest) throws EndpointFaultException {
    RpcResponse tagged = send(RpcCall.block("finalized"));
    long finalized =
        tagged instanceof RpcResponse.Failure || tagged.value().isNull()
            ? -1
            : BlockReader.head(tagged, "finalized").ref().number();
    Optional<String> bft = finalized > 0 ? Optional.empty() : bftEvidence(header, latest);
    if (overrides.isFinalityInstant()) {
      if (finalized > 0 && finalized < latest) {
        problems.add(
            "finality is not instant here: block "
                + latest
                + " exists while only "
                + finalized
                + " is finalized, and a reorg would get validators slashed. Use finality \"node\"");
      }
    } else if (finalized > 0
        || (finalized == 0 && bft.isEmpty() && latest < FIRST_FINALITY_BLOCKS_MAX)) {
      detect(
          ProfileKey.FINALITY,
          "node",
          "the tag \"finalized\" is " + Math.max(0, latest - finalized) + " blocks behind");
    } else if (bft.isPresent() && !overrides.has(ProfileKey.FINALITY)) {
      detect(ProfileKey.FINALITY, "instant", bft.get());
    } else {
      problems.add(
          "the chain node reports no finalized block"
              + (tagged instanceof RpcResponse.Failure failure ? " (" + failure + ")" : "")
              + bft.map(shown -> ", but " + shown + ": use")
                  .orElse(
                      " and shows no BFT consensus. If the chain is new or syncing, wait. Only if"
                          + " it never reorgs, as under QBFT or IBFT, use")
              + " `deploy --finality instant`, or write finality = \"instant\" in the chain file"
              + " and below [chain] in node.toml");
    }
  }

  /**
   * Returns a description of the evidence that the chain runs IBFT or QBFT, or empty if there is
   * none. Evidence is the fixed IBFT/QBFT mixHash in the newest header, or a validator list from an
   * IBFT or QBFT RPC method. The genesis block's mixHash is ignored, because it may have been
   * copied from another chain's genesis file.
   */
  private Optional<String> bftEvidence(RpcObject header, long latest)
      throws EndpointFaultException {
    if (latest > 0 && header.has("mixHash") && header.hash("mixHash").equals(BFT_DIGEST)) {
      return Optional.of("block headers carry the IBFT/QBFT digest");
    }
    return BFT_METHODS.stream()
        .filter(this::listsValidators)
        .findFirst()
        .map(method -> method + " lists validators");
  }

  private boolean listsValidators(String method) {
    return trySend(new RpcCall(method, List.of("latest")))
        .filter(list -> list.isArray() && !list.isEmpty())
        .isPresent();
  }

  private void detectFees(GasPrice price, RpcObject header) {
    detect(
        ProfileKey.TRANSACTION_TYPE,
        price.hasBaseFee() ? "eip1559" : "legacy",
        price.hasBaseFee() ? "blocks have a base fee" : "blocks have no base fee");
    BigInteger bound = overrides.fees(Long.MAX_VALUE).feePerGasMax();
    if (price.total().compareTo(bound) > 0) {
      warnings.add(
          "gas costs "
              + price.total()
              + " wei, above fee-wei-max = "
              + bound
              + ": transactions may wait until you raise it");
    }
    BigInteger tip = price.tip().max(overrides.fees(Long.MAX_VALUE).priorityFeeMin());
    if (!price.isMinimumPaid() && price.baseFee().add(tip).compareTo(price.minimum()) < 0) {
      warnings.add(
          "eth_gasPrice is "
              + price.minimum()
              + " wei, which a transaction pays only after it has stalled: if that is the chain's"
              + " minimum price, set tip-wei-min = "
              + price.minimum()
              + ". If it is only another sender's price, give `connect` your own with"
              + " --wei-per-gas: a first message price that is too high can be lowered only slowly");
    }
    long gas = Math.min(price.blockGasMax(), FeeOptions.DEFAULT.gasMax());
    if (!BlockReader.isAvalanche(header)
        && price.total().multiply(BigInteger.valueOf(gas)).compareTo(USUAL_FEE_CAP_WEI) > 0) {
      warnings.add(
          "a large transaction costs more than 1 native token, the default fee cap of most chain"
              + " nodes: raise rpc.txfeecap or rpc-tx-feecap there");
    }
  }

  /**
   * Detects the EVM version by running each version's new opcodes, newest version first. If a call
   * fails for an unrelated reason, the result is too old a version. That is safe, because contracts
   * built for an older version also run on newer ones.
   */
  private EvmVersion detectEvmVersion() throws EndpointFaultException {
    Optional<EvmVersion> version = EvmTrial.version(endpoint);
    if (version.isPresent()) {
      isAmsterdam = version.get() == EvmVersion.CANCUN && EvmTrial.isAmsterdam(endpoint);
      detect(
          ProfileKey.EVM_VERSION,
          version.get(),
          isAmsterdam
              ? "the chain runs Amsterdam, and a new storage slot costs "
                  + EvmTrial.stateGas(endpoint).slot()
                  + " gas"
              : "its opcodes are supported");
      if (profile.evmVersion().compareTo(version.get()) > 0) {
        problems.add(
            "evm-version is "
                + profile.evmVersion()
                + ", but the chain runs only "
                + version.get()
                + ": remove the override");
      }
    } else if (EvmTrial.isPossible(endpoint) && EvmTrial.version(endpoint).isEmpty()) {
      problems.add("the EVM lacks CHAINID: activate the Istanbul hard fork or a later one");
    } else {
      detect(
          ProfileKey.EVM_VERSION,
          EvmVersion.ISTANBUL,
          "assumed: eth_call does not run creation code");
    }
    return version.orElse(EvmVersion.ISTANBUL);
  }

  /**
   * Detects the highest gas limit of one transaction. A configured value applies only if it is
   * lower: bundles are sized by this limit, and one that fits into no transaction would block its
   * stream.
   */
  private void detectGasLimit(GasPrice price, EvmVersion version, String client)
      throws EndpointFaultException {
    long limit = price.blockGasMax();
    String basis = "the block gas limit";
    Optional<Long> sonicLimit = trySend(SonicRules.CALL).flatMap(SonicRules::transactionGasMax);
    if (sonicLimit.isPresent()) {
      // Sonic applies its own limit instead of the EIP-7825 cap, even after the Osaka hard fork.
      if (sonicLimit.get() < limit) {
        limit = sonicLimit.get();
        basis = "Sonic's event gas limit, from eth_getRules";
      }
    } else if (limit > StateGas.EXECUTION_GAS_MAX
        && version == EvmVersion.CANCUN
        && !isAmsterdam
        && EvmTrial.isOsaka(endpoint)) {
      limit = StateGas.EXECUTION_GAS_MAX;
      basis = "Osaka's cap, EIP-7825";
    }
    if (sonicLimit.isEmpty()
        && SonicRules.isClient(client)
        && !overrides.has(ProfileKey.TRANSACTION_GAS_MAX)) {
      warnings.add(
          "Sonic limits a transaction to less gas than a block, and this RPC does not serve"
              + " eth_getRules: set transaction-gas-max");
    }
    if (ProfileKey.TRANSACTION_GAS_MAX.parse(Long.toString(limit)).isEmpty()) {
      problems.add("a transaction may use only " + limit + " gas: raise the block gas limit");
    } else if (limit <= overrides.transactionGasMax()) {
      set(ProfileKey.TRANSACTION_GAS_MAX, limit, basis);
    }
  }

  /**
   * Infers the transaction size limit from the client's name, because no RPC method reports it. If
   * the name is empty and the chain has instant finality, a client that does not respond as Besu
   * does is assumed to be GoQuorum, whose limit is lower than geth's.
   */
  private void detectSizeLimit(String client) {
    boolean mayBeGoQuorum = client.isEmpty() && profile.isFinalityInstant() && !respondsAsBesu();
    if (mayBeGoQuorum && !overrides.has(ProfileKey.TRANSACTION_BYTES_MAX)) {
      warnings.add(
          "the RPC does not name its client, so GoQuorum's transaction size limit is assumed, and"
              + " `connect` would limit bundles permanently: enable the web3 API, or set"
              + " transaction-bytes-max");
    }
    if (client.contains("quorum") || mayBeGoQuorum) {
      detect(
          ProfileKey.TRANSACTION_BYTES_MAX,
          GOQUORUM_TRANSACTION_BYTES,
          "assumed: GoQuorum's default");
    } else {
      detect(
          ProfileKey.TRANSACTION_BYTES_MAX,
          DeliveryBudget.TRANSACTION_BYTES_USUAL,
          "assumed: geth's limit");
    }
  }

  private boolean respondsAsBesu() {
    try {
      return Besu.isAt(endpoint);
    } catch (EndpointFaultException unknown) {
      return false; // The caller assumes the lower limit, and warns.
    }
  }

  private void detectEmptyBlocks(RpcObject header, BlockHead head, Instant now)
      throws EndpointFaultException {
    if (BlockReader.isAvalanche(header)) {
      detect(ProfileKey.EMPTY_BLOCKS, false, "block headers have Avalanche's format");
      return;
    }
    long number = head.ref().number();
    boolean isOnDemand =
        number > SAMPLED_BLOCKS && now.getEpochSecond() - head.timestampSeconds() > IDLE_SECONDS;
    for (int back = 0; isOnDemand && back < SAMPLED_BLOCKS; back++) {
      RpcObject block = send(RpcCall.block(number - back)).object("a recent block");
      isOnDemand = block.has("gasUsed") && block.number("gasUsed") > 0;
    }
    detect(
        ProfileKey.EMPTY_BLOCKS,
        true,
        isOnDemand ? "assumed" : "no sign of on-demand block production");
    if (isOnDemand && !overrides.has(ProfileKey.EMPTY_BLOCKS)) {
      // The chain seems to produce blocks only on demand, but it may just be halted, so only warn.
      warnings.add(
          "the newest block is old and no recent one is empty: unless the chain is halted or its"
              + " node is syncing, set empty-blocks to false");
    }
  }

  private void checkRequirements(BlockHead head) throws EndpointFaultException {
    if (head.timestampSeconds() > TIMESTAMP_SECONDS_MAX) {
      problems.add(
          "block timestamps are not in seconds, so epochs and deadlines would be wrong: use QBFT or"
              + " IBFT in place of Raft");
    }
    if (head.ref().number() > 0) {
      require("logs by block hash (EIP-234)", NO_LOGS.in(head.ref()));
      require(
          "calls by block hash (EIP-1898)",
          RpcCall.call(BridgeAddress.ZERO, "0x", RpcCall.atBlockHash(head.ref().hash())));
    }
  }

  /**
   * Sends a call that uses a required RPC feature, and records a problem if the method is missing
   * or the error has no known cause. Other errors do not show that the feature is missing: an
   * unknown block, for example, may be due to a reorg.
   */
  private void require(String feature, RpcCall call) throws EndpointFaultException {
    if (send(call) instanceof RpcResponse.Failure failure
        && (failure.isUnexplained() || failure.isMethodMissing())) {
      problems.add("the RPC refuses " + feature + ", with " + failure + ": use another chain node");
    }
  }

  private void detectRpcLimits(long latest) {
    try {
      detect(
          ProfileKey.BATCH_CALLS_MAX,
          endpoint.detectBatchCallsMax(),
          "the largest batch that was served");
      // Repeat a failed log query once. Operators copy the measured block range into the chain's
      // profile, so a single transient error must not lower it.
      LogReader.Query confirmed =
          (from, to) -> {
            try {
              return NO_LOGS.at(endpoint).in(from, to);
            } catch (EndpointFaultException _) {
              return NO_LOGS.at(endpoint).in(from, to);
            }
          };
      LogReader.Page page = endpoint.logs().newest(Math.min(1, latest), latest, confirmed);
      boolean isWhole = page.from() <= 1;
      detect(
          ProfileKey.LOG_RANGE_BLOCKS_MAX,
          isWhole ? RpcLimits.DEFAULT.logRangeBlocksMax() : page.to() - page.from() + 1,
          isWhole
              ? "the default: the whole chain fits one query"
              : "the widest range that was served");
    } catch (EndpointFaultException refusal) {
      problems.add(
          "the RPC rejects batch requests or log range queries ("
              + refusal.getMessage()
              + "): use another chain node");
    }
  }

  private void detect(ProfileKey key, Object value, String basis) {
    if (!overrides.has(key)) {
      set(key, value, basis);
    }
  }

  private void set(ProfileKey key, Object value, String basis) {
    profile = profile.with(key, value);
    evidence.put(key, basis);
  }

  private RpcResponse send(RpcCall call) throws EndpointFaultException {
    return RpcRetry.send(endpoint, call);
  }

  /**
   * Returns the result of a call, or empty if it keeps failing. The endpoint may lack the method,
   * or its gateway may forbid it.
   */
  private Optional<JsonNode> trySend(RpcCall call) {
    try {
      return Optional.of(
          RpcRetry.run(() -> OptionalMethod.send(() -> RpcRetry.sendOptional(endpoint, call)))
              .value());
    } catch (EndpointFaultException unavailable) {
      return Optional.empty();
    }
  }

  /**
   * Computes the highest gas limit of a transaction on Sonic. A transaction must fit into one
   * event, a vertex of Sonic's consensus DAG. The limit therefore follows from the event parameters
   * that {@code eth_getRules} returns, and is far below the gas limit in block headers.
   */
  static final class SonicRules {
    /** The RPC call that returns Sonic's current network parameters, including its gas limits. */
    static final RpcCall CALL = new RpcCall("eth_getRules", List.of("latest"));

    private SonicRules() {}

    /** Returns whether a {@code web3_clientVersion} string identifies a Sonic node. */
    static boolean isClient(String version) {
      return version.toLowerCase(Locale.ROOT).startsWith("sonic/");
    }

    /**
     * Returns the highest gas limit of a transaction on Sonic: the gas limit of one event in its
     * consensus DAG, minus the largest overhead that an event can have. Returns empty if the
     * response to {@link #CALL} is not in Sonic's format.
     */
    static Optional<Long> transactionGasMax(JsonNode rules) {
      JsonNode gas = rules.path("Economy").path("Gas");
      JsonNode dag = rules.path("Dag");
      try {
        long paidParents = Math.max(0, number(dag, "MaxParents") - number(dag, "MaxFreeParents"));
        long parents = Math.multiplyExact(paidParents, number(gas, "ParentGas"));
        long extraData =
            Math.multiplyExact(number(dag, "MaxExtraData"), number(gas, "ExtraDataGas"));
        long emptyEvent = Math.addExact(number(gas, "EventGas"), Math.addExact(parents, extraData));
        return Optional.of(Math.max(0, number(gas, "MaxEventGas") - emptyEvent));
      } catch (ArithmeticException | IllegalArgumentException malformed) {
        return Optional.empty();
      }
    }

    private static long number(JsonNode parent, String name) {
      JsonNode value = parent.path(name);
      if (!value.isIntegralNumber() || !value.canConvertToLong() || value.longValue() < 0) {
        throw new IllegalArgumentException(name + " is not a non-negative integer");
      }
      return value.longValue();
    }
  }
}
