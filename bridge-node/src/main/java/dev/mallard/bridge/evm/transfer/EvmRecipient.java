package dev.mallard.bridge.evm.transfer;

import static dev.mallard.bridge.family.chain.ChainNames.chainLabel;

import dev.mallard.bridge.evm.client.DeployedChain;
import dev.mallard.bridge.evm.client.RefusedException;
import dev.mallard.bridge.family.model.IoFunction;
import dev.mallard.bridge.family.model.IoFuture;
import dev.mallard.bridge.family.model.account.AccountAddress;
import dev.mallard.bridge.family.model.guide.Quote.Warning;
import dev.mallard.bridge.family.model.guide.TransferRequest;
import dev.mallard.bridge.family.model.transfer.Inbound.Payment;
import dev.mallard.bridge.family.model.transfer.Outbound;
import dev.mallard.picsou.internal.limit.ReadLimit;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Checks that a transfer's recipient on an EVM chain can receive a token, and can send it back.
 *
 * @param needsApproval whether sending the token back needs an ERC-20 approval
 * @param returnFee reads the fee of sending it back
 */
public record EvmRecipient(
    DeployedChain destination,
    BridgeAddress token,
    boolean needsApproval,
    ReadLimit.Read<BigInteger> returnFee) {
  /**
   * Reads the recipient's balance, and checks the recipient if the request names one.
   *
   * @param known the obstacles that do not depend on the recipient
   * @param refusal returns why the carrier would refuse to pay a recipient
   */
  public Payment check(
      TransferRequest request,
      Outbound sent,
      List<Warning> known,
      IoFunction<BridgeAddress, Optional<String>> refusal)
      throws IOException {
    Optional<BridgeAddress> recipient = request.recipient().map(AccountAddress::address);
    var balance = IoFuture.start(recipient, holder -> destination.balance(token, holder));
    QuoteWarnings warnings = new QuoteWarnings(request.stream());
    warnings.found().addAll(known);
    Optional<BigInteger> gasNeeded = Optional.empty();
    Optional<IOException> gasFailure = Optional.empty();
    if (recipient.isPresent() && !request.isCall()) {
      // A recipient that gets the native token has gas.
      if (isUsableEoa(recipient.get(), request.from(), sent, refusal, warnings)
          && !token.equals(BridgeAddress.ZERO)) {
        try {
          gasNeeded = gasNeeded(recipient.get());
        } catch (IOException unknown) {
          gasFailure = Optional.of(unknown);
        }
      }
    } else if (recipient.isPresent() && !destination.chain().hasCode(recipient.get().toHex())) {
      // An EOA with delegated code (EIP-7702) counts as a contract only if the transfer calls it.
      warnings.noContract(recipient.get());
    }
    return new Payment(balance.get(), warnings.found(), gasNeeded, gasFailure);
  }

  /** Returns true if the recipient is an EOA that can be paid, and otherwise adds a warning. */
  private boolean isUsableEoa(
      BridgeAddress recipient,
      RsmId source,
      Outbound sent,
      IoFunction<BridgeAddress, Optional<String>> refusal,
      QuoteWarnings warnings)
      throws IOException {
    IoFuture<Boolean> isContract =
        IoFuture.start(() -> destination.chain().isContract(recipient.toHex()));
    Optional<String> reason = refusal.apply(recipient);
    if (reason.isPresent()) {
      warnings.add(
          "recipient-not-allowed",
          QuoteWarnings.sentence(reason.get()),
          "Choose another recipient.",
          true);
    } else if (isContract.get()) {
      warnings.add(
          "recipient-is-a-contract",
          recipient.toHex() + " is a contract, and is not notified when tokens arrive.",
          "Make sure that it can transfer them.",
          false);
    } else if (sent.isRecipientContract().get()) {
      warnings.add(
          "recipient-is-a-contract",
          String.format(
              Locale.ROOT,
              "%s is a contract on %s, but not on %s: tokens sent to it there may be lost.",
              recipient.toHex(),
              chainLabel(source),
              chainLabel(destination.id())),
          "Choose an account that you control on " + chainLabel(destination.id()) + ".",
          false);
    } else {
      return true;
    }
    return false;
  }

  /**
   * Returns the balance that sending the token back needs at current prices, if the recipient has
   * less. Returns empty if gas is free.
   */
  private Optional<BigInteger> gasNeeded(BridgeAddress recipient) throws IOException {
    if (destination.chain().feePerGas().signum() == 0) {
      return Optional.empty();
    }
    long gas = TokenSender.SEND_GAS + (needsApproval ? TokenSender.APPROVE_GAS : 0);
    BigInteger needed =
        TokenSender.value(
            fee(), destination.chain().feePerGasWithMinimum().multiply(BigInteger.valueOf(gas)));
    return destination.balance(BridgeAddress.ZERO, recipient).compareTo(needed) < 0
        ? Optional.of(needed)
        : Optional.empty();
  }

  /** An Outbox without a price, or with a full backlog, names no fee. Only gas counts then. */
  private BigInteger fee() throws IOException {
    try {
      return returnFee.run();
    } catch (RefusedException refused) {
      return BigInteger.ZERO;
    }
  }
}
