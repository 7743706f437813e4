package dev.mallard.evm.client;

import dev.mallard.chain.SubmissionStatus;
import dev.mallard.chain.TimedWait;
import dev.mallard.chain.evm.ChainProfile;
import dev.mallard.chain.evm.ContractErrors;
import dev.mallard.chain.evm.EvmNode;
import dev.mallard.chain.evm.LogSearch;
import dev.mallard.chain.evm.NonceTakenException;
import dev.mallard.chain.evm.ProbeReport;
import dev.mallard.chain.evm.TransactionClient;
import dev.mallard.chain.evm.TransactionTemplate;
import dev.mallard.chain.evm.UnconfirmedException;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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
import org.web3j.protocol.core.methods.response.EthBlock;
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
 * A chain as its users see it: transactions, calls, logs. Trusts the node that it asks, which is
 * the user's own or one that the user trusts.
 */
public final class ChainClient implements AutoCloseable {
  private static final Pattern REVERT_DATA = Pattern.compile("0x((?:[0-9a-f]{2}){4,})");

  /** Contracts from before the REVERT opcode refuse with an invalid opcode or jump. */
  private static final Pattern REFUSED =
      Pattern.compile("(?i)revert|out ?of ?gas|invalid ?(fe)?opcode|invalid ?jump");

  private static final ContractErrors ERRORS = new ContractErrors();
  private static final Duration RECEIPT_TIMEOUT = Duration.ofMinutes(3);

  /** A validator's key shares its nonces with its node. */
  private static final int NONCES_TRIED_MAX = 8;

  private static final Duration THIRD_PARTY_TIMEOUT = Duration.ofSeconds(3);
  private static final int THIRD_PARTY_BYTES_MAX = 1 << 20;

  /** The code of an account that lets a contract act for it, and stays an account (EIP-7702). */
  private static final String DELEGATION = "0xef0100";

  private static final String NOBODY = "0x0000000000000000000000000000000000000000";

  private final long chainId;
  private final Web3j web3j;

  /** Batched requests drop the logs of receipts, so receipts are requested singly. */
  private final Web3j unbatched;

  private final EvmNode node;
  private final TransactionClient transactions;
  private @Nullable ProbeReport probed;
  private volatile Consumer<String> progress = line -> {};

  private ChainClient(long chainId, EvmNode node, boolean isBatched) {
    this.chainId = chainId;
    this.node = node;
    this.unbatched = node.web3j();
    this.web3j = isBatched ? node.web3jForMany() : unbatched;
    this.transactions = node.transactions(new RsmId(chainId));
  }

  /** The chain of a chain file, with the file's overrides. */
  public static ChainClient connect(ChainFile file) throws IOException {
    return connect(file.rpc(), file.profile(), file.outbox());
  }

  /** The chain of a deployment; IOException also if its contracts are newer than this program. */
  public static ChainClient connect(URI rpc, ChainProfile overrides, BridgeAddress outbox)
      throws IOException {
    ChainClient chain = connect(rpc, overrides);
    try {
      Optional<String> newer = chain.node.contractsVersion(outbox).problem();
      if (newer.isPresent()) {
        throw new IOException("chain " + chain.chainId + ": " + newer.get());
      }
      return chain;
    } catch (IOException unusable) {
      chain.close();
      throw unusable;
    }
  }

  /**
   * The chain that a node serves.
   *
   * @throws IOException if it doesn't answer
   */
  public static ChainClient connect(URI rpc) throws IOException {
    return connect(rpc, ChainProfile.NONE);
  }

  /** The same with overrides. */
  public static ChainClient connect(URI rpc, ChainProfile overrides) throws IOException {
    EvmNode node = new EvmNode(rpc, overrides);
    try {
      return new ChainClient(node.chainId(), node, /* isBatched= */ false);
    } catch (IOException cause) {
      throw new IOException(
          "no chain answers at " + node.name() + " (" + cause.getMessage() + "): check the address",
          cause);
    }
  }

  /** The chain at an RPC address. */
  public static ChainClient open(long chainId, String rpcUrl) {
    return new ChainClient(chainId, new EvmNode(URI.create(rpcUrl)), /* isBatched= */ false);
  }

  /** The same, with a short timeout and small responses: third parties cause the requests. */
  public static ChainClient openForStrangers(long chainId, URI rpc) {
    EvmNode node = new EvmNode(rpc, THIRD_PARTY_TIMEOUT, THIRD_PARTY_BYTES_MAX);
    return new ChainClient(chainId, node, /* isBatched= */ true);
  }

  /** From now on tells the hash of each transaction before it is sent, and what is waited for. */
  public void reportTo(Consumer<String> lines) {
    progress = lines;
  }

  /** Probes the chain, the first time only. */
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

  /** As probed, with the overrides on top. */
  public ChainProfile profile() throws IOException {
    return probe().profile();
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
    Hash32 hash =
        transactions.send(
            from.signer(),
            from.nonce().longValueExact(),
            new TransactionTemplate(to, valueWei, data, gas));
    from.onSent();
    return hash.toHex();
  }

  /** Deploys a contract and waits until it is there; its address. */
  @SuppressWarnings("rawtypes") // web3j's encoder takes raw types
  public String deploy(Wallet from, String binary, List<Type> arguments) throws IOException {
    String code =
        ContractBuild.code(profile().evmVersion(), binary)
            + FunctionEncoder.encodeConstructor(arguments);
    return transact(from, "", BigInteger.ZERO, code).getContractAddress();
  }

  /**
   * Calls a contract and waits until it is done.
   *
   * @throws UnconfirmedException if it may still be mined
   */
  public TransactionReceipt transact(Wallet from, String to, BigInteger valueWei, String data)
      throws IOException {
    TransactionTemplate template =
        new TransactionTemplate(to, valueWei, data, gasFor(from, to, valueWei, data));
    for (int attempt = 1; ; attempt++) {
      try {
        SubmissionStatus.Mined mined =
            transactions.transact(
                from.signer(),
                from.nonce().longValueExact(),
                template,
                hash -> progress.accept("sending transaction " + hash.toHex()),
                receiptWait());
        from.onSent();
        return awaitReceipt(mined.transaction().toHex());
      } catch (NonceTakenException taken) {
        // A new contract's address depends on the nonce, and was planned.
        if (to.isEmpty() || attempt == NONCES_TRIED_MAX) {
          throw taken;
        }
        progress.accept("another program used nonce " + from.nonce() + "; taking the next one");
        from.skipTo(nonce(from.address()));
      }
    }
  }

  private TimedWait receiptWait() {
    return new TimedWait(RECEIPT_TIMEOUT, progress, InstantSource.system());
  }

  /** What the chain says that it takes, and a quarter more: the next block may differ. */
  private long gasFor(Wallet from, String to, BigInteger valueWei, String data) throws IOException {
    Transaction call =
        new Transaction(from.address(), null, null, null, to.isEmpty() ? null : to, valueWei, data);
    EthEstimateGas answer = web3j.ethEstimateGas(call).send();
    if (answer.hasError()) {
      throw new IOException(reason(answer));
    }
    long needed = answer.getAmountUsed().longValueExact();
    return Math.max(needed, Math.min(needed / 4 * 5, transactions.gasMax()));
  }

  /** Wei for a unit of gas at the most, at present. */
  public BigInteger feePerGas() throws IOException {
    return transactions.feePerGas();
  }

  /** The most gas that a transaction may have. */
  public long gasMax() throws IOException {
    return transactions.gasMax();
  }

  /** A contract on this chain, as in {@code load(Outbox::load, address)}. It sends nothing. */
  public <T> T load(WrapperLoader<T> wrapper, String address) {
    return wrapper.load(address, web3j, reader(), new DefaultGasProvider());
  }

  /** The {@code load} method of a generated contract wrapper. */
  @FunctionalInterface
  public interface WrapperLoader<T> {
    /** As web3j generates it. */
    T load(String address, Web3j web3j, TransactionManager manager, ContractGasProvider gas);
  }

  /** Sends native tokens and waits until that is mined; the transaction's hash. */
  public String transfer(Wallet from, String to, BigInteger wei) throws IOException {
    return transact(from, to, wei, "0x").getTransactionHash();
  }

  /** For generated wrappers, which then encode and read but don't send. */
  public TransactionManager reader() {
    return new ReadonlyTransactionManager(web3j, "0x0000000000000000000000000000000000000001") {
      @Override
      public String sendCall(String to, String data, DefaultBlockParameter block)
          throws IOException {
        return view(Transaction.createEthCallTransaction(getFromAddress(), to, data), block);
      }
    };
  }

  /** The receipt, if the transaction is in a block. */
  public Optional<TransactionReceipt> receipt(String hash) throws IOException {
    return ok(unbatched.ethGetTransactionReceipt(hash).send()).getTransactionReceipt();
  }

  /**
   * Waits until a transaction is in a block, also while the node doesn't answer: it is sent, and a
   * user who thinks that it is not would send it twice.
   *
   * @throws IOException if it is in no block after {@link #RECEIPT_TIMEOUT}, or reverted
   */
  public TransactionReceipt awaitReceipt(String hash) throws IOException {
    TimedWait wait = receiptWait();
    Optional<TransactionReceipt> found = Optional.empty();
    while (found.isEmpty()) {
      String status = "waiting for its receipt on chain " + chainId;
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
      String reason = replayFailure(hash).map(ChainClient::reason).orElse("unknown");
      throw new IOException("chain " + chainId + ": transaction " + hash + " reverted: " + reason);
    }
    return found.get();
  }

  /** In words, where a contract gave a reason. */
  private static String reason(Response<?> answer) {
    return reason(answer, ERRORS::explain);
  }

  private static String reason(Response<?> answer, Function<byte[], String> ofRevertData) {
    return revertData(answer).map(ofRevertData).orElse(answer.getError().getMessage());
  }

  private static Optional<byte[]> revertData(Response<?> answer) {
    Matcher data = REVERT_DATA.matcher(String.valueOf(answer.getError().getData()));
    return data.find() ? Optional.of(HexFormat.of().parseHex(data.group(1))) : Optional.empty();
  }

  /** The name of the error with which a transaction reverted, or else the chain node's text. */
  public String revertError(String hash) throws IOException {
    return replayFailure(hash).map(answer -> reason(answer, ERRORS::nameOf)).orElse("unknown");
  }

  /** Repeats a transaction as a call at the end of its block; empty if that succeeds. */
  private Optional<EthCall> replayFailure(String hash) throws IOException {
    var transaction = ok(web3j.ethGetTransactionByHash(hash).send()).getTransaction();
    if (transaction.isEmpty()) {
      return Optional.empty();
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
    return Optional.of(answer).filter(EthCall::hasError);
  }

  /** Calls a view function in the newest block. */
  public String call(String to, String data) throws IOException {
    return call(NOBODY, to, data);
  }

  /** The same as an account. */
  public String call(String from, String to, String data) throws IOException {
    return view(
        Transaction.createEthCallTransaction(from, to, data), DefaultBlockParameterName.LATEST);
  }

  private String view(Transaction call, DefaultBlockParameter block) throws IOException {
    EthCall answer = web3j.ethCall(call, block).send();
    if (answer.hasError() && isRefusal(answer)) {
      throw new RefusedException(reason(answer), revertData(answer).orElse(new byte[0]));
    }
    return ok(answer).getValue();
  }

  /** Whether the contract said no. Otherwise the node could not answer: too busy, for example. */
  private static boolean isRefusal(Response<?> answer) {
    return revertData(answer).isPresent()
        || REFUSED.matcher(String.valueOf(answer.getError().getMessage())).find();
  }

  /** Why a transaction of any account would fail now, in words; empty if it would not. */
  public Optional<String> refusal(String to, String data) throws IOException {
    return refusal(NOBODY, to, data);
  }

  /** The same for one account's. */
  public Optional<String> refusal(String from, String to, String data) throws IOException {
    return refusal(Transaction.createEthCallTransaction(from, to, data));
  }

  /** The same with so much gas: third-party code may run, and would use all that there is. */
  public Optional<String> refusal(String from, String to, String data, BigInteger gas)
      throws IOException {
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
  public boolean isContract(String address) throws IOException {
    String code = code(address);
    return code.length() > 2 && !code.startsWith(DELEGATION);
  }

  /** The code that a deployment would leave; nothing is sent. */
  public String simulateCreation(String creationCode) throws IOException {
    Transaction creation = new Transaction(NOBODY, null, null, null, null, null, creationCode);
    return view(creation, DefaultBlockParameterName.LATEST);
  }

  /** The code at an address, in hex. */
  public String code(String address) throws IOException {
    return ok(web3j.ethGetCode(address, DefaultBlockParameterName.LATEST).send()).getCode();
  }

  /** Wei of an account in the newest block. */
  public BigInteger balance(String address) throws IOException {
    return balance(address, DefaultBlockParameterName.LATEST);
  }

  BigInteger balance(String address, DefaultBlockParameter block) throws IOException {
    return ok(web3j.ethGetBalance(address, block).send()).getBalance();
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
    return node.logs(BridgeAddress.fromHex(contract), List.of(topic)).all(fromBlock, latestBlock());
  }

  /**
   * The logs of one event of a contract.
   *
   * @param topics its first indexed arguments, as numbers
   */
  public EventQuery events(String contract, Event event, List<BigInteger> topics) {
    List<String> words = new ArrayList<>(List.of(EventEncoder.encode(event)));
    topics.forEach(topic -> words.add(Numeric.toHexStringWithPrefixZeroPadded(topic, 64)));
    return new EventQuery(this, node.logs(BridgeAddress.fromHex(contract), words), 0);
  }

  /** See {@link EvmNode#logsAnywhere}. */
  public LogSearch logsAnywhere(List<String> kinds, String secondArgument) {
    return node.logsAnywhere(kinds, secondArgument);
  }

  @Override
  public void close() {
    web3j.shutdown();
    unbatched.shutdown();
  }

  private <T extends Response<?>> T ok(T answer) throws IOException {
    if (answer.hasError()) {
      throw new IOException("chain " + chainId + " refused: " + answer.getError().getMessage());
    }
    return answer;
  }
}
