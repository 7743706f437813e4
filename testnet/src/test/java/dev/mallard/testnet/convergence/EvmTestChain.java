package dev.mallard.testnet.convergence;

import static dev.mallard.testnet.harness.Wrappers.callView;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.DevChain;
import dev.mallard.testnet.harness.chain.FullBlocks;
import dev.mallard.testnet.harness.server.DialectProxy;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;
import org.web3j.protocol.core.RemoteFunctionCall;
import org.web3j.protocol.core.methods.response.Transaction;
import org.web3j.protocol.core.methods.response.TransactionReceipt;

/** An anvil chain that mines each transaction at once, and finalizes it two blocks later. */
final class EvmTestChain implements TestChain {
  private static final BigInteger UNIT = BigInteger.TEN.pow(14);
  private static final BigInteger ALGO_UNIT = BigInteger.valueOf(AlgorandTestChain.UNIT);
  private static final BigInteger FEE_MAX = BigInteger.TEN.pow(18);
  private static final String NATIVE = BridgeAddress.ZERO.toHex();

  private final StreamId outgoing;
  private final BigInteger remote;
  private final DevChain anvil;
  private final ChainClient client;
  private final Map<BigInteger, Facts.Payout> delayed = new HashMap<>();
  private DeployedChain contracts;
  private Wallet wallet;
  private long nextBlock;
  private int applications;

  EvmTestChain(StreamId outgoing, Path folder) throws IOException {
    this.outgoing = outgoing;
    this.remote = BigInteger.valueOf(outgoing.destination().value());
    this.anvil = DevChain.start(folder, outgoing.source().value(), 1, 2);
    this.client = anvil.client;
    // Different nonces give the two chains' contracts different addresses.
    client.node().order("anvil_setNonce", user(), "0x" + remote.shiftLeft(8).toString(16));
  }

  @Override
  public StreamId outgoing() {
    return outgoing;
  }

  @Override
  public String deployOptions() {
    return "--rpc " + anvil.rpcUrl();
  }

  @Override
  public void open(Path chainFile) throws IOException {
    contracts = new DeployedChain(ChainFile.read(chainFile), client);
    wallet = Wallet.open(client, 0);
  }

  @Override
  public void makeBlock() throws IOException {
    client.node().order("anvil_mine", 1);
  }

  /** Starts an RPC endpoint that has pruned the logs of all blocks so far. */
  DialectProxy startPrunedRpc() throws IOException {
    long pruned = client.latestBlock();
    DialectProxy rpc = new DialectProxy(URI.create(anvil.rpcUrl().toString()));
    rpc.setRules(
        List.of(call -> {
          long from = call.logBlock("fromBlock");
          return from >= 0 && from <= pruned
              ? DialectProxy.error(4444, "pruned history unavailable")
              : null;
        }));
    return rpc;
  }

  void advanceTime(Duration time) throws IOException {
    client.node().order("evm_increaseTime", time.toSeconds());
  }

  /** Returns a deadline of five minutes by this chain's clock. */
  long shortDeadline() throws IOException {
    return client.timeOf(client.latestBlock()) + 300;
  }

  @Override
  public String user() {
    return Accounts.address(0);
  }

  @Override
  public Bytes recipient(boolean isPayable) {
    return Bytes.fromHexString(isPayable ? user() : contracts.file().inbox().toHex());
  }

  @Override
  public MessageId transfer(long units, Bytes recipient, long deadline) throws IOException {
    BigInteger amount = UNIT.multiply(BigInteger.valueOf(units));
    BigInteger value = amount.add(FEE_MAX);
    String to =
        isToAlgorand()
            ? ShortAddresses.ofAccount(new Address(Bytes32.wrap(recipient))).toHex()
            : recipient.toHexString();
    TokenBridge bridge = contracts.bridge();
    return sentIn(
        wallet.send(
            bridge,
            value,
            bridge.send(
                NATIVE,
                remote,
                to,
                amount,
                BigInteger.valueOf(deadline),
                BigInteger.valueOf(isToAlgorand() ? 20_000 : 0),
                isToAlgorand() ? recipient.toArray() : new byte[0],
                user(),
                value)));
  }

  private boolean isToAlgorand() {
    return outgoing.destination().equals(AlgorandTestChain.ID);
  }

  @Override
  public MessageId send(BridgeAddress recipient, int flags) throws IOException {
    return sendAs(newApplication(true), recipient, flags);
  }

  /** Sends a message in the name of a contract. */
  MessageId sendAs(BridgeAddress sender, BridgeAddress recipient, int flags) throws IOException {
    Outbox outbox = contracts.outbox();
    BigInteger gas = BigInteger.valueOf(50_000);
    BigInteger bits = BigInteger.valueOf(flags);
    BigInteger fee = callView(outbox.quote(remote, gas, bits, BigInteger.ONE));
    String call =
        outbox
            .send(remote, recipient.toHex(), gas, bits, BigInteger.ZERO, new byte[1], fee)
            .encodeFunctionCall();
    anvil.localChain().fund(List.of(sender.toHex()));
    client.node().order("anvil_impersonateAccount", sender.toHex());
    return sentIn(
        client.awaitReceipt(
            client
                .node()
                .ask(
                    "eth_sendTransaction",
                    Map.of(
                        "from",
                        sender.toHex(),
                        "to",
                        outbox.getContractAddress(),
                        "value",
                        "0x" + fee.toString(16),
                        "data",
                        call))));
  }

  private MessageId sentIn(TransactionReceipt receipt) {
    return new MessageId(outgoing, Outbox.getSentEvents(receipt).getFirst().index.longValueExact());
  }

  /** Creates a contract that accepts every call, or one that reverts. */
  BridgeAddress newApplication(boolean isAccepting) throws IOException {
    BridgeAddress address =
        BridgeAddress.fromHex("0x" + "ee".repeat(16) + HexFormat.of().toHexDigits(++applications));
    setAccepting(address, isAccepting);
    return address;
  }

  void setAccepting(BridgeAddress application, boolean isAccepting) throws IOException {
    client
        .node()
        .order("anvil_setCode", application.toHex(), isAccepting ? "0x600000" : "0x60006000fd");
  }

  @Override
  public void limit(boolean isLimited) throws IOException {
    String wrapped = contracts.wrapped(remote, BridgeAddress.ZERO).orElseThrow().toHex();
    limit(wrapped, isToAlgorand() ? ALGO_UNIT : UNIT, isLimited ? PAYOUT_LIMIT : 0);
    limit(NATIVE, UNIT, isLimited ? REFUND_LIMIT : 0);
  }

  private void limit(String token, BigInteger unit, long units) throws IOException {
    BigInteger capacity = unit.multiply(BigInteger.valueOf(units));
    callBridge(contracts.bridge().setLimit(token, remote, capacity, capacity.min(BigInteger.ONE)));
  }

  @Override
  public void release(String payout) throws IOException {
    callBridge(contracts.bridge().release(new BigInteger(payout)));
  }

  @Override
  public void cancel(String payout) throws IOException {
    callBridge(contracts.bridge().cancel(new BigInteger(payout)));
  }

  private void callBridge(RemoteFunctionCall<?> call) throws IOException {
    wallet.send(contracts.bridge(), BigInteger.ZERO, call);
  }

  @Override
  public void readEvents(Oracle oracle) throws IOException {
    for (long last = client.latestBlock(); nextBlock <= last; nextBlock++) {
      var block = FullBlocks.read(client, nextBlock);
      for (Object included : block.getTransactions()) {
        String hash = ((Transaction) included).getHash();
        Facts.At at = new Facts.At(hash, 1_000 * block.getTimestamp().longValueExact());
        TransactionReceipt receipt = client.awaitReceipt(hash);
        readMessages(oracle, receipt, at);
        readTransfers(oracle, receipt);
      }
    }
  }

  private void readMessages(Oracle oracle, TransactionReceipt receipt, Facts.At at) {
    for (var sent : Outbox.getSentEvents(receipt)) {
      Facts facts = oracle.of(outgoing, sent.index.longValue());
      facts.sent = at;
      facts.flags = sent.flags.intValue();
    }
    for (var delivered : Inbox.getDeliveredEvents(receipt)) {
      for (int i = 0; i < delivered.outcomes.length; i++) {
        Facts facts = oracle.of(outgoing.reverse(), delivered.firstIndex.longValue() + i);
        facts.executed = at;
        facts.outcome = Outcome.ofCode(delivered.outcomes[i]);
      }
    }
    for (var retried : Inbox.getRetriedEvents(receipt)) {
      Facts facts = oracle.of(outgoing.reverse(), retried.index.longValue());
      facts.executed = at;
      facts.outcome = Outcome.EXECUTED;
      facts.isRetried = true;
    }
    for (var received : Inbox.getReceiptReceivedEvents(receipt)) {
      for (int i = 0; i < received.outcomes.length; i++) {
        oracle.of(outgoing, received.firstIndex.longValue() + i).receipts.add(at);
      }
    }
    for (var answer : Inbox.getAnswerReceivedEvents(receipt)) {
      Facts facts = oracle.of(outgoing, answer.index.longValue());
      facts.receipts.add(at);
      facts.untakenAnswer =
          answer.handled ? null : new MessageId(outgoing.reverse(), answer.entry.longValue());
    }
  }

  private void readTransfers(Oracle oracle, TransactionReceipt receipt) throws IOException {
    for (var sent : TokenBridge.getTransferSentEvents(receipt)) {
      oracle.of(outgoing, sent.index.longValue()).isTransfer = true;
    }
    for (var refunded : TokenBridge.getTransferRefundedEvents(receipt)) {
      oracle.of(outgoing, refunded.index.longValue()).refund.state = Facts.Payment.PAID;
    }
    for (var delay : TokenBridge.getTransferDelayedEvents(receipt)) {
      // The event does not name its stream. Users send only their own chain's native token, so a
      // delayed payout of this chain's native token is a refund.
      boolean isRefund = callView(contracts.bridge().delayed(delay.id)).component1().equals(NATIVE);
      long index = delay.index.longValue();
      Facts.Payout payout =
          isRefund
              ? oracle.of(outgoing, index).refund
              : oracle.of(outgoing.reverse(), index).payout;
      payout.delay(delay.id.toString());
      delayed.put(delay.id, payout);
    }
    for (var released : TokenBridge.getDelayedReleasedEvents(receipt)) {
      delayed.get(released.id).state = Facts.Payment.PAID;
    }
    for (var cancelled : TokenBridge.getDelayedCancelledEvents(receipt)) {
      delayed.get(cancelled.id).state = Facts.Payment.CANCELLED;
    }
  }

  @Override
  public void close() {
    client.close();
    anvil.close();
  }
}
