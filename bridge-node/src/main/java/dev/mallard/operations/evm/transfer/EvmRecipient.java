package dev.mallard.operations.evm.transfer;

import dev.mallard.chain.evm.StateGas;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.RefusedException;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.IoFuture;
import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.operations.family.model.guide.QuoteCode;
import dev.mallard.operations.family.model.guide.StreamWarning;
import dev.mallard.operations.family.model.guide.TransferRequest;
import dev.mallard.operations.family.model.transfer.Inbound.Payment;
import dev.mallard.operations.family.model.transfer.Outbound;
import dev.mallard.picsou.internal.limit.ReadLimit;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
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
  /** The new storage slots of a transfer: its record, the escrow's account, and a token balance. */
  private static final int SEND_SLOTS = 3;

  /**
   * Returns the finding for a recipient that cannot be paid. The reason is given as a clause, and
   * made into a sentence.
   */
  public static Finding notAllowed(String reason) {
    return QuoteCode.RECIPIENT_NOT_ALLOWED.error(
        StreamWarning.sentence(reason), "Choose another recipient.");
  }

  /**
   * Checks the payout of a transfer that calls no recipient. If the request names a recipient, also
   * reads its balance, and checks that it could use the tokens.
   *
   * @param payout finds the obstacles to the carrier's payout
   */
  public Payment check(TransferRequest request, Outbound sent, ReadLimit.Read<List<Finding>> payout)
      throws IOException {
    Optional<BridgeAddress> recipient = request.recipient().map(AccountAddress::address);
    var balance = IoFuture.start(recipient, holder -> destination.balance(token, holder));
    var isContract =
        IoFuture.start(
            () -> recipient.isPresent() && destination.chain().isContract(recipient.get().toHex()));
    QuoteWarnings warnings = new QuoteWarnings(request.stream());
    warnings.found().addAll(payout.run());
    Optional<BigInteger> gasNeeded = Optional.empty();
    Optional<IOException> gasFailure = Optional.empty();
    // The gas check is skipped for the native token, because its recipient can pay for gas from it.
    if (recipient.isPresent()
        && warnings.found().stream()
            .noneMatch(warning -> warning.is(QuoteCode.RECIPIENT_NOT_ALLOWED))
        && isUsableEoa(
            recipient.get(), new StreamWarning(request.stream()), sent, isContract.get(), warnings)
        && !token.equals(BridgeAddress.ZERO)) {
      try {
        gasNeeded = gasNeeded(recipient.get());
      } catch (IOException unknown) {
        gasFailure = Optional.of(unknown);
      }
    }
    return new Payment(balance.get(), warnings.found(), gasNeeded, gasFailure);
  }

  /** Returns true if the recipient is an EOA on both chains, and otherwise adds a warning. */
  private boolean isUsableEoa(
      BridgeAddress recipient,
      StreamWarning stream,
      Outbound sent,
      boolean isContract,
      QuoteWarnings warnings)
      throws IOException {
    if (destination.file().hasContract(recipient) || recipient.equals(token)) {
      warnings.found().add(stream.bridgeContract(recipient.toHex()));
    } else if (isContract) {
      warnings.found().add(stream.contract(recipient.toHex()));
    } else if (sent.isRecipientContract().get()) {
      warnings.found().add(stream.onlyOnSource(recipient.toHex()));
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
    long slotSurcharge = destination.chain().stateGas().slot() - StateGas.PRAGUE.slot();
    long gas =
        TokenSender.SEND_GAS
            + SEND_SLOTS * slotSurcharge
            + (needsApproval ? TokenSender.APPROVE_GAS + slotSurcharge : 0);
    BigInteger needed =
        TokenSender.value(
            fee(), destination.chain().feePerGasWithMinimum().multiply(BigInteger.valueOf(gas)));
    return destination.balance(BridgeAddress.ZERO, recipient).compareTo(needed) < 0
        ? Optional.of(needed)
        : Optional.empty();
  }

  /**
   * Returns the fee for sending the token back. It is zero if the Outbox refuses to quote because
   * it has no price or a full backlog, so that only gas is counted.
   */
  private BigInteger fee() throws IOException {
    try {
      return returnFee.run();
    } catch (RefusedException refused) {
      return BigInteger.ZERO;
    }
  }
}
