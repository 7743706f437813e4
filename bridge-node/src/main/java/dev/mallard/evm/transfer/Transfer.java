package dev.mallard.evm.transfer;

import dev.mallard.chain.MessageId;
import dev.mallard.evm.client.ChainEnd;
import dev.mallard.evm.client.ChainFile;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.Step;
import dev.mallard.evm.client.TransactionPlan;
import dev.mallard.evm.message.MessageTracker;
import dev.mallard.evm.transfer.TransferCalls.Call;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.web3j.protocol.core.RemoteFunctionCall;
import org.web3j.protocol.core.methods.response.TransactionReceipt;

/**
 * Sends one token transfer from an account whose key is available. {@link MessageTracker} reports
 * its outcome.
 */
public final class Transfer {
  /**
   * The factor by which the quoted fee is overpaid. The price may rise before the transaction is
   * mined, and the bridge returns the excess.
   */
  private static final BigInteger FEES = BigInteger.TWO;

  private final ChainEnd here;
  private final TransferCalls calls;
  private @Nullable TransferSent sent;

  /**
   * Prepares a transfer without sending a transaction.
   *
   * @param here the source chain, with the sending account
   * @param there the destination's chain file
   */
  public Transfer(ChainEnd here, ChainFile there, TransferRequest request) {
    this.here = here;
    this.calls =
        new TransferCalls(here, there, request, BridgeAddress.fromHex(here.admin().address()));
  }

  /** Returns the bridge's current fee for this transfer, in wei. */
  public BigInteger fee() throws IOException {
    return calls.fee();
  }

  /** Returns the contract call that quotes the TokenBridge's fee. */
  static RemoteFunctionCall<BigInteger> quote(
      DeployedChain here, ChainFile there, long callGas, long dataBytes) {
    return here.bridge()
        .quote(there.number(), BigInteger.valueOf(callGas), BigInteger.valueOf(dataBytes));
  }

  /**
   * Returns the transaction's value in wei: twice the fee, plus the native tokens that are
   * transferred.
   */
  static BigInteger value(BigInteger fee, BigInteger sentWei) {
    return fee.multiply(FEES).add(sentWei);
  }

  /**
   * Returns a plan that sends the transfer, preceded by any approvals that an ERC-20 deposit needs.
   */
  public TransactionPlan work() throws IOException {
    return work(calls.list());
  }

  /**
   * Returns a plan for calls that {@link TransferCalls} has already listed, of which the last must
   * be the transfer.
   */
  public TransactionPlan work(List<Call> listed) {
    Call last = listed.getLast();
    List<Step> steps = new ArrayList<>();
    for (Call approval : listed.subList(0, listed.size() - 1)) {
      steps.add(new Step(approval.what(), approval.gas(), () -> make(approval)));
    }
    steps.add(
        new Step(
            last.what(),
            last.gas(),
            () -> sent != null,
            () -> sent = TransferSent.in(here.file(), make(last)).getFirst()));
    return new TransactionPlan(here.admin(), last.value(), steps);
  }

  private TransactionReceipt make(Call call) throws IOException {
    return here.chain().transact(here.admin(), call.to().toHex(), call.value(), call.data());
  }

  /** Returns the sent transfer. The plan must have been executed. */
  public TransferSent sent() {
    return Objects.requireNonNull(sent);
  }

  /**
   * Returns the message ID by which nodes and explorers know the transfer. The plan must have been
   * executed.
   */
  public MessageId id() {
    return sent().id();
  }
}
