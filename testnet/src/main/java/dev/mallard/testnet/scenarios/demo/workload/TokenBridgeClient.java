package dev.mallard.testnet.scenarios.demo.workload;

import static dev.mallard.testnet.harness.Wrappers.callView;

import dev.mallard.chain.evm.TransactionTemplate;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.harness.process.Parallel;
import dev.mallard.testnet.harness.state.NetworkState;
import dev.mallard.testnet.harness.state.NetworkState.Contracts;
import dev.mallard.testnet.scenarios.demo.evidence.DemoTransfer.Asset;
import dev.mallard.testnet.scenarios.demo.evidence.DemoTransfer.Purpose;
import dev.mallard.testnet.scenarios.demo.evidence.StreamEvidence;
import dev.mallard.testnet.scenarios.demo.evidence.SupplyEvidence;
import dev.mallard.testnet.scenarios.demo.monitor.Route;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.web3j.protocol.core.methods.response.TransactionReceipt;
import org.web3j.utils.Numeric;

/**
 * Sends transfers from a test account through the TokenBridge contracts of all chains, and reads
 * their results directly from the chains, not from a bridge node.
 */
public final class TokenBridgeClient implements TransferSender, AutoCloseable {
  /** The refund address that directs refunds to the sender. */
  private static final String REFUND_TO_SENDER = BridgeAddress.ZERO.toHex();

  /**
   * The multiple of the quoted fee that is paid. The price may rise before a block includes the
   * transfer, and the excess is refunded.
   */
  private static final BigInteger FEE_MULTIPLIER = BigInteger.TWO;

  private static final long SEND_GAS = 400_000;
  private static final long HOOK_GAS = 150_000;
  private static final String HOOK_DATA = "0x01";
  private static final BigInteger UNLIMITED = BigInteger.TWO.pow(255);

  private final NetworkState state;
  private final List<ChainUser> users = new ArrayList<>();
  private final List<ContractLogs> logs = new ArrayList<>();
  private final SupplyAccounting supplies;

  /**
   * Connects to all chains of a network.
   *
   * @param knowsPast whether to read history from the deployment on; if false, reading starts at
   *     the newest block, because an old network has many blocks
   */
  public TokenBridgeClient(NetworkState state, boolean knowsPast) throws IOException {
    this.state = state;
    for (NetworkState.Side side : state.sides()) {
      ChainUser user = new ChainUser(side);
      long firstBlock = knowsPast ? side.deployed().deploymentBlock() : user.chain().latestBlock();
      users.add(user);
      logs.add(new ContractLogs(user.chain(), side.deployed(), firstBlock));
    }
    this.supplies = new SupplyAccounting(users);
  }

  /** Opens a client for a running network that reads history from the deployment on. */
  public static TokenBridgeClient open(NetworkState state) throws IOException {
    return new TokenBridgeClient(state, /* knowsPast= */ true);
  }

  /** Returns the address of the sending account, which is the same on all chains. */
  public String user() {
    return users.getFirst().wallet().address();
  }

  /** Returns a transfer of the native token to the sending account, without a deadline or call. */
  public DemoTransferRequest toSelf(Route route, BigInteger wei) {
    return new DemoTransferRequest(route, DemoTransferRequest.NATIVE, wei, user(), 0, "0x");
  }

  @Override
  public String send(TransferOrder order, long deadlineSeconds) throws IOException {
    Route route = order.route();
    boolean revert = order.purpose() == Purpose.REVERT;
    return send(
        new DemoTransferRequest(
            route,
            tokenOf(order.asset(), route),
            order.amount(),
            revert ? state.sides().get(route.to()).deployed().reverting() : user(),
            deadlineSeconds,
            revert ? HOOK_DATA : "0x"));
  }

  /** Submits a transfer to its source chain without waiting, and returns the transaction hash. */
  public String send(DemoTransferRequest request) throws IOException {
    return sendMany(request, 1, () -> {});
  }

  /**
   * Submits the same transfer {@code count} times, as fast as the chain accepts them, and returns
   * the last transaction hash. The fee is quoted only once.
   */
  public String sendMany(DemoTransferRequest request, int count, Runnable afterEach)
      throws IOException {
    TransactionTemplate call = transaction(request);
    String last = "";
    for (int i = 0; i < count; i++) {
      last =
          users.get(request.route().from()).send(call.to(), call.value(), call.data(), call.gas());
      afterEach.run();
    }
    return last;
  }

  /** Returns the exact fee of a transfer without a call. */
  public BigInteger fee(Route route) throws IOException {
    BigInteger to = BigInteger.valueOf(state.sides().get(route.to()).chainId());
    return callView(users.get(route.from()).bridge().quote(to, BigInteger.ZERO, BigInteger.ZERO));
  }

  /** Quotes a transfer's fee, and returns the transaction that sends it. */
  public TransactionTemplate transaction(DemoTransferRequest request) throws IOException {
    ChainUser user = users.get(request.route().from());
    TokenBridge bridge = user.bridge();
    BigInteger to = BigInteger.valueOf(state.sides().get(request.route().to()).chainId());
    byte[] data = Numeric.hexStringToByteArray(request.data());
    BigInteger hookGas = BigInteger.valueOf(data.length == 0 ? 0 : HOOK_GAS);
    BigInteger fees =
        callView(bridge.quote(to, hookGas, BigInteger.valueOf(data.length)))
            .multiply(FEE_MULTIPLIER);
    BigInteger value =
        request.token().equals(DemoTransferRequest.NATIVE) ? fees.add(request.amount()) : fees;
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
                REFUND_TO_SENDER,
                BigInteger.ZERO)
            .encodeFunctionCall();
    return new TransactionTemplate(
        bridge.getContractAddress(), value, call, user.gasLimit(SEND_GAS));
  }

  private String tokenOf(Asset asset, Route route) {
    Contracts source = state.sides().get(route.from()).deployed();
    NetworkState.Side destination = state.sides().get(route.to());
    return switch (asset) {
      case NATIVE -> DemoTransferRequest.NATIVE;
      case TOKEN -> source.token();
      case WRAPPED_NATIVE -> source.wrappedOf(destination).coin();
      case WRAPPED_TOKEN -> source.wrappedOf(destination).token();
    };
  }

  @Override
  public boolean isMinedTooLate(TransferOrder order, String transaction, long deadlineSeconds)
      throws IOException {
    ChainUser user = users.get(order.route().from());
    TransactionReceipt receipt = user.awaitMined(transaction);
    long block = receipt.getBlockNumber().longValueExact();
    return !receipt.isStatusOK() && user.chain().timeOf(block) > deadlineSeconds;
  }

  @Override
  public long awaitIndex(int side, String transaction) throws IOException {
    return logs.get(side).sentIndex(users.get(side).chain().awaitReceipt(transaction));
  }

  /**
   * Grants the bridge an ERC-20 approval for the given assets on every chain. Call this before the
   * first transfer of each such asset.
   */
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
                user.send(
                    token,
                    BigInteger.ZERO,
                    approval.encodeFunctionCall(),
                    user.gasLimit(SEND_GAS)));
          }
          for (String transaction : transactions) {
            user.chain().awaitReceipt(transaction);
          }
        });
  }

  /** Returns all streams, starting with the stream from the first chain to the second. */
  public List<StreamId> streams() {
    return Route.all(users.size()).stream().map(this::stream).toList();
  }

  public StreamId stream(Route route) {
    return route.stream(state);
  }

  private ContractLogs logs(RsmId chain) {
    return logs.get(state.sides().indexOf(state.side(chain.value())));
  }

  /** Returns the indexes of the stream's entries in the source's Outbox, in order. */
  public List<Long> sent(StreamId stream) throws IOException {
    return logs(stream.source()).sent(stream.destination().value());
  }

  /** Returns the stream's entries that the destination's Inbox has accepted, in order. */
  public List<StreamEvidence.Execution> executions(StreamId stream) throws IOException {
    return logs(stream.destination()).executions(stream.source().value());
  }

  /** Returns the index of the last entry in the route's Outbox, using one inexpensive call. */
  public long lastSent(Route route) throws IOException {
    BigInteger destination = BigInteger.valueOf(stream(route).destination().value());
    return callView(users.get(route.from()).outbox().stream(destination))
        .component1()
        .longValueExact();
  }

  /**
   * Returns the index of the last entry that the route's Inbox has accepted, using one inexpensive
   * call.
   */
  public long lastExecuted(Route route) throws IOException {
    ChainUser destination = users.get(route.to());
    Inbox inbox = destination.chain().load(Inbox::load, destination.side().deployed().inbox());
    return callView(inbox.stream(BigInteger.valueOf(stream(route).source().value())))
        .component1()
        .longValueExact();
  }

  /**
   * Returns the stream's delivery transactions, in order. This reads every block of the destination
   * since the deployment, or since this client was created if {@code knowsPast} was false.
   */
  public List<StreamEvidence.DeliveryTransaction> deliveries(StreamId stream) throws IOException {
    return logs(stream.destination()).deliveries(stream.source().value());
  }

  /** Returns those of a route's {@link #deliveries} that have an entry after the given index. */
  public List<StreamEvidence.DeliveryTransaction> deliveriesAfter(Route route, long index)
      throws IOException {
    return deliveries(stream(route)).stream()
        .filter(delivery -> delivery.lastIndex() > index)
        .toList();
  }

  /**
   * Caches the revert reasons of newly failed deliveries. Call this often, because chain nodes
   * prune the state that is needed to determine them.
   */
  public void cacheRevertReasons() throws IOException {
    for (ContractLogs chain : logs) {
      chain.cacheRevertReasons();
    }
  }

  /**
   * Returns the indexes of the stream's entries for which a receipt has arrived and the sending
   * contract's callback has succeeded. For a transfer that failed or expired, that callback is the
   * refund.
   */
  Set<Long> refunded(StreamId stream) throws IOException {
    return logs(stream.source()).refunded(stream.destination().value());
  }

  /** Returns the supply of every token over all chains. */
  public List<SupplyEvidence> supplies() throws IOException {
    return supplies.read();
  }

  @Override
  public void close() {
    users.forEach(ChainUser::close);
  }
}
