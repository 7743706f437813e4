package dev.mallard.cli.holder;

import com.fasterxml.jackson.annotation.JsonIgnore;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.TokenTransfer;
import dev.mallard.chain.model.Payout;
import dev.mallard.chain.model.TokenId;
import dev.mallard.cli.client.MessageLifecycle;
import dev.mallard.cli.client.TransferText;
import dev.mallard.node.api.json.Json;
import dev.mallard.node.api.json.TransferJson;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.claim.LoggedEntry;
import dev.mallard.operations.family.model.claim.TransferEntry;
import dev.mallard.operations.family.model.message.Arrival;
import dev.mallard.operations.family.model.message.Lookup;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.operations.family.model.traits.BridgeTraits;
import dev.mallard.operations.family.model.transfer.PayoutStatus;
import dev.mallard.operations.family.model.transfer.PayoutStatus.State;
import dev.mallard.operations.family.model.transfer.TransferAccounts;
import dev.mallard.operations.family.model.transfer.TransferRecord;
import dev.mallard.operations.flow.claim.ClaimChains;
import dev.mallard.operations.flow.message.MessageTrace;
import dev.mallard.operations.flow.route.RoutePair;
import dev.mallard.operations.flow.route.RoutedTransfer;
import dev.mallard.operations.flow.token.TokenCatalog;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.json.JsonMapper;

/** Reads a message's token transfer from its two chains. */
record TransferTrace(
    Chains opened,
    MessageId id,
    MessageTrace trace,
    ChainDescriptor source,
    ChainDescriptor destination) {
  /**
   * The fields of the {@code --json} report. A payout or refund is absent unless a chain shows it.
   *
   * @param transferError why the other fields may be incomplete
   * @param fromBridge whether this is one of the bridge's own messages, such as a validator set
   *     update
   * @param routed the stage of a token route's transfer
   */
  record Fields(
      Optional<TransferJson> transfer,
      Optional<State> payout,
      Optional<State> refund,
      Optional<String> transferError,
      @JsonIgnore TokenMetadata token,
      @JsonIgnore boolean fromBridge,
      @JsonIgnore Optional<RoutedTransfer.Stage> routed) {
    static final Fields NONE = withoutTokens(false);

    static final Fields UNLISTED =
        new Fields(
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.of(
                "the payout is unknown, because the chain files do not list the sending contract"
                    + " as a token route: see `mallard route list`"),
            TokenMetadata.UNKNOWN);

    Fields(
        Optional<TransferJson> transfer,
        Optional<State> payout,
        Optional<State> refund,
        Optional<String> transferError,
        TokenMetadata token) {
      this(transfer, payout, refund, transferError, token, false, Optional.empty());
    }

    static Fields withoutTokens(boolean fromBridge) {
      return new Fields(
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          TokenMetadata.UNKNOWN,
          fromBridge,
          Optional.empty());
    }

    private boolean awaitsRejection() {
      return routed
          .filter(stage ->
              stage instanceof RoutedTransfer.Unpaid || stage instanceof RoutedTransfer.Rejected)
          .isPresent();
    }

    private String nextStep(State state, MessageId id) {
      return routed
              .flatMap(RoutedTransfer.Stage::waiting)
              .filter(Payout::awaitsVerifier)
              .isPresent()
          ? " until the route's verifier confirms it"
          : advice(state, id);
    }

    List<String> lines(MessageId id) {
      List<String> lines = new ArrayList<>();
      if (fromBridge) {
        lines.add(MessageLifecycle.SYSTEM_LINE);
      }
      transfer.ifPresent(sent ->
          lines.add(
              "  transfer: "
                  + TransferText.of(JsonMapper.shared().readTree(Json.write(sent)), token)));
      payout.ifPresent(state ->
          lines.add(
              "  payout: "
                  + word(state)
                  + (refund.isEmpty() && !awaitsRejection() ? nextStep(state, id) : "")));
      refund.ifPresent(state -> lines.add("  refund: " + word(state) + nextStep(state, id)));
      switch (routed.orElse(null)) {
        case RoutedTransfer.Unpaid _ ->
            lines.add(MessageLifecycle.unrequestedRefundLine(id.toString()));
        case RoutedTransfer.Rejected sent ->
            lines.add("  refund: requested; the rejection " + sent.rejection() + " is in flight");
        case null, default -> {}
      }
      transferError.ifPresent(error -> lines.add("  " + error));
      return lines;
    }
  }

  private static String word(State state) {
    return state.name().toLowerCase(Locale.ROOT);
  }

  private static String advice(State state, MessageId id) {
    return state == State.PAID
        ? ""
        : "; see `mallard " + (state == State.DELAYED ? "release " : "claim ") + id + "`";
  }

  /**
   * Reads the transfer with its payout and refund. The fields are empty if the message carries no
   * tokens.
   */
  Fields read() {
    Optional<TransferJson> transfer = Optional.empty();
    Optional<State> refund = Optional.empty();
    TokenMetadata token = TokenMetadata.UNKNOWN;
    ClaimChains chains = new ClaimChains(opened, List.of(source, destination), Optional.empty());
    try {
      LoggedEntry entry = chains.log(id.stream()).at(id.index());
      Optional<RoutedTransfer> routed =
          RoutedTransfer.in(entry, chains.get(source.id()), chains.get(destination.id()));
      if (routed.isPresent()) {
        transfer =
            Optional.of(
                describe(entry.entry()).withRoute(routed.get().pair().source().route().address()));
        return ofRoute(transfer, routed.get());
      }
      Optional<TransferEntry> sent = chains.get(source.id()).tokenBridge().transferIn(entry);
      if (sent.isEmpty() && TokenTransfer.hasRouteForm(source.id(), entry.entry())) {
        return Fields.UNLISTED;
      }
      if (sent.isEmpty()) {
        return entry.entry().has(OutboxEntry.SYSTEM) ? Fields.withoutTokens(true) : Fields.NONE;
      }
      transfer = Optional.of(describe(entry.entry()));
      token = metadata(TokenTransfer.read(entry.entry().payload()).orElseThrow());
      refund = refund(chains, sent.get());
      return new Fields(transfer, payout(chains, sent.get()), refund, Optional.empty(), token);
    } catch (IOException unreadable) {
      return new Fields(
          transfer,
          Optional.empty(),
          refund,
          Optional.of(
              "could not check "
                  + (transfer.isEmpty() ? "whether it carries tokens: " : "its payout: ")
                  + unreadable.getMessage()),
          token);
    }
  }

  private Fields ofRoute(Optional<TransferJson> transfer, RoutedTransfer routed)
      throws IOException {
    RoutePair.End from = routed.pair().source();
    RoutedTransfer.Stage stage = routed.stage();
    Optional<State> payout =
        execution().isPresent() ? Optional.of(routed.payoutAt(stage).state()) : Optional.empty();
    Optional<State> refund =
        switch (stage) {
          case RoutedTransfer.RefundWaits _ -> Optional.of(State.DELAYED);
          case RoutedTransfer.Refunded _ -> Optional.of(State.PAID);
          default -> Optional.empty();
        };
    TokenMetadata token = from.chain().tokenBridge().metadata(from.custody().token());
    return new Fields(transfer, payout, refund, Optional.empty(), token, false, Optional.of(stage));
  }

  private TokenMetadata metadata(TokenTransfer transfer) {
    ChainDescriptor origin = transfer.homeChain() == source.id().value() ? source : destination;
    try {
      TokenCatalog catalog = TokenCatalog.open(opened, List.of(source, destination));
      return catalog.entry(new TokenId(origin.id(), transfer.homeToken())).metadata();
    } catch (IOException unreadable) {
      return TokenMetadata.UNKNOWN; // The amount is then shown in its smallest unit.
    }
  }

  private TransferJson describe(OutboxEntry entry) throws IOException {
    TokenTransfer transfer = TokenTransfer.read(entry.payload()).orElseThrow();

    Optional<Hash32> sentIn =
        trace.departure().found().map(mark -> Hash32.fromHex(mark.transaction()));
    Optional<TransferAccounts> accounts =
        opened
            .open(source)
            .tokenBridge()
            .recordOf(id, transfer.refundTo(), sentIn)
            .map(TransferRecord::accounts);
    BridgeTraits traits =
        new BridgeTraits(
            Map.of(
                source.id(),
                Families.of(source).traits().forNode(),
                destination.id(),
                Families.of(destination).traits().forNode()));
    return TransferJson.of(
        transfer,
        accounts
            .orElse(TransferAccounts.NONE)
            .withRecipient(TransferAccounts.of(entry).recipient()),
        id.stream(),
        traits);
  }

  private Optional<State> payout(ClaimChains chains, TransferEntry sent) throws IOException {
    if (trace.arrival().obstacle().isPresent()) {
      return waiting(chains.payouts(destination.id(), sent));
    }
    Optional<Arrival> executed = execution();
    if (executed.isEmpty()) {
      return Optional.empty();
    }
    PayoutStatus status = opened.open(destination).history().payout(id, executed.get().mark());
    if (status.state() == State.UNKNOWN) {
      throw new IOException("it was released or cancelled, but " + status.why());
    }
    return Optional.of(status.state());
  }

  private Optional<State> refund(ClaimChains chains, TransferEntry sent) throws IOException {

    if (!keepsRecords(source) && !keepsRecords(destination)) {
      // Between EVM chains no refund is looked up, so a transfer that was not executed is reported
      // with its outcome on the destination.
      return Optional.empty();
    }
    if (!keepsRecords(source)) {
      // A payout that waits on the source counts as this transfer's refund only if the transfer may
      // have failed. A transfer of the reverse stream can have the same index and owner.
      boolean mayHaveFailed = execution().isEmpty() && !(trace.arrival() instanceof Lookup.NotYet);
      return mayHaveFailed ? waiting(chains.payouts(source.id(), sent)) : Optional.empty();
    }
    return opened
        .open(source)
        .tokenBridge()
        .recordOf(id, sent.refundTo(), Optional.empty())
        .flatMap(TransferRecord::refund)
        .map(refund ->
            switch (refund.state()) {
              case RELEASED -> State.PAID;
              case LIMIT, PAUSE -> State.DELAYED;
              case CANCELLED -> State.CANCELLED;
            });
  }

  private Optional<Arrival> execution() {
    return trace.arrival().found().filter(arrival -> arrival.outcome() == Outcome.EXECUTED);
  }

  private static Optional<State> waiting(List<Payout> payouts) {
    return payouts.stream().findAny().map(_ -> State.DELAYED);
  }

  private static boolean keepsRecords(ChainDescriptor chain) {
    return Families.of(chain).tickets().isPresent();
  }
}
