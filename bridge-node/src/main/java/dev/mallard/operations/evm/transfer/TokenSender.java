package dev.mallard.operations.evm.transfer;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.evm.internal.contracts.Departure;
import dev.mallard.chain.evm.internal.contracts.Erc20Reader;
import dev.mallard.chain.evm.internal.contracts.GasPoolReader;
import dev.mallard.chain.evm.internal.contracts.TokenBridgeReader;
import dev.mallard.chain.evm.internal.contracts.TokenRouteReader;
import dev.mallard.chain.evm.internal.transactions.EncodedCall;
import dev.mallard.contracts.GasPool;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.Erc20Metadata;
import dev.mallard.operations.evm.client.EventLogs;
import dev.mallard.operations.evm.client.EvmCall;
import dev.mallard.operations.evm.client.RefusedException;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.family.TransferPlanner;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.Work;
import dev.mallard.operations.family.model.guide.TransferRequest;
import dev.mallard.operations.family.model.message.Lookup;
import dev.mallard.operations.family.model.transfer.ContractCall;
import dev.mallard.operations.family.model.transfer.SentTransfer;
import dev.mallard.operations.family.model.transfer.TransferPlan;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;
import org.web3j.abi.datatypes.Event;
import org.web3j.protocol.core.methods.response.Log;
import org.web3j.protocol.core.methods.response.TransactionReceipt;
import org.web3j.utils.Numeric;

/**
 * Plans and finds the transfers from an EVM chain. A transfer's calls are the same whether the
 * account's own key, a multisig's owners, a bundler or a sponsor submits them.
 */
public record TokenSender(DeployedChain source) {
  /** The least gas that the TokenBridge accepts for a transfer with data. */
  static final long CALL_GAS_MIN = 20_000;

  static final long APPROVE_GAS = 60_000;
  static final long SEND_GAS = 325_000;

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
    return source.read(
        source.bridgeReader().quote(BigInteger.valueOf(destination.value()), callGas, dataBytes));
  }

  /** Returns the current fee of a transfer's TokenBridge or route, in wei. */
  BigInteger fee(TransferRequest request, long callGas, long dataBytes) throws IOException {
    return request.route().isEmpty()
        ? fee(request.to(), callGas, dataBytes)
        : source.read(
            new TokenRouteReader(carrier(request)).quote(BigInteger.valueOf(request.to().value())));
  }

  /** Returns the contract that takes a transfer's tokens. */
  BridgeAddress carrier(TransferRequest request) {
    return request.route().orElse(source.file().bridge());
  }

  /**
   * Lists any approvals that the current allowance requires, then the transfer at the current fee.
   */
  public TransferPlan plan(TransferRequest request, ChainDescriptor destination)
      throws IOException {
    // Only a token that leaves its origin chain is locked in escrow. A wrapped token is burnt.
    boolean needsApproval =
        !request.isNativeToken()
            && source
                .read(source.bridgeReader().homeOf(request.token()))
                .filter(home -> home.chain().equals(source.id()))
                .isPresent();
    return plan(request, destination, needsApproval);
  }

  /**
   * Plans a transfer over the TokenBridge or a route, which may take the token without an approval.
   */
  public TransferPlan plan(
      TransferRequest request, ChainDescriptor destination, boolean needsApproval)
      throws IOException {
    String amount =
        request.isNativeToken()
            ? source.currency().exact(request.amount())
            : Erc20Metadata.read(source, request.token()).format(request.amount());
    List<ContractCall> calls = new ArrayList<>();
    if (needsApproval) {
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

  /** Returns the planner of one account's transfers. Its plans make exactly the listed calls. */
  public TransferPlanner from(Wallet wallet) {
    return new TransferPlanner() {

      @Override
      public Plan transfer(TransferPlan transfer, Consumer<SentTransfer> onSent) {
        ContractCall last = transfer.calls().getLast();
        List<Step> steps = new ArrayList<>();
        for (ContractCall approval : transfer.calls().subList(0, transfer.calls().size() - 1)) {
          steps.add(step(approval, _ -> {}));
        }
        steps.add(
            step(last, receipt -> onSent.accept(sentIn(receipt).getFirst()))
                .paying(transfer.identity()));
        return new Plan(wallet, last.value(), steps);
      }

      @Override
      public Plan buyGas(ContractCall purchase, Consumer<SentTransfer> onBought) {
        Step step = step(purchase, receipt -> boughtIn(receipt).forEach(onBought));
        return new Plan(
            wallet,
            purchase.value(),
            List.of(step.paying(purchase.to().toHex() + " " + purchase.data())));
      }

      private Step step(ContractCall call, Work.Handler<TransactionReceipt> onMined) {
        EvmCall send =
            wallet.call(call.to().toHex(), call.value(), call.data()).via(source.chain());
        return new Step(call.what(), call.gas(), send.then(onMined));
      }
    };
  }

  /** Finds the transfers that a mined transaction sent, including those from nested calls. */
  public Lookup<List<SentTransfer>> find(String transaction) throws IOException {
    Optional<TransactionReceipt> receipt = source.chain().receipt(transaction);
    return receipt.isPresent()
        ? new Lookup.Found<>(sentIn(receipt.get()))
        : new Lookup.Unavailable<>(
            "give the hash that a block explorer shows, not that of a Safe transaction or a user operation");
  }

  /** Returns the purchases from listed gas pools in a mined transaction. */
  public List<SentTransfer> findPurchases(String transaction) throws IOException {
    return source.chain().receipt(transaction).map(this::boughtIn).orElse(List.of());
  }

  /**
   * Returns the transfers that the TokenBridge or a listed route logged in a transaction. Their
   * {@code TransferSent} events have the same signature.
   */
  private List<SentTransfer> sentIn(TransactionReceipt receipt) {
    List<BridgeAddress> carriers = new ArrayList<>(source.file().applications().routes());
    carriers.add(source.file().bridge());
    return logs(receipt, carriers, TokenBridge.TRANSFERSENT_EVENT)
        .map(log -> sent(log, receipt, TokenBridgeReader.TRANSFER_DEPARTED.decode(log)))
        .toList();
  }

  private List<SentTransfer> boughtIn(TransactionReceipt receipt) {
    return logs(receipt, source.file().applications().gasPools(), GasPool.GASBOUGHT_EVENT)
        .map(log -> sent(log, receipt, GasPoolReader.GAS_BOUGHT.decode(log)))
        .toList();
  }

  private static Stream<Log> logs(
      TransactionReceipt receipt, List<BridgeAddress> contracts, Event event) {
    return receipt.getLogs().stream()
        .filter(
            log -> contracts.stream().anyMatch(contract -> EventLogs.isOf(log, contract, event)));
  }

  private SentTransfer sent(Log log, TransactionReceipt receipt, Departure event) {
    return new SentTransfer(
        new MessageId(
            new StreamId(source.id(), new RsmId(event.destination().longValueExact())),
            event.index()),
        event.sender(),
        receipt.getTransactionHash(),
        Optional.empty(),
        source.file().applications().routes().contains(BridgeAddress.fromHex(log.getAddress())));
  }

  private List<ContractCall> approvals(TransferRequest request, String amount) throws IOException {
    BridgeAddress sender = request.sender().orElseThrow().address();
    String spender = carrier(request).toHex();
    String name = request.route().isEmpty() ? "TokenBridge" : "route";
    BigInteger allowance =
        source.read(new Erc20Reader(request.token()).allowance(sender, carrier(request)));
    if (allowance.compareTo(request.amount()) >= 0) {
      return List.of();
    }
    ContractCall exact =
        approval(
            "approve exactly " + amount + " for the " + name + " " + spender,
            EncodedCall.toToken(
                request.token(), token -> token.approve(spender, request.amount())));
    if (allowance.signum() == 0 || isAccepted(sender, exact)) {
      return List.of(exact);
    }
    return List.of(
        approval(
            "reset the " + name + "'s allowance to 0, as this token requires",
            EncodedCall.toToken(request.token(), token -> token.approve(spender, BigInteger.ZERO))),
        exact);
  }

  private static ContractCall approval(String description, EncodedCall call) {
    return new ContractCall(
        description, call.contract(), BigInteger.ZERO, call.data(), APPROVE_GAS);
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
   * Returns the call of {@code send}. It names the sender explicitly as the refund address. Without
   * an explicit address, the TokenBridge uses its caller only if that caller signed the transaction
   * or has no code, which excludes contract wallets.
   */
  private ContractCall sendCall(TransferRequest request, String description) throws IOException {
    BigInteger destination = BigInteger.valueOf(request.to().value());
    String recipient = request.recipient().orElseThrow().address().toHex();
    BigInteger deadline = BigInteger.valueOf(request.deadlineSeconds());
    String refundTo = request.sender().orElseThrow().address().toHex();
    EncodedCall call =
        request.route().isPresent()
            ? EncodedCall.toRoute(
                carrier(request),
                route ->
                    route.send(
                        destination,
                        recipient,
                        request.amount(),
                        deadline,
                        refundTo,
                        BigInteger.ZERO))
            : source.bridgeCall(bridge ->
                bridge.send(
                    request.token().toHex(),
                    destination,
                    recipient,
                    request.amount(),
                    deadline,
                    BigInteger.valueOf(request.callGas()),
                    request.data().toArray(),
                    refundTo,
                    BigInteger.ZERO));
    return new ContractCall(
        description,
        carrier(request),
        value(fee(request, request.callGas(), request.data().size()), request.nativeAmount()),
        call.data(),
        SEND_GAS);
  }
}
