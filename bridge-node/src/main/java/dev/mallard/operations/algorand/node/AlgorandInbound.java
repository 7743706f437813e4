package dev.mallard.operations.algorand.node;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;
import static dev.mallard.operations.family.chain.ChainNames.chainTitle;

import dev.mallard.chain.algorand.internal.algod.Account;
import dev.mallard.chain.algorand.internal.algod.Asset;
import dev.mallard.chain.algorand.internal.algod.Holding;
import dev.mallard.chain.algorand.internal.contracts.model.Deposits;
import dev.mallard.chain.algorand.internal.contracts.model.RouteBox;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.operations.algorand.client.AlgorandChain;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.guide.QuoteCode;
import dev.mallard.operations.family.model.guide.StreamWarning;
import dev.mallard.operations.family.model.guide.TransferRequest;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.operations.family.model.transfer.Inbound;
import dev.mallard.operations.family.model.transfer.Inbound.Payment;
import dev.mallard.operations.family.model.transfer.Inbound.Precision;
import dev.mallard.operations.family.model.transfer.LimitBucket;
import dev.mallard.operations.family.model.transfer.Outbound;
import dev.mallard.operations.family.model.trust.SetTrust;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;

/** Predicts why the TokenBridge would reject or delay a transfer to Algorand ([AVM-7], [AVM-8]). */
public record AlgorandInbound(AssetRoute route) {
  /** Returns the destination's part of a quote. */
  public Inbound quote(TransferRequest transfer, Outbound sent, SetTrust trust) throws IOException {
    BigInteger amount = sent.originUnits().divide(route.token().scale());
    Payment recipient = checkRecipient(transfer, sent, amount);
    List<Finding> warnings = new ArrayList<>();
    checkHold(transfer, amount).ifPresent(warnings::add);
    checkFunds(transfer, amount).ifPresent(warnings::add);
    warnings.addAll(recipient.warnings());
    return new Inbound(
        ShortAddresses.ofApplication(route.token().asset()),
        Optional.of(Long.toString(route.token().asset())),
        precision(),
        amount,
        route.state().pausedUntil().isPresent() || route.state().heldUntil().isPresent(),
        limit(),
        canDelay(),
        /* isCalled= */ false,
        trust,
        new Payment(recipient.balance(), warnings));
  }

  private Optional<Precision> precision() {
    int dropped = route.token().droppedDecimals();
    return dropped == 0
        ? Optional.empty()
        : Optional.of(
            new Precision(
                route.asset().map(Asset::decimals).orElse(0),
                dropped,
                route.asset().map(Asset::symbol).orElse("")));
  }

  private Optional<LimitBucket> limit() {
    RouteBox limit = route.traffic();
    if (limit.capacity().signum() == 0) {
      return Optional.empty();
    }
    long seconds = route.state().blockTime().getEpochSecond() - limit.since();
    UnaryOperator<BigInteger> drained =
        level -> LimitBucket.drained(level, limit.perSecond(), seconds);
    return Optional.of(
        new LimitBucket(
            limit.capacity(),
            limit.perSecond(),
            drained.apply(limit.used()),
            limit.queued().map(drained),
            /* isExact= */ true));
  }

  private boolean canDelay() {
    return route.peer().freeSlots() != 0;
  }

  /**
   * Returns an error if the administrator has put payouts on hold, and the TokenBridge has no
   * prepaid storage left in which this transfer's payout could wait. Returns empty if the rate
   * limit would delay the payout too, because the quote then already has a warning.
   */
  private Optional<Finding> checkHold(TransferRequest transfer, BigInteger amount) {
    if (route.state().heldUntil().isEmpty()
        || canDelay()
        || limit().filter(limit -> limit.delaySeconds(amount) > 0).isPresent()) {
      return Optional.empty();
    }
    return Optional.of(
        QuoteCode.LIMIT_FULL.error(
            ("Payouts are paused on " + chainLabel(transfer.to()))
                + ", which has no free slot for another delayed payout.",
            "Send later, or pay for more slots with `mallard token slots`."));
  }

  private Optional<Finding> checkFunds(TransferRequest transfer, BigInteger amount)
      throws IOException {
    StreamWarning stream = new StreamWarning(transfer.stream());
    boolean isWrapped = route.origin().chain().equals(transfer.from());
    if (amount.compareTo(route.traffic().available()) > 0) {
      return Optional.of(isWrapped ? aboveReserve() : stream.aboveEscrow());
    }
    if (isWrapped || route.isAlgo()) {
      return Optional.empty();
    }
    Holding escrow = route.escrow();
    if (escrow.amount().compareTo(amount) < 0) {
      return Optional.of(stream.escrowCannotPay());
    }
    return escrow.isFrozen() ? Optional.of(route.escrowFrozen()) : Optional.empty();
  }

  private Finding aboveReserve() {
    TokenMetadata unit =
        route
            .asset()
            .map(asset -> new TokenMetadata("", asset.symbol(), OptionalInt.of(asset.decimals())))
            .orElse(TokenMetadata.UNKNOWN);
    return QuoteCode.AMOUNT_TOO_LARGE.error(
        "The amount exceeds the unissued supply of asset " + route.token().asset() + ".",
        "Send at most " + unit.format(route.traffic().available()) + ".");
  }

  private Payment checkRecipient(TransferRequest transfer, Outbound sent, BigInteger amount)
      throws IOException {
    if (transfer.recipient().isEmpty()) {
      return new Payment(Optional.empty(), List.of());
    }
    Optional<Address> recipient = AssetRoute.addressOf(transfer.recipient());
    if (recipient.isEmpty()) {
      return refused(
          QuoteCode.RECIPIENT_INCOMPLETE,
          chainTitle(transfer.to()) + " cannot pay a 20-byte address or an application id.",
          "Name the recipient by its Algorand address of 58 characters.");
    }
    if (recipient.get().equals(Address.ZERO) || route.reader().isBridgeAccount(recipient.get())) {
      return refused(
          QuoteCode.RECIPIENT_NOT_ALLOWED,
          recipient.get() + " is the zero address or an account of the bridge.",
          "Choose another recipient.");
    }
    if (sent.isRecipientContract().get()) {
      return new Payment(
          Optional.empty(),
          List.of(new StreamWarning(transfer.stream()).onlyOnSource(recipient.get().toString())));
    }
    return route.isAlgo()
        ? checkMinimum(recipient.get(), amount)
        : checkHolding(recipient.get(), transfer.to());
  }

  private static Payment refused(QuoteCode code, String text, String remedy) {
    return new Payment(Optional.empty(), List.of(code.error(text, remedy)));
  }

  private Payment checkMinimum(Address recipient, BigInteger amount) throws IOException {
    Account account = route.account(recipient);
    BigInteger missing =
        BigInteger.valueOf(Math.max(account.minBalance(), Deposits.ACCOUNT) - account.amount());
    List<Finding> warnings = new ArrayList<>();
    if (amount.compareTo(missing) < 0) {
      warnings.add(
          QuoteCode.RECIPIENT_BELOW_MINIMUM.error(
              recipient + " is a new or closed account, and would stay below its minimum balance.",
              "Send at least " + AlgorandChain.ALGO.exact(missing) + "."));
    }
    return new Payment(Optional.of(BigInteger.valueOf(account.amount())), warnings);
  }

  private Payment checkHolding(Address recipient, RsmId chain) throws IOException {
    long asset = route.token().asset();
    Optional<Holding> holding = route.holding(recipient);
    List<Finding> warnings = new ArrayList<>();
    if (holding.isEmpty()) {
      boolean isClosed = route.account(recipient).amount() == 0;
      warnings.add(
          QuoteCode.RECIPIENT_NOT_OPTED_IN.error(
              recipient
                  + (isClosed ? " is a new or closed account, and" : "")
                  + (" has not opted in to asset " + asset + "."),
              (isClosed ? "Its owner must fund it with ALGO, and opt in" : "Its owner must opt in")
                  + (" with a wallet or `mallard token opt-in "
                      + asset
                      + " --at "
                      + chain
                      + "`.")));
    }
    if (holding
        .map(Holding::isFrozen)
        .or(() -> route.asset().map(Asset::isFrozenByDefault))
        .orElse(false)) {
      warnings.add(
          QuoteCode.RECIPIENT_FROZEN.error(
              "Asset " + asset + " is frozen for " + recipient + ".",
              "Ask its issuer to unfreeze it, or choose another recipient."));
    }
    return new Payment(holding.map(Holding::amount), warnings);
  }
}
