package dev.mallard.testnet.demo;

import dev.mallard.contracts.TestToken;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.client.Wallet;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.demo.DemoTransfer.Asset;
import dev.mallard.testnet.demo.DemoTransfer.Purpose;
import dev.mallard.testnet.localnet.NetworkPlan;
import dev.mallard.testnet.localnet.NetworkState;
import dev.mallard.testnet.localnet.NetworkState.Contracts;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntConsumer;
import org.web3j.protocol.core.methods.response.TransactionReceipt;
import org.web3j.tx.gas.DefaultGasProvider;
import org.web3j.utils.Numeric;

/**
 * Sends through the TokenBridge contracts of all chains as a test account, and reads what came of
 * it.
 */
public final class TokenBridgeClient implements TransferSender, ChainTruth, AutoCloseable {
  private static final String NATIVE = "0x0000000000000000000000000000000000000000";

  /** Who gets refunds, unless somebody else is named. */
  private static final String SENDER = NATIVE;

  /**
   * Fees paid, in quotes: the price may rise until a block takes it, and what is over comes back.
   */
  private static final BigInteger FEES = BigInteger.TWO;

  private static final long SEND_GAS = 400_000;

  private static final String HOOK_DATA = "0x01";
  private static final BigInteger UNLIMITED = BigInteger.TWO.pow(255);

  private final List<Counter> counters;
  private final SupplyAccounting supplies;

  private TokenBridgeClient(List<Counter> counters, SupplyAccounting supplies) {
    this.counters = List.copyOf(counters);
    this.supplies = supplies;
  }

  /** One side of the desk. */
  record Counter(NetworkState.Side side, ChainClient chain, Wallet wallet, ContractLogs logs) {
    Contracts contracts() {
      return side.contracts().orElseThrow();
    }

    /** Waits for a transaction's receipt, also for that of a reverted one. */
    TransactionReceipt mined(String transaction) throws IOException {
      try {
        return chain.awaitReceipt(transaction);
      } catch (IOException failed) {
        return chain
            .web3j()
            .ethGetTransactionReceipt(transaction)
            .send()
            .getTransactionReceipt()
            .orElseThrow(() -> failed);
      }
    }

    TokenBridge bridge() {
      return TokenBridge.load(
          contracts().bridge(), chain.web3j(), chain.reader(), new DefaultGasProvider());
    }

    TestToken token(String address) {
      return TestToken.load(address, chain.web3j(), chain.reader(), new DefaultGasProvider());
    }
  }

  /** A desk for a running network. */
  public static TokenBridgeClient open(NetworkState state) throws IOException {
    return open(state, /* knowsPast= */ true);
  }

  /** Without the past it reads no blocks before the newest: an old network has many. */
  static TokenBridgeClient open(NetworkState state, boolean knowsPast) throws IOException {
    List<Counter> counters = new ArrayList<>();
    for (NetworkState.Side side : state.sides()) {
      ChainClient chain = ChainClient.open(side.chainId(), rpcUrl(side));
      NetworkState.Contracts contracts = side.contracts().orElseThrow();
      ContractLogs logs =
          new ContractLogs(
              chain, contracts, knowsPast ? contracts.deploymentBlock() : chain.latestBlock());
      counters.add(new Counter(side, chain, Wallet.open(chain, NetworkPlan.USER), logs));
    }
    return new TokenBridgeClient(counters, SupplyAccounting.open(counters));
  }

  private static String rpcUrl(NetworkState.Side side) {
    return side.chainNodeOf(Victims.spared(side.stakes())).rpcUrl();
  }

  /** The account that sends, the same on all chains. */
  public String user() {
    return counters.getFirst().wallet().address();
  }

  @Override
  public String send(Order order, long deadlineSeconds) throws IOException {
    Counter here = counters.get(order.route().from());
    Counter there = counters.get(order.route().to());
    boolean revert = order.purpose() == Purpose.REVERT;
    return send(
        new DemoSend(
            order.route(),
            tokenOf(order.asset(), here, there),
            order.amount(),
            revert ? there.contracts().reverting() : user(),
            deadlineSeconds,
            revert ? HOOK_DATA : "0x"));
  }

  private static String tokenOf(Asset asset, Counter here, Counter there) {
    return switch (asset) {
      case NATIVE -> DemoSend.NATIVE;
      case TOKEN -> here.contracts().token();
      case WRAPPED_NATIVE -> here.contracts().wrappedOf(there.side()).coin();
      case WRAPPED_TOKEN -> here.contracts().wrappedOf(there.side()).token();
    };
  }

  /** Hands a transfer to its chain; its transaction. Does not wait. */
  public String send(DemoSend request) throws IOException {
    Counter counter = counters.get(request.route().from());
    String transaction =
        counter
            .chain()
            .send(
                counter.wallet(),
                counter.contracts().bridge(),
                value(request),
                call(request),
                SEND_GAS);
    supplies.onPaid(request.route().from(), transaction);
    return transaction;
  }

  /**
   * Hands the same transfer to its chain many times, as fast as it takes them; the last
   * transaction. The fee is asked once.
   *
   * @param onSent hears how many there are
   */
  public String sendMany(DemoSend request, int count, IntConsumer onSent) throws IOException {
    Counter counter = counters.get(request.route().from());
    BigInteger value = value(request);
    String call = call(request);
    String last = "";
    for (int sent = 1; sent <= count; sent++) {
      last =
          counter
              .chain()
              .send(counter.wallet(), counter.contracts().bridge(), value, call, SEND_GAS);
      supplies.onPaid(request.route().from(), last);
      onSent.accept(sent);
    }
    return last;
  }

  /** What the bridge asks for a transfer now, in wei. */
  public BigInteger quote(DemoSend request) throws IOException {
    Counter counter = counters.get(request.route().from());
    String call =
        counter
            .bridge()
            .quote(
                destination(request),
                BigInteger.valueOf(request.callGas()),
                BigInteger.valueOf(Numeric.hexStringToByteArray(request.data()).length))
            .encodeFunctionCall();
    return Numeric.toBigInt(counter.chain().call(counter.contracts().bridge(), call));
  }

  private BigInteger value(DemoSend request) throws IOException {
    BigInteger fees = quote(request).multiply(FEES);
    return request.isNative() ? fees.add(request.amount()) : fees;
  }

  private String call(DemoSend request) {
    return counters
        .get(request.route().from())
        .bridge()
        .send(
            request.isNative() ? NATIVE : request.token(),
            destination(request),
            request.recipient(),
            request.amount(),
            BigInteger.valueOf(request.deadlineSeconds()),
            BigInteger.valueOf(request.callGas()),
            Numeric.hexStringToByteArray(request.data()),
            SENDER,
            BigInteger.ZERO)
        .encodeFunctionCall();
  }

  private BigInteger destination(DemoSend request) {
    return BigInteger.valueOf(counters.get(request.route().to()).side().chainId());
  }

  @Override
  public boolean isMinedTooLate(Order order, String transaction, long deadlineSeconds)
      throws IOException {
    Counter counter = counters.get(order.route().from());
    TransactionReceipt receipt = counter.mined(transaction);
    long block = receipt.getBlockNumber().longValueExact();
    return !receipt.isStatusOK()
        && counter.chain().block(block).getTimestamp().longValueExact() > deadlineSeconds;
  }

  @Override
  public long awaitIndex(Order order, String transaction) throws IOException {
    return awaitIndex(order.route().from(), transaction);
  }

  /** The entry that a transaction made, once it is in a block. */
  public long awaitIndex(int side, String transaction) throws IOException {
    Counter counter = counters.get(side);
    return counter.logs().sentIndex(counter.chain().awaitReceipt(transaction));
  }

  @Override
  public void approve(List<Asset> assets) throws IOException {
    Map<String, Counter> transactions = new LinkedHashMap<>();
    for (int side = 0; side < counters.size(); side++) {
      Counter here = counters.get(side);
      Set<String> tokens = new LinkedHashSet<>();
      for (Counter there : counters) {
        if (!there.equals(here)) {
          assets.forEach(asset -> tokens.add(tokenOf(asset, here, there)));
        }
      }
      for (String token : tokens) {
        transactions.put(approve(side, token), here);
      }
    }
    for (Map.Entry<String, Counter> transaction : transactions.entrySet()) {
      transaction.getValue().chain().awaitReceipt(transaction.getKey());
    }
  }

  private String approve(int side, String token) throws IOException {
    Counter counter = counters.get(side);
    String bridge = counter.contracts().bridge();
    String data = counter.token(token).approve(bridge, UNLIMITED).encodeFunctionCall();
    String transaction =
        counter.chain().send(counter.wallet(), token, BigInteger.ZERO, data, SEND_GAS);
    supplies.onPaid(side, transaction);
    return transaction;
  }

  @Override
  public List<StreamId> streams() {
    return Route.all(counters.size()).stream().map(this::stream).toList();
  }

  /** The stream of a way. */
  StreamId stream(Route route) {
    return new StreamId(
        new RsmId(counters.get(route.from()).side().chainId()),
        new RsmId(counters.get(route.to()).side().chainId()));
  }

  private Counter counter(RsmId chain) {
    return counters.stream()
        .filter(counter -> counter.side().chainId() == chain.value())
        .findFirst()
        .orElseThrow();
  }

  @Override
  public List<Long> sent(StreamId stream) throws IOException {
    return counter(stream.source()).logs().sent(stream.destination().value());
  }

  @Override
  public List<StreamEvidence.Execution> executions(StreamId stream) throws IOException {
    return counter(stream.destination()).logs().executions(stream.source().value());
  }

  @Override
  public List<StreamEvidence.DeliveryTransaction> deliveries(StreamId stream) throws IOException {
    return counter(stream.destination()).logs().deliveries(stream.source().value());
  }

  @Override
  public void noteRevertReasons() throws IOException {
    for (Counter counter : counters) {
      counter.logs().noteRevertReasons();
    }
  }

  @Override
  public Set<Long> refunded(StreamId stream) throws IOException {
    return counter(stream.source()).logs().refunded(stream.destination().value());
  }

  @Override
  public List<SupplyEvidence> supplies() throws IOException {
    return supplies.read();
  }

  @Override
  public void close() {
    counters.forEach(counter -> counter.chain().close());
  }
}
