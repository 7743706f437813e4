package dev.mallard.node.api.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.TokenTransfer;
import dev.mallard.chain.TransferDelay;
import dev.mallard.node.store.index.MessageRecord;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.Family;
import dev.mallard.operations.family.model.traits.BridgeTraits;
import dev.mallard.operations.family.model.traits.ChainTraits;
import dev.mallard.operations.family.model.transfer.TransferAccounts;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/** A token transfer, as the OpenAPI schema {@code Transfer} defines it. */
public record TransferJson(
    Token token,
    BigInteger amount,
    BridgeAddress sender,
    BridgeAddress recipient,
    BridgeAddress refundTo,
    boolean hasCall,
    Optional<BridgeAddress> route,
    Optional<Delay> waits,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean wasDelayed,
    Optional<String> claim,
    Optional<BridgeAddress> ticket,
    Optional<Display> display) {
  /**
   * The placeholder {@code id} of a payout that a token route has delayed. Clients of earlier
   * releases require an id, and pass it to the TokenBridge. The TokenBridge numbers its payouts
   * from 1, so 0 names none of them.
   */
  private static final String NO_BRIDGE_PAYOUT = "0";

  record Token(long homeChain, BridgeAddress homeToken, Optional<String> asset) {}

  record Delay(
      RsmId chain,
      Optional<String> until,
      Optional<Long> untilMillis,
      String why,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean isConfirmed,
      Optional<BridgeAddress> route,
      Optional<String> routePayout,
      String id,
      Optional<BridgeAddress> payout,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean isUnpayable) {}

  record Display(Optional<String> sender, Optional<String> recipient, Optional<String> refundTo) {}

  /** Converts a transfer to its JSON form, without the state of its payout or refund. */
  public static TransferJson of(
      TokenTransfer transfer, TransferAccounts accounts, StreamId stream, BridgeTraits traits) {
    ChainTraits source = traits.of(stream.source());
    ChainTraits destination = traits.of(stream.destination());
    ChainTraits origin = transfer.homeChain() == stream.source().value() ? source : destination;
    Optional<String> sender = family(source).longAccount(accounts.sender());
    Optional<String> owner = family(source).longAccount(accounts.refundTo());
    Optional<String> recipient =
        family(destination)
            .longAccount(accounts.recipient())
            .filter(text ->
                destination
                    .notation()
                    .parseAddress(text)
                    .equals(Optional.of(transfer.recipient())));
    return new TransferJson(
        new Token(transfer.homeChain(), transfer.homeToken(), origin.assetId(transfer.homeToken())),
        transfer.amount(),
        sender.flatMap(source.notation()::parseAddress).orElse(transfer.sender()),
        transfer.recipient(),
        owner.flatMap(source.notation()::parseAddress).orElse(transfer.refundTo()),
        transfer.hasCall()
            && family(destination).traits().accountBytes() == BridgeAddress.ADDRESS_BYTES,
        Optional.empty(),
        Optional.empty(),
        /* wasDelayed= */ false,
        Optional.empty(),
        family(source).tickets().map(_ -> transfer.refundTo()),
        sender.or(() -> owner).or(() -> recipient).map(_ -> new Display(sender, recipient, owner)));
  }

  /** Returns a copy that names the token route's contract which has sent the transfer. */
  public TransferJson withRoute(BridgeAddress source) {
    return new TransferJson(
        token,
        amount,
        sender,
        recipient,
        refundTo,
        hasCall,
        Optional.of(source),
        waits,
        wasDelayed,
        claim,
        ticket,
        display);
  }

  /**
   * Returns a copy with the transfer's progress: a payout or refund that is still delayed, whether
   * a delayed one was released, and the result of a request for a refund ({@code claimResult}). It
   * also names the token route that sent the transfer, if any.
   */
  TransferJson withProgress(
      MessageRecord message, Optional<String> claimResult, BridgeTraits traits) {
    Optional<Delay> open =
        message.delayedOn().map(chain -> delay(message, chain, traits.of(chain)));
    boolean isReleased =
        message
            .status()
            .delay()
            .filter(d -> d.state() == TransferDelay.State.RELEASED && !d.wasPaidAtOnce())
            .isPresent();
    return new TransferJson(
        token,
        amount,
        sender,
        recipient,
        refundTo,
        hasCall,
        message.routeOn(message.stream().source()),
        open,
        isReleased,
        claimResult,
        ticket,
        display);
  }

  private Delay delay(MessageRecord message, RsmId chain, ChainTraits traits) {
    TransferDelay delay = message.status().delay().orElseThrow();
    boolean isVerifier = delay.awaitsVerifier() || delay.isConfirmed();
    Optional<Long> until = Json.unlessZero(delay.untilMillis()).filter(_ -> !isVerifier);
    boolean isRefund = chain.equals(message.stream().source());
    Optional<BridgeAddress> holder = message.routeOn(chain);
    String number = Long.toString(TransferDelay.numberOf(delay.id()));
    return new Delay(
        chain,
        until.map(Json::timeOfMillis),
        until,
        isVerifier ? "verifier" : Json.word(delay.state()),
        delay.isConfirmed(),
        holder,
        holder.map(_ -> number),
        holder.isPresent() ? NO_BRIDGE_PAYOUT : number,
        isRefund
            ? ticket
            : family(traits)
                .tickets()
                .map(names -> names.ofPayout(new MessageId(message.stream(), message.index()))),
        // Only an Algorand transfer has a ticket, the name of its record in the TokenBridge. That
        // record is in state PAUSE if the refund could not be paid.
        isRefund && delay.state() == TransferDelay.State.PAUSE && ticket.isPresent());
  }

  boolean involves(BridgeAddress account) {
    return List.of(sender, recipient, refundTo).contains(account)
        || ticket.filter(name -> TransferAccounts.isTicketOf(name, account)).isPresent();
  }

  private static Family family(ChainTraits chain) {
    return chain.family().flatMap(Families::named).orElse(Families.all().getFirst());
  }
}
