package dev.mallard.evm.transfer;

import static dev.mallard.evm.client.ContractViews.callView;

import dev.mallard.contracts.BridgedToken;
import dev.mallard.evm.client.ContractState;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.Erc20Metadata;
import dev.mallard.evm.client.RefusedException;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.family.quote.SetTrust;
import dev.mallard.family.quote.TrustWarnings;
import dev.mallard.family.transfer.ContractCall;
import dev.mallard.guide.Quote;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.web3j.utils.Numeric;

/**
 * Builds the contract calls with which an account makes a transfer. The calls are the same whether
 * the account's own key, a multisig's owners, a bundler or a sponsor submits them.
 *
 * @param source the source chain
 * @param destination the destination's chain file
 */
public record TransferCalls(
    DeployedChain source,
    ChainDescriptor destination,
    TransferRequest request,
    BridgeAddress sender) {
  private static final long APPROVE_GAS = 60_000;
  private static final long SEND_GAS = 325_000;

  /** Returns the bridge's current fee for this transfer, in wei. */
  public BigInteger fee() throws IOException {
    return callView(
        Transfer.quote(source, destination.id(), request.callGas(), request.data().size()));
  }

  /**
   * Returns the warnings that can be derived from the source chain alone, for use when the
   * destination is unreachable.
   */
  public List<Quote.Warning> localWarnings() throws IOException {
    SetTrust set = new EvmTransferTerms(source).trust(destination.id()).get();
    return TrustWarnings.of(set, Optional.empty(), isDeposit());
  }

  /**
   * Returns whether the token leaves its origin chain and is therefore locked in escrow. A wrapped
   * token is burnt instead.
   */
  private boolean isDeposit() throws IOException {
    return ContractState.homeOf(source.bridge(), request.token().toHex())
        .chain()
        .equals(source.number());
  }

  /**
   * Returns the calls in order: any approvals that the current allowance requires, then the
   * transfer.
   */
  public List<ContractCall> list() throws IOException {
    return list(request.recipient().toHex());
  }

  /** Returns the calls, with descriptions that name the recipient by the given text. */
  public List<ContractCall> list(String recipientText) throws IOException {
    String amount =
        request.isNativeToken()
            ? source.currency().exact(request.amount())
            : Erc20Metadata.read(source, request.token()).format(request.amount());
    List<ContractCall> calls = new ArrayList<>();
    if (!request.isNativeToken() && isDeposit()) {
      calls.addAll(approvals(amount));
    }
    calls.add(send(amount, recipientText));
    return calls;
  }

  private List<ContractCall> approvals(String amount) throws IOException {
    BridgedToken token = source.token(request.token());
    String bridge = source.file().bridge().toHex();
    BigInteger allowance = callView(token.allowance(sender.toHex(), bridge));
    if (allowance.compareTo(request.amount()) >= 0) {
      return List.of();
    }
    ContractCall exact =
        approval(
            "approve exactly " + amount + " for the TokenBridge " + bridge,
            token.approve(bridge, request.amount()).encodeFunctionCall());
    if (allowance.signum() == 0 || isAccepted(exact)) {
      return List.of(exact);
    }
    return List.of(
        approval(
            "reset the TokenBridge's allowance to 0, as this token requires",
            token.approve(bridge, BigInteger.ZERO).encodeFunctionCall()),
        exact);
  }

  private ContractCall approval(String description, String data) {
    return new ContractCall(description, request.token(), BigInteger.ZERO, data, APPROVE_GAS);
  }

  /**
   * Returns whether the token accepts an approval in a simulation. A token refuses by reverting or
   * by returning false; USDT returns no data when it accepts.
   */
  private boolean isAccepted(ContractCall approval) throws IOException {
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
  private ContractCall send(String amount, String recipientText) throws IOException {
    String data =
        source
            .bridge()
            .send(
                request.token().toHex(),
                BigInteger.valueOf(destination.id().value()),
                request.recipient().toHex(),
                request.amount(),
                BigInteger.valueOf(request.deadlineSeconds()),
                BigInteger.valueOf(request.callGas()),
                request.data().toArray(),
                sender.toHex(),
                BigInteger.ZERO)
            .encodeFunctionCall();
    return new ContractCall(
        "send " + amount + " to " + recipientText + " on " + destination.label(),
        source.file().bridge(),
        Transfer.value(fee(), request.isNativeToken() ? request.amount() : BigInteger.ZERO),
        data,
        SEND_GAS);
  }
}
