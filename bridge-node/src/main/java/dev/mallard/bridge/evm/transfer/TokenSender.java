package dev.mallard.bridge.evm.transfer;

import static dev.mallard.bridge.evm.client.ContractViews.callView;

import dev.mallard.bridge.evm.client.ContractState;
import dev.mallard.bridge.evm.client.DeployedChain;
import dev.mallard.bridge.evm.client.Erc20Metadata;
import dev.mallard.bridge.evm.client.EventLogs;
import dev.mallard.bridge.evm.client.RefusedException;
import dev.mallard.bridge.evm.client.Wallet;
import dev.mallard.bridge.family.chain.ChainDescriptor;
import dev.mallard.bridge.family.model.Plan;
import dev.mallard.bridge.family.model.Step;
import dev.mallard.bridge.family.model.guide.TransferRequest;
import dev.mallard.bridge.family.model.message.Lookup;
import dev.mallard.bridge.family.model.transfer.ContractCall;
import dev.mallard.bridge.family.model.transfer.SentTransfer;
import dev.mallard.bridge.family.model.transfer.TransferPlan;
import dev.mallard.chain.MessageId;
import dev.mallard.contracts.BridgedToken;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.tuweni.bytes.Bytes;
import org.web3j.protocol.core.methods.response.TransactionReceipt;
import org.web3j.utils.Numeric;

/**
 * Builds, sends and finds the transfers from an EVM chain. A transfer's calls are the same whether
 * the account's own key, a multisig's owners, a bundler or a sponsor submits them.
 */
public record TokenSender(DeployedChain source) {
  /** The least gas that the TokenBridge accepts for a transfer with data. */
  static final long CALL_GAS_MIN = 20_000;

  private static final long APPROVE_GAS = 60_000;
  private static final long SEND_GAS = 325_000;

  /**
   * The factor by which the quoted fee is overpaid. The price may rise before the transaction is
   * mined, and the bridge returns the excess.
   */
  private static final BigInteger FEE_MULTIPLIER = BigInteger.TWO;

  /**
   * Returns the transaction's value in wei: twice the fee, plus the native tokens that are
   * transferred.
   */
  public static BigInteger value(BigInteger fee, BigInteger sentWei) {
    return fee.multiply(FEE_MULTIPLIER).add(sentWei);
  }

  /** Returns the bridge's current fee for a transfer, in wei. */
  public BigInteger fee(RsmId destination, long callGas, long dataBytes) throws IOException {
    return callView(
        source
            .bridge()
            .quote(
                BigInteger.valueOf(destination.value()),
                BigInteger.valueOf(callGas),
                BigInteger.valueOf(dataBytes)));
  }

  /**
   * Lists any approvals that the current allowance requires, then the transfer at the current fee.
   */
  public TransferPlan plan(TransferRequest request, ChainDescriptor destination)
      throws IOException {
    String amount =
        request.isNativeToken()
            ? source.currency().exact(request.amount())
            : Erc20Metadata.read(source, request.token()).format(request.amount());
    List<ContractCall> calls = new ArrayList<>();
    // Only a token that leaves its origin chain is locked in escrow. A wrapped token is burnt.
    if (!request.isNativeToken()
        && ContractState.homeOf(source.bridge(), request.token().toHex())
            .chain()
            .equals(source.number())) {
      calls.addAll(approvals(request, amount));
    }
    // An address of more than 20 bytes travels as the data of a call ([AVM-7]).
    Bytes account = request.recipient().orElseThrow().bytes();
    ContractCall send =
        sendCall(
            account.size() > BridgeAddress.ADDRESS_BYTES
                ? request.withCall(CALL_GAS_MIN, account)
                : request,
            TransferPlan.describe(request, amount, destination));
    calls.add(send);
    return new TransferPlan(request, send.what(), send.value(), calls);
  }

  /**
   * Returns a plan that makes exactly the listed calls, and passes on the transfer in the last
   * one's receipt.
   */
  public Plan send(Wallet wallet, TransferPlan transfer, Consumer<SentTransfer> onSent) {
    ContractCall last = transfer.calls().getLast();
    List<Step> steps = new ArrayList<>();
    for (ContractCall approval : transfer.calls().subList(0, transfer.calls().size() - 1)) {
      steps.add(new Step(approval.what(), approval.gas(), () -> submit(wallet, approval)));
    }
    steps.add(
        new Step(
                last.what(),
                last.gas(),
                () -> onSent.accept(sentIn(submit(wallet, last)).getFirst()))
            .paying(transfer.identity()));
    return new Plan(wallet, last.value(), steps);
  }

  private TransactionReceipt submit(Wallet wallet, ContractCall call) throws IOException {
    return source.chain().transact(wallet, call.to().toHex(), call.value(), call.data());
  }

  /** Finds the transfers that a mined transaction sent, including those from nested calls. */
  public Lookup<List<SentTransfer>> find(String transaction) throws IOException {
    Optional<TransactionReceipt> receipt = source.chain().receipt(transaction);
    return receipt.isPresent()
        ? new Lookup.Found<>(sentIn(receipt.get()))
        : new Lookup.Unavailable<>(
            "give the hash that a block explorer shows, not that of a Safe transaction or a user operation");
  }

  private List<SentTransfer> sentIn(TransactionReceipt receipt) {
    return EventLogs.of(receipt.getLogs(), source.file().bridge(), TokenBridge.TRANSFERSENT_EVENT)
        .stream()
        .map(TokenBridge::getTransferSentEventFromLog)
        .map(event ->
            new SentTransfer(
                new MessageId(
                    new StreamId(source.id(), new RsmId(event.destination.longValueExact())),
                    event.index.longValueExact()),
                BridgeAddress.fromHex(event.sender),
                receipt.getTransactionHash(),
                Optional.empty()))
        .toList();
  }

  private List<ContractCall> approvals(TransferRequest request, String amount) throws IOException {
    BridgeAddress sender = request.sender().orElseThrow().address();
    BridgedToken token = source.token(request.token());
    String bridge = source.file().bridge().toHex();
    BigInteger allowance = callView(token.allowance(sender.toHex(), bridge));
    if (allowance.compareTo(request.amount()) >= 0) {
      return List.of();
    }
    ContractCall exact =
        approval(
            request.token(),
            "approve exactly " + amount + " for the TokenBridge " + bridge,
            token.approve(bridge, request.amount()).encodeFunctionCall());
    if (allowance.signum() == 0 || isAccepted(sender, exact)) {
      return List.of(exact);
    }
    return List.of(
        approval(
            request.token(),
            "reset the TokenBridge's allowance to 0, as this token requires",
            token.approve(bridge, BigInteger.ZERO).encodeFunctionCall()),
        exact);
  }

  private static ContractCall approval(BridgeAddress token, String description, String data) {
    return new ContractCall(description, token, BigInteger.ZERO, data, APPROVE_GAS);
  }

  /**
   * Returns whether the token accepts an approval in a simulation. A token refuses by reverting or
   * by returning false; USDT returns no data when it accepts.
   */
  private boolean isAccepted(BridgeAddress sender, ContractCall approval) throws IOException {
    try {
      String returnData =
          source.chain().call(sender.toHex(), approval.to().toHex(), approval.data());
      return Numeric.cleanHexPrefix(returnData).isEmpty()
          || Numeric.toBigInt(returnData).signum() != 0;
    } catch (RefusedException reverted) {
      return false;
    }
  }

  /**
   * Returns the call of {@code TokenBridge.send}. It names the sender explicitly as the refund
   * address. Without an explicit address, the TokenBridge uses its caller only if that caller
   * signed the transaction or has no code, which excludes contract wallets.
   */
  private ContractCall sendCall(TransferRequest request, String description) throws IOException {
    String data =
        source
            .bridge()
            .send(
                request.token().toHex(),
                BigInteger.valueOf(request.to().value()),
                request.recipient().orElseThrow().address().toHex(),
                request.amount(),
                BigInteger.valueOf(request.deadlineSeconds()),
                BigInteger.valueOf(request.callGas()),
                request.data().toArray(),
                request.sender().orElseThrow().address().toHex(),
                BigInteger.ZERO)
            .encodeFunctionCall();
    return new ContractCall(
        description,
        source.file().bridge(),
        value(fee(request.to(), request.callGas(), request.data().size()), request.nativeAmount()),
        data,
        SEND_GAS);
  }
}
