package dev.mallard.operations.evm.client;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.TimedWait;
import dev.mallard.chain.evm.ChainProfile;
import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.chain.evm.EvmNode;
import dev.mallard.chain.evm.EvmReader;
import dev.mallard.chain.evm.EvmReceipt;
import dev.mallard.chain.evm.EvmTransaction;
import dev.mallard.chain.evm.LogSearch;
import dev.mallard.chain.evm.ProbeReport;
import dev.mallard.chain.evm.StateGas;
import dev.mallard.chain.evm.TransactionClient;
import dev.mallard.chain.evm.TransactionTemplate;
import dev.mallard.chain.evm.UnconfirmedException;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.chainfile.NativeToken;
import dev.mallard.operations.evm.code.ContractBuild;
import dev.mallard.operations.family.MismatchException;
import dev.mallard.operations.family.chain.Currency;
import dev.mallard.operations.family.model.ExpiringCache;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.web3j.abi.EventEncoder;
import org.web3j.abi.FunctionEncoder;
import org.web3j.abi.datatypes.Event;
import org.web3j.abi.datatypes.Type;
import org.web3j.protocol.Web3j;
import org.web3j.protocol.core.DefaultBlockParameter;
import org.web3j.protocol.core.DefaultBlockParameterName;
import org.web3j.protocol.core.Response;
import org.web3j.protocol.core.methods.request.Transaction;
import org.web3j.protocol.core.methods.response.EthCall;
import org.web3j.protocol.core.methods.response.EthEstimateGas;
import org.web3j.protocol.core.methods.response.Log;
import org.web3j.protocol.core.methods.response.TransactionReceipt;
import org.web3j.tx.ReadonlyTransactionManager;
import org.web3j.tx.TransactionManager;
import org.web3j.tx.gas.ContractGasProvider;
import org.web3j.tx.gas.DefaultGasProvider;
import org.web3j.utils.Numeric;

/**
 * A JSON-RPC client of an EVM chain for transactions, calls and logs. It trusts the RPC node, which
 * the user either runs or has chosen.
 */
public final class ChainClient implements AutoCloseable {
  private static final Duration RECEIPT_TIMEOUT = Duration.ofMinutes(3);

  private static final Duration THIRD_PARTY_TIMEOUT = Duration.ofSeconds(3);
  private static final int THIRD_PARTY_BYTES_MAX = 1 << 20;

  /** The code prefix of an externally owned account that delegates to a contract (EIP-7702). */
  private static final String DELEGATION = "0xef0100";

  private static final String ZERO_ADDRESS = "0x0000000000000000000000000000000000000000";

  private final long chainId;
  private final Web3j web3j;

  private final EvmReader blocks;
  private final EvmNode node;
  private final ExpiringCache<Long, StateGas> costs;
  private volatile TransactionClient transactions;
  private @Nullable ProbeReport probed;
  private volatile CheckedVersion checkedVersion = CheckedVersion.NONE;
  private volatile Currency currency;
  private volatile Consumer<String> progress = _ -> {};

  private ChainClient(long chainId, EvmNode node, boolean isBatched) {
    this.chainId = chainId;
    this.node = node;
    this.costs = new ExpiringCache<>(Duration.ofSeconds(isBatched ? 5 : 0), 1, System::nanoTime);
    this.currency = NativeToken.currency(chainId);
    this.blocks = isBatched ? node.readerForMany() : node.reader();
    this.web3j = blocks.web3j();
    this.transactions = node.transactions(new RsmId(chainId));
  }

  /** Fails if the endpoint served another chain than a file names, when this client connected. */
  public void requireChain(RsmId named) throws IOException {
    if (chainId != named.value()) {
      throw new MismatchException.WrongChain(
          "the RPC in the file of chain " + named + " serves chain " + chainId + ": correct it",
          chainId);
    }
  }

  /** Connects to the chain of a chain file, with the file's profile overrides. */
  public static ChainClient connect(ChainFile file) throws IOException {
    ChainClient chain = connect(file.rpc(), file.profile(), file.outbox());
    chain.setCurrency(file.currency());
    return chain;
  }

  /**
   * Connects to a chain on which the given Outbox is deployed.
   *
   * @throws IOException if the node does not respond, or the contracts are newer than this program
   *     supports
   */
  public static ChainClient connect(URI rpc, ChainProfile overrides, BridgeAddress outbox)
      throws IOException {
    ChainClient chain = connect(rpc, overrides);
    try {
      chain.checkedVersion = CheckedVersion.read(chain, outbox);
      return chain;
    } catch (IOException unusable) {
      chain.close();
      throw unusable;
    }
  }

  /**
   * Connects to an RPC node and reads its chain id.
   *
   * @throws IOException if the node does not respond
   */
  public static ChainClient connect(URI rpc) throws IOException {
    return connect(rpc, ChainProfile.NONE);
  }

  /**
   * Connects to an RPC node and reads its chain id. The overrides take precedence over the chain
   * properties that the client detects.
   */
  public static ChainClient connect(URI rpc, ChainProfile overrides) throws IOException {
    EvmNode node = new EvmNode(rpc, overrides);
    try {
      return new ChainClient(node.chainId(), node, /* isBatched= */ false);
    } catch (IOException cause) {
      throw new IOException(
          "could not reach the RPC endpoint "
              + node.name()
              + " ("
              + cause.getMessage()
              + "): check the address",
          cause);
    }
  }

  /** Creates a client for a known chain id, without contacting the node. */
  public static ChainClient open(long chainId, String rpcUrl) {
    return new ChainClient(chainId, new EvmNode(URI.create(rpcUrl)), /* isBatched= */ false);
  }

  /**
   * Creates a client for requests that third parties trigger. It batches requests, and has a short
   * timeout and a small limit on the response size.
   */
  public static ChainClient openForThirdParties(long chainId, URI rpc) {
    EvmNode node = new EvmNode(rpc, THIRD_PARTY_TIMEOUT, THIRD_PARTY_BYTES_MAX);
    return new ChainClient(chainId, node, /* isBatched= */ true);
  }

  /**
   * Sets the listener for progress lines. It receives the hash of each transaction that is about to
   * be sent, and the reasons for waits and retries.
   */
  public void reportTo(Consumer<String> lines) {
    progress = lines;
  }

  /**
   * Detects the chain's properties, such as finality and gas limits, on the first call, and returns
   * the cached report afterwards.
   */
  public synchronized ProbeReport probe() throws IOException {
    if (probed == null) {
      try {
        probed = node.probe(false);
      } catch (IOException failed) {
        throw new IOException(
            "could not probe " + node.name() + ": " + failed.getMessage(), failed);
      }
    }
    return probed;
  }

  /** Forgets the chain's limits and fee rules, which may change during a long wait. */
  public synchronized void refresh() {
    probed = null;
    checkedVersion = CheckedVersion.NONE;
    transactions = node.transactions(new RsmId(chainId));
  }

  /** Returns the chain's detected properties, with the user's overrides applied. */
  public ChainProfile profile() throws IOException {
    return probe().profile();
  }

  /** Returns the web3j client, for use with generated contract wrappers. */
  public Web3j web3j() {
    return web3j;
  }

  /** Returns the reader of headers, logs, transactions and receipts. */
  public EvmReader blocks() {
    return blocks;
  }

  /** Returns the client for requests that web3j does not offer. */
  public EvmNode node() {
    return node;
  }

  /** Returns the unit in which plans and errors show this chain's native token. */
  public Currency currency() {
    return currency;
  }

  /** Sets the native token's unit and symbol, which no RPC method reports. */
  public void setCurrency(Currency named) {
    currency = named;
  }

  public long chainId() {
    return chainId;
  }

  /** Asks which chain the endpoint serves at present. */
  public long servedChainId() throws IOException {
    return node.chainId();
  }

  /** Reads the version of the contracts that an Outbox belongs to. */
  public ContractsVersion versionOf(BridgeAddress outbox) throws IOException {
    return ContractsVersion.read(web3j, outbox.toHex());
  }

  /** Returns an account's next nonce, counting its pending transactions. */
  public BigInteger nonce(String address) throws IOException {
    return requireSuccess(
            web3j.ethGetTransactionCount(address, DefaultBlockParameterName.PENDING).send())
        .getTransactionCount();
  }

  BigInteger minedNonce(String address) throws IOException {
    return requireSuccess(
            web3j.ethGetTransactionCount(address, DefaultBlockParameterName.LATEST).send())
        .getTransactionCount();
  }

  /**
   * Sends a load generator's transaction without recording or awaiting it, and returns its hash.
   *
   * @throws IllegalStateException if the wallet may send only recorded transactions
   */
  public String send(Wallet from, String to, BigInteger valueWei, String data, long gas)
      throws IOException {
    from.port().requireMaySendUnrecorded();
    Hash32 hash =
        transactions.send(
            from.signer(),
            from.nonce().longValueExact(),
            new TransactionTemplate(to, valueWei, data, gas));
    from.advanceTo(from.nonce().add(BigInteger.ONE));
    return hash.toHex();
  }

  /** Deploys a test network's contract without recording the transaction. Returns its address. */
  @SuppressWarnings("rawtypes") // web3j's encoder takes raw types.
  public String deploy(Wallet from, String binary, List<Type> arguments) throws IOException {
    return transact(from, "", BigInteger.ZERO, creationCode(binary, arguments))
        .getContractAddress();
  }

  /**
   * Sends a test network's transaction {@linkplain Unrecorded without a record}, and waits for its
   * receipt.
   *
   * @throws UnconfirmedException if the wait ends while the transaction may still be mined
   */
  public TransactionReceipt transact(Wallet from, String to, BigInteger valueWei, String data)
      throws IOException {
    return Unrecorded.send(from.call(to, valueWei, data).via(this));
  }

  /** Returns a contract's creation code in this chain's EVM version, with its arguments. */
  @SuppressWarnings("rawtypes") // web3j's encoder takes raw types.
  String creationCode(String binary, List<Type> arguments) throws IOException {
    return ContractBuild.code(profile().evmVersion(), binary)
        + FunctionEncoder.encodeConstructor(arguments);
  }

  TransactionClient transactions() {
    return transactions;
  }

  CheckedVersion checkedVersion() {
    return checkedVersion;
  }

  /** Passes a line to the receiver of progress lines. */
  public void report(String line) {
    progress.accept(line);
  }

  TimedWait receiptWait() {
    return new TimedWait(RECEIPT_TIMEOUT, progress, InstantSource.system());
  }

  /**
   * Estimates a transaction's gas. A call gets more than {@link StateGas#EXECUTION_GAS_MAX} only if
   * it fails with that much. Under EIP-8037, further gas forms a reservoir that inner calls can
   * spend on new state, so third-party code could use far more than the gas limit of its call.
   *
   * @param isReplacing whether the transaction takes the nonce of a pending one
   */
  long gasNeeded(Wallet from, String to, BigInteger valueWei, String data, boolean isReplacing)
      throws IOException {
    EvmTransactions port = new EvmTransactions(from, this);
    EthEstimateGas response = port.estimate(to, valueWei, data, null, isReplacing);
    if (response.hasError()) {
      throw new IOException(Reverts.reason(response, currency));
    }
    long gas = response.getAmountUsed().longValueExact();
    if (gas <= StateGas.EXECUTION_GAS_MAX || to.isEmpty()) {
      return gas;
    }
    response =
        port.estimate(
            to, valueWei, data, BigInteger.valueOf(StateGas.EXECUTION_GAS_MAX), isReplacing);
    return response.hasError() ? gas : response.getAmountUsed().longValueExact();
  }

  /** Returns the current gas costs of creating state. {@link #openForThirdParties} caches them. */
  public StateGas stateGas() throws IOException {
    return costs.get(chainId, node::stateGas);
  }

  /** Returns the gas costs of creating state once the chain's scheduled forks are active. */
  public StateGas stateGasAhead() throws IOException {
    return node.stateGasAhead();
  }

  /** Converts a call's gas at Prague's costs to this chain's. See {@link StateGas#reprice}. */
  public long reprice(long pragueGas) throws IOException {
    return stateGas().reprice(pragueGas);
  }

  /** Returns the maximum fee that a transaction would currently offer, in wei per unit of gas. */
  public BigInteger feePerGas() throws IOException {
    return transactions.feePerGas();
  }

  public BigInteger feePerGasWithMinimum() throws IOException {
    return transactions.feePerGasWithMinimum();
  }

  /** Returns the maximum gas limit of a transaction. */
  public long gasMax() throws IOException {
    return transactions.gasMax();
  }

  /**
   * Returns a read-only wrapper of a contract on this chain, as in {@code load(Outbox::load,
   * address)}.
   */
  public <T> T load(WrapperLoader<T> wrapper, String address) {
    return wrapper.load(address, web3j, reader(), new DefaultGasProvider());
  }

  /** The {@code load} method of a generated contract wrapper. */
  @FunctionalInterface
  public interface WrapperLoader<T> {
    T load(String address, Web3j web3j, TransactionManager manager, ContractGasProvider gas);
  }

  /**
   * Makes an unrecorded payment on a test network, waits until it is mined, and returns its hash.
   */
  public String transfer(Wallet from, String to, BigInteger wei) throws IOException {
    return transact(from, to, wei, "0x").getTransactionHash();
  }

  /**
   * Returns a transaction manager with which generated wrappers can encode calls and read views,
   * but cannot send.
   */
  public TransactionManager reader() {
    return new ReadonlyTransactionManager(web3j, "0x0000000000000000000000000000000000000001") {
      @Override
      public String sendCall(String to, String data, DefaultBlockParameter block)
          throws IOException {
        return view(Transaction.createEthCallTransaction(getFromAddress(), to, data), block);
      }
    };
  }

  /** Returns a transaction's receipt, or empty if it is not mined. */
  public Optional<TransactionReceipt> receipt(String hash) throws IOException {
    return blocks.receipt(Hash32.fromHex(hash)).map(EvmReceipt::toWeb3j);
  }

  /**
   * Waits until a transaction is mined. It keeps waiting through RPC errors, because a user who
   * thought that the transaction had failed would send it twice.
   *
   * @throws IOException if the transaction reverted, or is not mined within {@link
   *     #RECEIPT_TIMEOUT}
   */
  public TransactionReceipt awaitReceipt(String hash) throws IOException {
    TimedWait wait = receiptWait();
    Optional<TransactionReceipt> found = Optional.empty();
    while (found.isEmpty()) {
      String status = "waiting for its receipt on " + chainLabel(chainId);
      try {
        found = receipt(hash);
      } catch (IOException unreachable) {
        status = String.valueOf(unreachable.getMessage());
      }
      if (found.isEmpty() && !wait.pause(status)) {
        throw new UnconfirmedException(hash, status);
      }
    }
    if (!found.get().isStatusOK()) {
      String reason =
          Replay.failure(this, hash).map(call -> Reverts.reason(call, currency)).orElse("unknown");
      throw new IOException(chainLabel(chainId) + ": transaction " + hash + " reverted: " + reason);
    }
    return found.get();
  }

  /**
   * Replays a reverted transaction and returns the name of its contract error. Returns the RPC
   * node's message if there is no revert data, and "unknown" if the failure cannot be reproduced.
   */
  public String revertError(String hash) throws IOException {
    return Replay.failure(this, hash).map(Reverts::errorName).orElse("unknown");
  }

  /** Calls a view function at the newest block, and returns the result in hex. */
  public String call(String to, String data) throws IOException {
    return call(ZERO_ADDRESS, to, data);
  }

  /** Simulates a call from the given account at the newest block, and returns the result in hex. */
  public String call(String from, String to, String data) throws IOException {
    return view(
        Transaction.createEthCallTransaction(from, to, data), DefaultBlockParameterName.LATEST);
  }

  private String view(Transaction call, DefaultBlockParameter block) throws IOException {
    EthCall response = web3j.ethCall(call, block).send();
    if (response.hasError() && Reverts.isRevert(response)) {
      throw new RefusedException(
          Reverts.reason(response, currency), Reverts.revertData(response).orElse(new byte[0]));
    }
    return requireSuccess(response).getValue();
  }

  /**
   * Simulates a call from the zero address, and returns why it would revert; empty if it would
   * succeed.
   */
  public Optional<String> revertReason(String to, String data) throws IOException {
    return revertReason(ZERO_ADDRESS, to, data);
  }

  /**
   * Simulates a call from the given account, and returns why it would revert; empty if it would
   * succeed.
   */
  public Optional<String> revertReason(String from, String to, String data) throws IOException {
    return revertReason(Transaction.createEthCallTransaction(from, to, data));
  }

  /**
   * Simulates a call with a gas limit, and returns why it would revert; empty if it would succeed.
   * The limit matters when third-party code may run and consume all gas.
   */
  public Optional<String> revertReason(String from, String to, String data, BigInteger gas)
      throws IOException {
    return revertReason(new Transaction(from, null, null, gas, to, null, data));
  }

  private Optional<String> revertReason(Transaction call) throws IOException {
    try {
      String _ = view(call, DefaultBlockParameterName.LATEST);
      return Optional.empty();
    } catch (RefusedException refused) {
      return Optional.of(String.valueOf(refused.getMessage()));
    }
  }

  /** Returns whether an address has code, which may be an EIP-7702 delegation. */
  public boolean hasCode(String address) throws IOException {
    return code(address).length() > 2;
  }

  /**
   * Returns whether an address is a contract, as opposed to an externally owned account with or
   * without a delegation.
   */
  public boolean isContract(String address) throws IOException {
    String code = code(address);
    return code.length() > 2 && !code.startsWith(DELEGATION);
  }

  /** Simulates a deployment and returns the runtime code that it would leave, in hex. */
  public String simulateCreation(String creationCode) throws IOException {
    Transaction creation =
        new Transaction(ZERO_ADDRESS, null, null, null, null, null, creationCode);
    return view(creation, DefaultBlockParameterName.LATEST);
  }

  /** Returns the code at an address, in hex. */
  public String code(String address) throws IOException {
    return requireSuccess(web3j.ethGetCode(address, DefaultBlockParameterName.LATEST).send())
        .getCode();
  }

  /** Returns an account's balance at the newest block, in wei. */
  public BigInteger balance(String address) throws IOException {
    return balance(address, DefaultBlockParameterName.LATEST);
  }

  BigInteger balance(String address, DefaultBlockParameter block) throws IOException {
    return requireSuccess(web3j.ethGetBalance(address, block).send()).getBalance();
  }

  /** Returns the number of the newest block. */
  public long latestBlock() throws IOException {
    return blocks.blockNumber();
  }

  /** Returns a block's timestamp, in seconds. */
  public long timeOf(long block) throws IOException {
    return blocks.header(block).timestampSeconds();
  }

  /** Returns a transaction, or empty if the RPC does not know its hash. */
  public Optional<EvmTransaction> transaction(String hash) throws IOException {
    return blocks.transaction(Hash32.fromHex(hash));
  }

  /** Returns a contract's logs of one event from the given block on, oldest first. */
  public List<Log> logs(String contract, Event event, long fromBlock) throws IOException {
    return logs(contract, EventEncoder.encode(event), fromBlock);
  }

  /** Returns a contract's logs with the given first topic from the given block on, oldest first. */
  public List<Log> logs(String contract, String topic, long fromBlock) throws IOException {
    return search(contract, List.of(topic)).all(fromBlock, latestBlock());
  }

  /**
   * Returns a query for a contract's logs of one event.
   *
   * @param topics the required values of the event's leading indexed arguments
   */
  public EventQuery events(String contract, Event event, List<BigInteger> topics) {
    List<String> words = new ArrayList<>(List.of(EventEncoder.encode(event)));
    topics.forEach(topic -> words.add(Numeric.toHexStringWithPrefixZeroPadded(topic, 64)));
    return new EventQuery(this, search(contract, words), 0);
  }

  private LogSearch search(String contract, List<String> topics) {
    return blocks.logs(
        List.of(BridgeAddress.fromHex(contract)),
        topics.stream().map(hex -> List.of(Hash32.fromHex(hex))).toList());
  }

  /**
   * Returns a search for any contract's logs of the given events, by their second indexed argument.
   * See {@link EvmNode#logsAnywhere}.
   */
  public LogSearch logsAnywhere(List<String> kinds, String secondArgument) {
    return node.logsAnywhere(kinds, secondArgument);
  }

  @Override
  public void close() {
    web3j.shutdown();
  }

  /** Returns a response, or throws its error. */
  public <T extends Response<?>> T requireSuccess(T response) throws IOException {
    if (response.hasError()) {
      throw new RpcErrorException(
          chainId, node.name(), String.valueOf(response.getError().getMessage()));
    }
    return response;
  }
}
