package dev.mallard.operations.algorand.node;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.algorand.AlgorandProvider;
import dev.mallard.chain.algorand.internal.algod.Holding;
import dev.mallard.chain.algorand.internal.contracts.model.Deposits;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.algorand.internal.contracts.model.StreamBox;
import dev.mallard.chain.algorand.internal.contracts.model.TokenBox;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.model.TokenId;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.IoFuture;
import dev.mallard.operations.family.model.guide.Quote;
import dev.mallard.operations.family.model.guide.QuoteCode;
import dev.mallard.operations.family.model.guide.QuoteRequest;
import dev.mallard.operations.family.model.guide.StreamWarning;
import dev.mallard.operations.family.model.guide.TransferRequest;
import dev.mallard.operations.family.model.transfer.Outbound;
import dev.mallard.operations.family.model.trust.SetTrust;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Applies the rules of the TokenBridge's {@code send} to a transfer from Algorand ([AVM-6]). */
public record AlgorandOutbound(AssetRoute route) {
  // The sizes of a transfer's payload to an EVM chain and to another Algorand network. They must
  // match the TokenBridge's arrivals.py.
  private static final int EVM_PAYLOAD_BYTES = 100;
  private static final int ALGORAND_PAYLOAD_BYTES = 152;

  /** Returns the source's part of a quote. */
  public Outbound quote(TransferRequest transfer, int accountBytes, IoFuture<SetTrust> trust) {
    return new Outbound(
        AlgorandProvider.FAMILY,
        new TokenId(route.origin().chain(), route.origin().token()),
        transfer.amount().multiply(route.token().scale()),
        ShortAddresses.ofApplication(route.reader().client().id()),
        BigInteger.valueOf(route.peer().arrivalGas()),
        isPaused(),
        /* isRecipientContract= */ IoFuture.start(() ->
            AssetRoute.addressOf(transfer.recipient())
                .filter(account -> route.reader().isBridgeAccount(account))
                .isPresent()),
        trust,
        IoFuture.start(() -> cost(transfer, accountBytes)));
  }

  private boolean isPaused() {
    return route.state().pausedUntil().isPresent();
  }

  private Outbound.Cost cost(TransferRequest transfer, int accountBytes) throws IOException {
    List<Finding> warnings = new ArrayList<>();
    Optional<Quote.Price> price = price(transfer, accountBytes, warnings);
    if (transfer.amount().bitLength() > Long.SIZE) {
      warnings.add(
          QuoteCode.AMOUNT_TOO_LARGE.error(
              "An amount on Algorand has at most 64 bits.", "Send less."));
    }
    boolean isDeposit = route.origin().chain().equals(transfer.from());
    if (isDeposit && !isPaused() && route.state().heldUntil().isPresent()) {
      warnings.add(new StreamWarning(transfer.stream()).sourcePaused());
    }
    if (isDeposit && !route.isAlgo()) {
      checkEscrow(warnings);
    }
    Optional<Address> sender = AssetRoute.addressOf(transfer.sender());
    Optional<BigInteger> balance = Optional.empty();
    if (sender.isPresent()) {
      BigInteger spendable = BigInteger.valueOf(route.account(sender.get()).spendable());
      balance =
          Optional.of(
              route.isAlgo() ? spendable : checkHolding(sender.get(), transfer.amount(), warnings));
      price
          .map(Quote.Price::value)
          .filter(value -> spendable.compareTo(value) < 0)
          .map(MessageTerms::lowBalance)
          .ifPresent(warnings::add);
    } else if (transfer.sender().isPresent()) {
      warnings.add(
          QuoteCode.SENDER_INCOMPLETE.error(
              "The sender is no account on " + chainLabel(transfer.from()) + ".",
              "Name it by its Algorand address of 58 characters."));
    }
    return new Outbound.Cost(price, balance, Optional.empty(), Optional.empty(), warnings);
  }

  private Optional<Quote.Price> price(
      TransferRequest transfer, int accountBytes, List<Finding> warnings) {
    int bytes =
        accountBytes == BridgeAddress.ADDRESS_BYTES ? EVM_PAYLOAD_BYTES : ALGORAND_PAYLOAD_BYTES;
    MessageTerms message =
        new MessageTerms(
            new QuoteRequest.OfMessage(
                transfer.from(),
                transfer.to(),
                route.peer().arrivalGas(),
                OutboxEntry.RECEIPT,
                bytes,
                Optional.empty(),
                Optional.empty()),
            route.state());
    StreamBox stream = route.state().outgoing();
    boolean isExit = stream.isAnnounced() || stream.isAnnouncedThere();
    if (stream.segments() >= (isExit ? 2L : 1L) * MessageTerms.SEGMENTS_MAX) {
      warnings.add(message.backlog());
      return Optional.empty();
    }
    BigInteger messageFee = isExit ? message.exitFee() : message.fee();
    BigInteger deposit = BigInteger.valueOf(Deposits.RECORD);
    BigInteger fee = messageFee.add(deposit);
    // The payment includes the message's fee twice, in case that fee doubles before the transfer is
    // sent. The storage deposit cannot change, and needs no margin.
    BigInteger value =
        fee.add(messageFee).add(route.isAlgo() ? transfer.amount() : BigInteger.ZERO);
    return Optional.of(new Quote.Price(fee, value, Optional.of(deposit)));
  }

  private void checkEscrow(List<Finding> warnings) throws IOException {
    Holding escrow = route.escrow();
    if (escrow.isFrozen()) {
      warnings.add(route.escrowFrozen());
    }
    Predicate<TokenBox> isShort = token -> escrow.amount().compareTo(token.required()) < 0;
    // The token's box was read before the escrow's balance, and a payout in between would look like
    // a shortfall. So the box is read again to confirm one.
    if (isShort.test(route.token())
        && route.reader().token(route.origin()).filter(isShort).isPresent()) {
      warnings.add(
          QuoteCode.ESCROW_SHORT.error(
              ("The escrow of asset " + route.token().asset())
                  + " has a shortfall, so the bridge accepts no deposits of it.",
              "Ask the asset's issuer; `mallard audit` shows the shortfall."));
    }
  }

  /** Returns the sender's balance of the asset, and adds a warning if it is too low or frozen. */
  private BigInteger checkHolding(Address sender, BigInteger amount, List<Finding> warnings)
      throws IOException {
    Optional<Holding> holding = route.holding(sender);
    BigInteger balance = holding.map(Holding::amount).orElse(BigInteger.ZERO);
    String subject = "The account's holding of asset " + route.token().asset();
    if (balance.compareTo(amount) < 0) {
      warnings.add(QuoteCode.BALANCE.error(subject + " does not cover the amount.", "Send less."));
    }
    if (holding.filter(Holding::isFrozen).isPresent()) {
      warnings.add(
          QuoteCode.SENDER_FROZEN.error(subject + " is frozen.", "Ask the issuer to unfreeze it."));
    }
    return balance;
  }
}
