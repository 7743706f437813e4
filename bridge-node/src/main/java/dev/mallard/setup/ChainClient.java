package dev.mallard.setup;

import dev.mallard.chain.evm.ContractErrors;
import dev.mallard.chain.evm.EvmNode;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.web3j.abi.EventEncoder;
import org.web3j.abi.FunctionEncoder;
import org.web3j.abi.datatypes.Event;
import org.web3j.abi.datatypes.Type;
import org.web3j.crypto.RawTransaction;
import org.web3j.crypto.TransactionEncoder;
import org.web3j.protocol.Web3j;
import org.web3j.protocol.core.DefaultBlockParameter;
import org.web3j.protocol.core.DefaultBlockParameterName;
import org.web3j.protocol.core.Response;
import org.web3j.protocol.core.methods.request.EthFilter;
import org.web3j.protocol.core.methods.request.Transaction;
import org.web3j.protocol.core.methods.response.EthBlock;
import org.web3j.protocol.core.methods.response.EthCall;
import org.web3j.protocol.core.methods.response.EthEstimateGas;
import org.web3j.protocol.core.methods.response.EthLog;
import org.web3j.protocol.core.methods.response.EthMaxPriorityFeePerGas;
import org.web3j.protocol.core.methods.response.EthSendTransaction;
import org.web3j.protocol.core.methods.response.Log;
import org.web3j.protocol.core.methods.response.TransactionReceipt;
import org.web3j.tx.ReadonlyTransactionManager;
import org.web3j.tx.TransactionManager;
import org.web3j.utils.Numeric;

/**
 * A chain as its users see it: transactions, calls, logs. Believes the node that it asks, which is
 * the user's own or one that the user trusts.
 */
public final class ChainClient implements AutoCloseable {
  /** Where a chain suggests none. */
  private static final BigInteger TIP_WEI = BigInteger.valueOf(1_000_000_000L);

  /** What a price is good for; a new one is asked for then. */
  private static final long PRICE_NANOS = Duration.ofSeconds(5).toNanos();

  /** Blocks whose logs are asked for at once: many nodes refuse more. */
  private static final long SEARCHED_BLOCKS = 5_000;

  private static final Pattern NONCE_TAKEN =
      Pattern.compile("nonce too low|underpriced|already known|invalid nonce");

  private static final Pattern REVERT_DATA = Pattern.compile("0x((?:[0-9a-f]{2}){4,})");
  private static final Pattern REFUSED = Pattern.compile("(?i)revert|out ?of ?gas");
  private static final ContractErrors ERRORS = new ContractErrors();
  private static final Duration RECEIPT_PATIENCE = Duration.ofMinutes(3);
  private static final long RECEIPT_PAUSE_NANOS = Duration.ofMillis(50).toNanos();
  private static final Duration STRANGERS_PATIENCE = Duration.ofSeconds(3);
  private static final int STRANGERS_BYTES_MAX = 1 << 20;

  /** The code of an account that lets a contract act for it, and stays an account (EIP-7702). */
  private static final String DELEGATION = "0xef0100";

  private static final String NOBODY = "0x0000000000000000000000000000000000000000";

  private final long chainId;
  private final Web3j web3j;
  private final Map<String, String> substitutes;
  private volatile @Nullable Price price;

  /** What gas costs: the tip, and the base fee twice over. */
  private record Price(BigInteger tip, BigInteger feePerGas, long readAtNanos) {}

  private ChainClient(long chainId, Web3j web3j) {
    this(chainId, web3j, Map.of());
  }

  private ChainClient(long chainId, Web3j web3j, Map<String, String> substitutes) {
    this.chainId = chainId;
    this.web3j = web3j;
    this.substitutes = Map.copyOf(substitutes);
  }

  /**
   * The chain that a node serves.
   *
   * @throws IOException if it doesn't answer
   */
  public static ChainClient connect(URI rpc) throws IOException {
    EvmNode node = new EvmNode(rpc);
    try {
      return new ChainClient(node.chainId(), node.web3j());
    } catch (IOException away) {
      throw new IOException(
          "no chain answers at " + node.name() + " (" + away.getMessage() + "): check the address",
          away);
    }
  }

  /** The chain at an RPC address. */
  public static ChainClient open(long chainId, String rpcUrl) {
    return new ChainClient(chainId, new EvmNode(URI.create(rpcUrl)).web3j());
  }

  /** The same, asked with little patience and for small answers: strangers make a node ask. */
  static ChainClient openForStrangers(long chainId, URI rpc) {
    return new ChainClient(
        chainId, new EvmNode(rpc, STRANGERS_PATIENCE, STRANGERS_BYTES_MAX).web3jForMany());
  }

  /**
   * The same connection, for a chain with older rules than the contracts are compiled for.
   *
   * @param code what {@link #deploy} sends, by the code that it is given
   */
  public ChainClient deployingInstead(Map<String, String> code) {
    return new ChainClient(chainId, web3j, code);
  }

  /** For generated wrappers. */
  public Web3j web3j() {
    return web3j;
  }

  /** Its id. */
  public long chainId() {
    return chainId;
  }

  /** The next nonce of an account, with what waits in the pool. */
  public BigInteger nonce(String address) throws IOException {
    return ok(web3j.ethGetTransactionCount(address, DefaultBlockParameterName.PENDING).send())
        .getTransactionCount();
  }

  /** Sends a transaction and does not wait for it; its hash. */
  public String send(Wallet from, String to, BigInteger valueWei, String data, long gas)
      throws IOException {
    Price now = price();
    RawTransaction transaction =
        RawTransaction.createTransaction(
            chainId,
            from.nonce(),
            BigInteger.valueOf(gas),
            to,
            valueWei,
            data,
            now.tip(),
            now.feePerGas());
    byte[] signed = TransactionEncoder.signMessage(transaction, from.credentials());
    EthSendTransaction answer = web3j.ethSendRawTransaction(Numeric.toHexString(signed)).send();
    if (answer.hasError() && NONCE_TAKEN.matcher(answer.getError().getMessage()).find()) {
      throw new IOException(
          "account "
              + from.address()
              + " sends something else just now, perhaps by its own node: try again");
    }
    String hash = ok(answer).getTransactionHash();
    from.onSent();
    return hash;
  }

  /** Deploys a contract and waits until it is there; its address. */
  @SuppressWarnings("rawtypes") // web3j's encoder takes raw types
  public String deploy(Wallet from, String binary, List<Type> arguments) throws IOException {
    String code =
        substitutes.getOrDefault(binary, binary) + FunctionEncoder.encodeConstructor(arguments);
    return transact(from, "", BigInteger.ZERO, code).getContractAddress();
  }

  /** Calls a contract and waits until it is done. */
  public TransactionReceipt transact(Wallet from, String to, BigInteger valueWei, String data)
      throws IOException {
    return awaitReceipt(send(from, to, valueWei, data, gasFor(from, to, valueWei, data)));
  }

  /** What the chain says that it takes, and a quarter more: the next block may differ. */
  private long gasFor(Wallet from, String to, BigInteger valueWei, String data) throws IOException {
    Transaction call =
        new Transaction(from.address(), null, null, null, to.isEmpty() ? null : to, valueWei, data);
    EthEstimateGas answer = web3j.ethEstimateGas(call).send();
    if (answer.hasError()) {
      throw new IOException(reason(answer));
    }
    return answer.getAmountUsed().longValueExact() / 4 * 5;
  }

  /** Wei for a unit of gas at the most, at present. */
  public BigInteger feePerGas() throws IOException {
    return price().feePerGas();
  }

  private Price price() throws IOException {
    Price known = price;
    long now = System.nanoTime();
    if (known == null || now - known.readAtNanos() > PRICE_NANOS) {
      EthMaxPriorityFeePerGas suggested = web3j.ethMaxPriorityFeePerGas().send();
      BigInteger tip = suggested.hasError() ? TIP_WEI : suggested.getMaxPriorityFeePerGas();
      BigInteger base =
          ok(web3j.ethGetBlockByNumber(DefaultBlockParameterName.LATEST, false).send())
              .getBlock()
              .getBaseFeePerGas();
      known = new Price(tip, base.shiftLeft(1).add(tip), now);
      price = known;
    }
    return known;
  }

  /** For generated wrappers, which then encode and read but don't send. */
  public TransactionManager reader() {
    return new ReadonlyTransactionManager(web3j, "0x0000000000000000000000000000000000000001") {
      @Override
      public String sendCall(String to, String data, DefaultBlockParameter block)
          throws IOException {
        return view(getFromAddress(), to, data, block);
      }
    };
  }

  /** The receipt, if the transaction is in a block. */
  public Optional<TransactionReceipt> receipt(String hash) throws IOException {
    return ok(web3j.ethGetTransactionReceipt(hash).send()).getTransactionReceipt();
  }

  /**
   * Waits until a transaction is in a block, also while the node doesn't answer: it is sent, and
   * who believes that it is not would send it twice.
   *
   * @throws IOException if it is in no block after {@link #RECEIPT_PATIENCE}, or reverted
   */
  public TransactionReceipt awaitReceipt(String hash) throws IOException {
    long deadline = System.nanoTime() + RECEIPT_PATIENCE.toNanos();
    Optional<TransactionReceipt> found = Optional.empty();
    while (found.isEmpty()) {
      boolean isOver = System.nanoTime() > deadline || Thread.currentThread().isInterrupted();
      try {
        found = receipt(hash);
      } catch (IOException away) {
        if (isOver) {
          throw new IOException(
              "transaction "
                  + hash
                  + " was sent, and perhaps done: look before you send it again ("
                  + away.getMessage()
                  + ")",
              away);
        }
      }
      if (found.isEmpty()) {
        if (isOver) {
          throw new IOException("chain " + chainId + ": no block took transaction " + hash);
        }
        LockSupport.parkNanos(RECEIPT_PAUSE_NANOS);
      }
    }
    if (!found.get().isStatusOK()) {
      throw new IOException(
          "chain " + chainId + ": transaction " + hash + " reverted: " + revertReason(hash));
    }
    return found.get();
  }

  /** In words, where a contract gave a reason. */
  private static String reason(Response<?> answer) {
    Matcher data = REVERT_DATA.matcher(String.valueOf(answer.getError().getData()));
    return data.find()
        ? ERRORS.explain(HexFormat.of().parseHex(data.group(1)))
        : answer.getError().getMessage();
  }

  private String revertReason(String hash) throws IOException {
    var transaction = ok(web3j.ethGetTransactionByHash(hash).send()).getTransaction();
    if (transaction.isEmpty()) {
      return "unknown";
    }
    var sent = transaction.get();
    Transaction again =
        new Transaction(
            sent.getFrom(),
            null,
            null,
            sent.getGas(),
            sent.getTo(),
            sent.getValue(),
            sent.getInput());
    EthCall answer =
        web3j.ethCall(again, DefaultBlockParameter.valueOf(sent.getBlockNumber())).send();
    return answer.hasError() ? reason(answer) : "unknown";
  }

  /** Calls a view function in the newest block. */
  public String call(String to, String data) throws IOException {
    return view(NOBODY, to, data, DefaultBlockParameterName.LATEST);
  }

  private String view(String from, String to, String data, DefaultBlockParameter block)
      throws IOException {
    return view(Transaction.createEthCallTransaction(from, to, data), block);
  }

  private String view(Transaction call, DefaultBlockParameter block) throws IOException {
    EthCall answer = web3j.ethCall(call, block).send();
    if (answer.hasError() && isRefusal(answer)) {
      throw new RefusedException(reason(answer));
    }
    return ok(answer).getValue();
  }

  /** Whether the contract said no. Otherwise the node could not answer: too busy, for example. */
  private static boolean isRefusal(Response<?> answer) {
    return REVERT_DATA.matcher(String.valueOf(answer.getError().getData())).find()
        || REFUSED.matcher(String.valueOf(answer.getError().getMessage())).find();
  }

  /** Why a transaction of just anybody would fail now, in words; empty if it would not. */
  public Optional<String> refusal(String to, String data) throws IOException {
    return refusal(NOBODY, to, data);
  }

  /** The same for somebody's. */
  public Optional<String> refusal(String from, String to, String data) throws IOException {
    return refusal(Transaction.createEthCallTransaction(from, to, data));
  }

  /** The same with so much gas: strangers' code may run, and would use all that there is. */
  Optional<String> refusal(String from, String to, String data, BigInteger gas) throws IOException {
    return refusal(new Transaction(from, null, null, gas, to, null, data));
  }

  private Optional<String> refusal(Transaction call) throws IOException {
    try {
      String _ = view(call, DefaultBlockParameterName.LATEST);
      return Optional.empty();
    } catch (RefusedException refused) {
      return Optional.of(String.valueOf(refused.getMessage()));
    }
  }

  /** Whether there is a contract at an address. */
  public boolean hasCode(String address) throws IOException {
    return code(address).length() > 2;
  }

  /** Whether nothing but a contract is there: no key opens it. */
  boolean isContract(String address) throws IOException {
    String code = code(address);
    return code.length() > 2 && !code.startsWith(DELEGATION);
  }

  private String code(String address) throws IOException {
    return ok(web3j.ethGetCode(address, DefaultBlockParameterName.LATEST).send()).getCode();
  }

  /** Wei of an account in the newest block. */
  public BigInteger balance(String address) throws IOException {
    return ok(web3j.ethGetBalance(address, DefaultBlockParameterName.LATEST).send()).getBalance();
  }

  /** Number of the newest block. */
  public long latestBlock() throws IOException {
    return ok(web3j.ethBlockNumber().send()).getBlockNumber().longValueExact();
  }

  /** A block with its transactions. */
  public EthBlock.Block block(long number) throws IOException {
    return ok(web3j
            .ethGetBlockByNumber(DefaultBlockParameter.valueOf(BigInteger.valueOf(number)), true)
            .send())
        .getBlock();
  }

  /** All logs of one kind that a contract has written, in order. */
  public List<Log> logs(String contract, Event event, long fromBlock) throws IOException {
    return logs(contract, EventEncoder.encode(event), fromBlock);
  }

  /** All logs of a contract with a first topic, in order. */
  public List<Log> logs(String contract, String topic, long fromBlock) throws IOException {
    EthFilter filter =
        new EthFilter(
            DefaultBlockParameter.valueOf(BigInteger.valueOf(fromBlock)),
            DefaultBlockParameterName.LATEST,
            contract);
    filter.addSingleTopic(topic);
    return logs(filter);
  }

  /**
   * The newest log of one kind that fits, searched backwards in ranges that every node answers.
   *
   * @param topics numbers behind the kind, as the event declares them
   * @param fromBlock before which there is nothing to find
   */
  public Optional<Log> newestLog(
      String contract, Event event, List<BigInteger> topics, long fromBlock, Predicate<Log> fits)
      throws IOException {
    for (long to = latestBlock(); to >= fromBlock; to -= SEARCHED_BLOCKS) {
      EthFilter filter = filter(contract, Math.max(fromBlock, to - SEARCHED_BLOCKS + 1), to);
      filter.addSingleTopic(EventEncoder.encode(event));
      topics.forEach(
          topic -> filter.addSingleTopic(Numeric.toHexStringWithPrefixZeroPadded(topic, 64)));
      for (Log log : logs(filter).reversed()) {
        if (fits.test(log)) {
          return Optional.of(log);
        }
      }
    }
    return Optional.empty();
  }

  private static EthFilter filter(String contract, long from, long to) {
    return new EthFilter(
        DefaultBlockParameter.valueOf(BigInteger.valueOf(from)),
        DefaultBlockParameter.valueOf(BigInteger.valueOf(to)),
        contract);
  }

  private List<Log> logs(EthFilter filter) throws IOException {
    return ok(web3j.ethGetLogs(filter).send()).getLogs().stream()
        .map(result -> ((EthLog.LogObject) result).get())
        .toList();
  }

  @Override
  public void close() {
    web3j.shutdown();
  }

  private <T extends Response<?>> T ok(T answer) throws IOException {
    if (answer.hasError()) {
      throw new IOException("chain " + chainId + " refused: " + answer.getError().getMessage());
    }
    return answer;
  }
}
