package dev.mallard.algorand.audit;

import dev.mallard.algorand.audit.Reserves.Reserve;
import dev.mallard.algorand.token.Assets;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.PayloadHash;
import dev.mallard.chain.algorand.internal.algod.Asset;
import dev.mallard.chain.algorand.internal.app.ShortAddresses;
import dev.mallard.chain.algorand.internal.token.Origin;
import dev.mallard.chain.algorand.internal.token.RouteBox;
import dev.mallard.chain.algorand.internal.token.TokenBox;
import dev.mallard.chain.algorand.internal.token.TransferBox;
import dev.mallard.chain.algorand.internal.token.TransferBox.State;
import dev.mallard.family.model.audit.OpenItem;
import dev.mallard.family.model.audit.TokenAccounts;
import dev.mallard.family.model.audit.TokenAccounts.Escrow;
import dev.mallard.family.model.audit.TokenAccounts.IssuerAction;
import dev.mallard.family.model.audit.TokenAccounts.Payout;
import dev.mallard.family.model.audit.TokenAccounts.Supply;
import dev.mallard.family.model.audit.TokenEntry;
import dev.mallard.family.model.token.RateLimit;
import dev.mallard.family.model.token.TokenMetadata;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The accounts of Algorand's TokenBridge after one round ([AVM-6], [AVM-7], [AVM-8]). */
final class AlgorandTokenAccounts {
  private final TokenBoxes boxes;
  private final Reserves reserves;
  private final AlgorandStreams streams;
  private final Instant time;
  private final RsmId local;
  private final RsmId remote;
  private final List<TokenEntry.Transfer> transfers = new ArrayList<>();
  private final Set<Hash32> refundable = new HashSet<>();
  private final Map<Hash32, Hash32> refundsByCause = new HashMap<>();

  AlgorandTokenAccounts(TokenBoxes boxes, Reserves reserves, AlgorandStreams streams, Instant time)
      throws IOException {
    this.boxes = boxes;
    this.reserves = reserves;
    this.streams = streams;
    this.time = time;
    this.local = streams.ends().outgoing().source();
    this.remote = streams.ends().outgoing().destination();
    for (TransferBox sent :
        Stream.concat(boxes.transfers().stream(), boxes.payouts().stream()).toList()) {
      if (sent.chain().equals(remote) && sent.state() != State.DELAYED_ARRIVAL) {
        Hash32 refund = TokenAccounts.refundId(sent.index(), sent.payloadHash());
        transfers.add(
            new TokenEntry.Transfer(sent.index(), sent.entryHash(), refund, boxes.amountOf(sent)));
        if (sent.state() == State.SENT) {
          refundable.add(refund);
          refundsByCause.put(sent.cause(), refund);
        }
      }
    }
  }

  TokenAccounts read() throws IOException {
    return new TokenAccounts(
        ShortAddresses.ofApplication(reserves.bridge().id()),
        boxes.registered(local, remote),
        boxes.registered(remote, remote),
        delayedPayouts(),
        List.copyOf(transfers),
        Map.copyOf(refundsByCause),
        PayloadHash.SHA_256,
        /* checksRefunds= */ true,
        /* voidUntil= */ 0);
  }

  Escrow escrow(BridgeAddress token) throws IOException {
    Origin origin = new Origin(local, token);
    Optional<String> id = Assets.assetOf(token).stream().mapToObj(Long::toString).findFirst();
    TokenBox box = boxes.token(origin).orElse(null);
    if (box == null) {
      BigInteger none = BigInteger.ZERO;
      return new Escrow(id, none, none, none, Optional.empty(), Optional.empty(), List.of());
    }
    Reserve reserve = reserves.of(origin, box);
    BigInteger amount =
        boxes.route(origin, remote).map(RouteBox::available).orElse(BigInteger.ZERO);
    return new Escrow(
        id,
        amount,
        boxes.totalEscrow(origin).subtract(amount),
        reserve.balance(),
        limit(origin, box),
        box.asset() == 0 ? Optional.empty() : issuerAction(box, reserve),
        reserve
            .asset()
            .map(asset -> Assets.issuerWarnings(asset, reserves.bridge().address()))
            .orElse(List.of()));
  }

  private static Optional<IssuerAction> issuerAction(TokenBox box, Reserve reserve) {
    if (reserve.asset().isEmpty()) {
      return Optional.of(IssuerAction.DESTROYED);
    }
    if (reserve.isFrozen()) {
      return Optional.of(IssuerAction.FROZEN);
    }
    return reserve.balance().compareTo(box.required()) < 0
        ? Optional.of(IssuerAction.CLAWED_BACK)
        : Optional.empty();
  }

  /** Units that a holder has sent to the application without a call still count as issued. */
  Optional<Supply> supply(BridgeAddress token) throws IOException {
    Origin origin = new Origin(remote, token);
    TokenBox box = boxes.token(origin).orElse(null);
    if (box == null) {
      return Optional.empty();
    }
    Reserve reserve = reserves.of(origin, box);
    Asset asset =
        reserve
            .asset()
            .orElseThrow(
                () -> new IOException("algod did not return the wrapped asset " + box.asset()));
    List<String> controllers = new ArrayList<>();
    asset.manager().ifPresent(role -> controllers.add("the manager " + role));
    asset.freeze().ifPresent(role -> controllers.add("the freeze address " + role));
    asset.clawback().ifPresent(role -> controllers.add("the clawback address " + role));
    BigInteger issued = asset.total().subtract(reserve.balance().min(box.required()));
    return Optional.of(
        new Supply(
            ShortAddresses.ofApplication(box.asset()),
            Optional.of(Long.toString(box.asset())),
            TokenMetadata.sanitize(asset.symbol()),
            asset.decimals() + box.droppedDecimals(),
            issued.multiply(box.scale()),
            limit(origin, box),
            controllers));
  }

  private Optional<RateLimit> limit(Origin origin, TokenBox box) {
    BigInteger scale = box.scale();
    return boxes
        .route(origin, remote)
        .filter(route -> route.capacity().signum() != 0)
        .map(route -> Assets.limitAt(route, time.getEpochSecond()))
        .map(limit ->
            new RateLimit(
                limit.capacity().multiply(scale),
                limit.perSecond().multiply(scale),
                limit.room().multiply(scale)));
  }

  private List<Payout> delayedPayouts() throws IOException {
    List<Payout> payouts = new ArrayList<>();
    for (TransferBox payout : boxes.payouts()) {
      if (payout.state() != State.UNFUNDED_REFUND) {
        payouts.add(
            new Payout(
                ShortAddresses.ofApplication(payout.asset()),
                boxes.amountOf(payout).units(),
                payout.chain().equals(remote),
                Optional.empty()));
      }
    }
    return payouts;
  }

  List<OpenItem> openItems() throws IOException {
    List<OpenItem> items = new ArrayList<>(streams.overflowed());
    boxes.kept().forEach(hash -> items.add(new OpenItem.KeptEntry(hash)));
    for (TransferBox payout : boxes.payouts()) {
      if (payout.state() == State.UNFUNDED_REFUND && payout.chain().equals(remote)) {
        items.add(new OpenItem.UnfundedRefund(boxes.amountOf(payout)));
      }
    }
    return items;
  }

  boolean isRefundable(Hash32 refund) {
    return refundable.contains(refund);
  }

  boolean isKept(OutboxEntry answer) {
    return boxes
        .kept()
        .contains(new KeccakAccumulator().entryHash(streams.ends().outgoing().reverse(), answer));
  }
}
