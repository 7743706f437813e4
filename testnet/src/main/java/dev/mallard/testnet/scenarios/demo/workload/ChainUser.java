package dev.mallard.testnet.scenarios.demo.workload;

import static dev.mallard.testnet.harness.Wrappers.callView;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.evm.StateGas;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.TestToken;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.testnet.harness.state.NetworkPlan;
import dev.mallard.testnet.harness.state.NetworkState.Side;
import dev.mallard.testnet.scenarios.demo.fault.Victims;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import org.web3j.abi.datatypes.Event;
import org.web3j.protocol.core.RemoteFunctionCall;
import org.web3j.protocol.core.methods.response.Log;
import org.web3j.protocol.core.methods.response.TransactionReceipt;
import org.web3j.tx.Contract;
import org.web3j.utils.Numeric;

/**
 * The test user's account on one EVM chain of a local network, with access to the bridge's
 * contracts on that chain.
 */
public final class ChainUser implements AutoCloseable {
  /** The maximum fee that a message may pay the Outbox, in wei. The Outbox refunds the excess. */
  public static final BigInteger FEE_MAX = BigInteger.TEN.pow(17);

  private static final long MESSAGE_GAS = 500_000;

  /**
   * The deployment code of a recipient contract that logs the payload of {@code onMessageDelivered}
   * under topic 0. Its runtime code is {@code calldatacopy(0, 164, n); log1(0, n, 0)}, where {@code
   * n = calldataload(132)}.
   */
  private static final String RECORDER = "6c5f6084358060a45f375fa100005f52600d6013f3";

  private final Side side;
  private final ChainClient chain;
  private final Wallet wallet;
  private final List<String> sent = new ArrayList<>();
  private final StateGas stateGas;

  /** Connects through a chain node that no demo kills. */
  public ChainUser(Side side) throws IOException {
    this.side = side;
    this.chain =
        ChainClient.open(side.chainId(), side.chainNodeOf(Victims.spared(side.stakes())).rpcUrl());
    this.wallet = Wallet.open(chain, NetworkPlan.USER);
    this.stateGas = chain.node().stateGasAhead();
  }

  public Side side() {
    return side;
  }

  public ChainClient chain() {
    return chain;
  }

  public Wallet wallet() {
    return wallet;
  }

  Outbox outbox() {
    return chain.load(Outbox::load, side.deployed().outbox());
  }

  public TokenBridge bridge() {
    return chain.load(TokenBridge::load, side.deployed().bridge());
  }

  public TestToken token(String address) {
    return chain.load(TestToken::load, address);
  }

  /**
   * Adapts a gas limit that suffices under Ethereum's Prague fork to this chain's price of storage.
   * Fixed limits are needed because the chain cannot estimate the user's transactions, which depend
   * on others that are still pending.
   */
  public long gasLimit(long underPrague) {
    return stateGas.reprice(underPrague);
  }

  /** Submits a transaction without waiting for its receipt, and returns its hash. */
  public String send(String to, BigInteger wei, String data, long gas) throws IOException {
    String transaction = chain.send(wallet, to, wei, data, gas);
    sent.add(transaction);
    return transaction;
  }

  /**
   * Submits a contract call that sends a message, with {@link #FEE_MAX} as its value, and returns
   * the transaction hash without waiting.
   */
  public String sendWithFee(Contract to, RemoteFunctionCall<?> call) throws IOException {
    return send(to.getContractAddress(), FEE_MAX, call.encodeFunctionCall(), gasLimit(MESSAGE_GAS));
  }

  /**
   * Calls the Outbox directly to send a message with a receipt requested, and returns the
   * transaction hash without waiting.
   */
  public String sendMessage(long destination, String recipient, long gasLimit, byte[] payload)
      throws IOException {
    return sendMessage(destination, recipient, gasLimit, OutboxEntry.RECEIPT, payload);
  }

  /** Sends a message with the given flags of {@link OutboxEntry}, without waiting. */
  public String sendMessage(
      long destination, String recipient, long gasLimit, int entryFlags, byte[] payload)
      throws IOException {
    Outbox outbox = outbox();
    BigInteger to = BigInteger.valueOf(destination);
    BigInteger gas = BigInteger.valueOf(gasLimit);
    BigInteger flags = BigInteger.valueOf(entryFlags);
    return sendWithFee(
        outbox, outbox.send(to, recipient, gas, flags, BigInteger.ZERO, payload, FEE_MAX));
  }

  /**
   * Returns whether all messages to the given chain have got their receipts. The Outbox holds a
   * message's fee until then, so this checks that it holds no fees for that chain.
   */
  public boolean hasAllReceipts(long destination) throws IOException {
    return callView(outbox().feesHeld(BigInteger.valueOf(destination))).signum() == 0;
  }

  /**
   * Deploys a recipient that accepts every message and logs its payload, and returns its address.
   */
  public String deployRecorder() throws IOException {
    return chain.deploy(wallet, RECORDER, List.of());
  }

  /**
   * Returns the logs of a contract from {@link #deployRecorder}, from the given block on. The data
   * of each log is a message's payload.
   */
  public List<Log> recorded(String recorder, long fromBlock) throws IOException {
    return chain.logs(recorder, "0x" + "00".repeat(32), fromBlock);
  }

  /** Returns all logs of the given event that the Inbox has emitted. */
  public List<Log> inboxLogs(Event event) throws IOException {
    return chain.logs(side.deployed().inbox(), event, 0);
  }

  /** Returns the epoch of the newest remote validator set that the Inbox has accepted. */
  public long trustedEpoch() throws IOException {
    return Inbox.getTableTakenUpEventFromLog(inboxLogs(Inbox.TABLETAKENUP_EVENT).getLast())
        .epoch
        .longValue();
  }

  /** Waits for a transaction's receipt and returns it, even if the transaction reverted. */
  TransactionReceipt awaitMined(String transaction) throws IOException {
    try {
      return chain.awaitReceipt(transaction);
    } catch (IOException failed) {
      return chain.receipt(transaction).orElseThrow(() -> failed);
    }
  }

  /** Returns the gas fees, in wei, of all transactions submitted with {@link #send}. */
  BigInteger gasPaid() throws IOException {
    BigInteger sum = BigInteger.ZERO;
    for (String transaction : sent) {
      TransactionReceipt receipt = awaitMined(transaction);
      sum =
          sum.add(receipt.getGasUsed().multiply(Numeric.toBigInt(receipt.getEffectiveGasPrice())));
    }
    return sum;
  }

  @Override
  public void close() {
    chain.close();
  }
}
