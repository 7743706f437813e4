package dev.mallard.testnet.demo;

import static dev.mallard.evm.client.ContractViews.ask;

import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.demo.DemoTransfer.Asset;
import dev.mallard.testnet.demo.DemoTransfer.Purpose;
import dev.mallard.testnet.localnet.NetworkState;
import dev.mallard.testnet.localnet.NetworkState.Contracts;
import dev.mallard.testnet.localnet.Parallel;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.web3j.protocol.core.methods.response.TransactionReceipt;
import org.web3j.utils.Numeric;

/**
 * Sends through the TokenBridge contracts of all chains as a test account, and reads what came of
 * it from the chains, not through any node.
 */
public final class TokenBridgeClient implements TransferSender, AutoCloseable {
  /** Refunds go to the sender, unless another account is named. */
  private static final String SENDER = BridgeAddress.ZERO.toHex();

  /**
   * Fees paid, in quotes: the price may rise until a block takes it, and what is over comes back.
   */
  private static final BigInteger FEES = BigInteger.TWO;

  private static final long SEND_GAS = 400_000;
  private static final long HOOK_GAS = 150_000;
  private static final String HOOK_DATA = "0x01";
  private static final BigInteger UNLIMITED = BigInteger.TWO.pow(255);

  private final NetworkState state;
  private final List<ChainUser> users = new ArrayList<>();
  private final List<ContractLogs> logs = new ArrayList<>();
  private final SupplyAccounting supplies;

  /** Without the past it reads no blocks before the newest: an old network has many. */
  TokenBridgeClient(NetworkState state, boolean knowsPast) throws IOException {
    this.state = state;
    for (NetworkState.Side side : state.sides()) {
      ChainUser user = new ChainUser(side);
      long firstBlock = knowsPast ? side.deployed().deploymentBlock() : user.chain().latestBlock();
      users.add(user);
      logs.add(new ContractLogs(user.chain(), side.deployed(), firstBlock));
    }
    this.supplies = new SupplyAccounting(users);
  }

  /** A client for a running network. */
  public static TokenBridgeClient open(NetworkState state) throws IOException {
    return new TokenBridgeClient(state, /* knowsPast= */ true);
  }

  /** The account that sends, the same on all chains. */
  public String user() {
    return users.getFirst().wallet().address();
  }

  @Override
  public String send(Order order, long deadlineSeconds) throws IOException {
    Route route = order.route();
    boolean revert = order.purpose() == Purpose.REVERT;
    return send(
        new DemoSend(
            route,
            tokenOf(order.asset(), route),
            order.amount(),
            revert ? state.sides().get(route.to()).deployed().reverting() : user(),
            deadlineSeconds,
            revert ? HOOK_DATA : "0x"));
  }

  /** Hands a transfer to its chain; its transaction. Does not wait. */
  public String send(DemoSend request) throws IOException {
    return sendMany(request, 1, () -> {});
  }

  /**
   * Hands the same transfer to its chain many times, as fast as it takes them; the last
   * transaction. The fee is asked once.
   */
  String sendMany(DemoSend request, int count, Runnable afterEach) throws IOException {
    ChainUser user = users.get(request.route().from());
    TokenBridge bridge = user.bridge();
    BigInteger to = BigInteger.valueOf(state.sides().get(request.route().to()).chainId());
    byte[] data = Numeric.hexStringToByteArray(request.data());
    BigInteger hookGas = BigInteger.valueOf(data.length == 0 ? 0 : HOOK_GAS);
    BigInteger fees =
        ask(bridge.quote(to, hookGas, BigInteger.valueOf(data.length))).multiply(FEES);
    BigInteger value = request.token().equals(DemoSend.NATIVE) ? fees.add(request.amount()) : fees;
    String call =
        bridge
            .send(
                request.token(),
                to,
                request.recipient(),
                request.amount(),
                BigInteger.valueOf(request.deadlineSeconds()),
                hookGas,
                data,
                SENDER,
                BigInteger.ZERO)
            .encodeFunctionCall();
    String last = "";
    for (int i = 0; i < count; i++) {
      last = user.send(bridge.getContractAddress(), value, call, SEND_GAS);
      afterEach.run();
    }
    return last;
  }

  private String tokenOf(Asset asset, Route route) {
    Contracts here = state.sides().get(route.from()).deployed();
    NetworkState.Side there = state.sides().get(route.to());
    return switch (asset) {
      case NATIVE -> DemoSend.NATIVE;
      case TOKEN -> here.token();
      case WRAPPED_NATIVE -> here.wrappedOf(there).coin();
      case WRAPPED_TOKEN -> here.wrappedOf(there).token();
    };
  }

  @Override
  public boolean isMinedTooLate(Order order, String transaction, long deadlineSeconds)
      throws IOException {
    ChainUser user = users.get(order.route().from());
    TransactionReceipt receipt = user.mined(transaction);
    long block = receipt.getBlockNumber().longValueExact();
    return !receipt.isStatusOK()
        && user.chain().block(block).getTimestamp().longValueExact() > deadlineSeconds;
  }

  @Override
  public long awaitIndex(int side, String transaction) throws IOException {
    return logs.get(side).sentIndex(users.get(side).chain().awaitReceipt(transaction));
  }

  /** Lets the bridge take tokens; before the first transfer, and when wrapped ones have arrived. */
  public void approve(List<Asset> assets) throws IOException {
    Parallel.forEach(
        users,
        user -> {
          List<String> tokens =
              Route.all(users.size()).stream()
                  .filter(route -> route.from() == users.indexOf(user))
                  .flatMap(route -> assets.stream().map(asset -> tokenOf(asset, route)))
                  .distinct()
                  .toList();
          List<String> transactions = new ArrayList<>();
          for (String token : tokens) {
            var approval = user.token(token).approve(user.side().deployed().bridge(), UNLIMITED);
            transactions.add(
                user.send(token, BigInteger.ZERO, approval.encodeFunctionCall(), SEND_GAS));
          }
          for (String transaction : transactions) {
            user.chain().awaitReceipt(transaction);
          }
        });
  }

  /** All streams, the one from the first chain to the second first. */
  public List<StreamId> streams() {
    return Route.all(users.size()).stream().map(this::stream).toList();
  }

  StreamId stream(Route route) {
    return route.stream(state);
  }

  private ContractLogs logs(RsmId chain) {
    return logs.get(state.sides().indexOf(state.side(chain.value())));
  }

  /** Entries that the source's Outbox has, in order. */
  public List<Long> sent(StreamId stream) throws IOException {
    return logs(stream.source()).sent(stream.destination().value());
  }

  /** Entries that the destination's Inbox has accepted, in order. */
  public List<StreamEvidence.Execution> executions(StreamId stream) throws IOException {
    return logs(stream.destination()).executions(stream.source().value());
  }

  /** The index of the last of them, by one cheap call. */
  long lastExecuted(Route route) throws IOException {
    ChainUser there = users.get(route.to());
    Inbox inbox = there.chain().load(Inbox::load, there.side().deployed().inbox());
    return ask(inbox.stream(BigInteger.valueOf(stream(route).source().value())))
        .component1()
        .longValueExact();
  }

  /** Every transaction to the destination's Inbox about a stream, in order; reads all blocks. */
  public List<StreamEvidence.DeliveryTransaction> deliveries(StreamId stream) throws IOException {
    return logs(stream.destination()).deliveries(stream.source().value());
  }

  /** Finds why new deliveries failed. Call it often: chain nodes prune the state that tells. */
  void noteRevertReasons() throws IOException {
    for (ContractLogs chain : logs) {
      chain.noteRevertReasons();
    }
  }

  /** Entries of the stream whose sender got back what it had sent. */
  Set<Long> refunded(StreamId stream) throws IOException {
    return logs(stream.source()).refunded(stream.destination().value());
  }

  /** Every token over all chains. */
  public List<SupplyEvidence> supplies() throws IOException {
    return supplies.read();
  }

  @Override
  public void close() {
    users.forEach(ChainUser::close);
  }
}
