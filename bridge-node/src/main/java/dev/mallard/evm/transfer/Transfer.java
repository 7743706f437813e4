package dev.mallard.evm.transfer;

import dev.mallard.chain.MessageId;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.WritableChain;
import dev.mallard.evm.message.MessageTracker;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.family.chain.Plan;
import dev.mallard.family.chain.Step;
import dev.mallard.family.transfer.ContractCall;
import dev.mallard.family.transfer.SentTransfer;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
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
  private static final BigInteger FEE_MULTIPLIER = BigInteger.TWO;

  private final WritableChain source;
  private final TransferCalls calls;
  private @Nullable SentTransfer sent;

  /**
   * Prepares a transfer without sending a transaction.
   *
   * @param source the source chain, with the sending account
   * @param destination the destination's chain file
   */
  public Transfer(WritableChain source, ChainDescriptor destination, TransferRequest request) {
    this.source = source;
    this.calls =
        new TransferCalls(
            source, destination, request, BridgeAddress.fromHex(source.wallet().address()));
  }

  /** Returns the bridge's current fee for this transfer, in wei. */
  public BigInteger fee() throws IOException {
    return calls.fee();
  }

  /** Returns the contract call that quotes the TokenBridge's fee. */
  static RemoteFunctionCall<BigInteger> quote(
      DeployedChain source, RsmId destination, long callGas, long dataBytes) {
    return source
        .bridge()
        .quote(
            BigInteger.valueOf(destination.value()),
            BigInteger.valueOf(callGas),
            BigInteger.valueOf(dataBytes));
  }

  /**
   * Returns the transaction's value in wei: twice the fee, plus the native tokens that are
   * transferred.
   */
  static BigInteger value(BigInteger fee, BigInteger sentWei) {
    return fee.multiply(FEE_MULTIPLIER).add(sentWei);
  }

  /**
   * Returns a plan that sends the transfer, preceded by any approvals that an ERC-20 deposit needs.
   */
  public Plan plan() throws IOException {
    return plan(calls.list());
  }

  /**
   * Returns a plan for calls that {@link TransferCalls} has already listed, of which the last must
   * be the transfer.
   */
  public Plan plan(List<ContractCall> listed) {
    ContractCall last = listed.getLast();
    List<Step> steps = new ArrayList<>();
    for (ContractCall approval : listed.subList(0, listed.size() - 1)) {
      steps.add(new Step(approval.what(), approval.gas(), () -> submit(approval)));
    }
    steps.add(
        new Step(
            last.what(),
            last.gas(),
            () -> sent != null,
            () -> sent = TransferSent.in(source.file(), submit(last)).getFirst()));
    return new Plan(source.wallet(), last.value(), steps);
  }

  private TransactionReceipt submit(ContractCall call) throws IOException {
    return source.chain().transact(source.wallet(), call.to().toHex(), call.value(), call.data());
  }

  /** Returns the sent transfer. The plan must have been executed. */
  public SentTransfer sent() {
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
