package dev.mallard.app.cli.holder;

import com.fasterxml.jackson.annotation.JsonIgnore;
import dev.mallard.app.client.MessageLifecycle;
import dev.mallard.app.client.TransferText;
import dev.mallard.bridge.family.Chains;
import dev.mallard.bridge.family.Families;
import dev.mallard.bridge.family.chain.ChainDescriptor;
import dev.mallard.bridge.family.model.claim.LoggedEntry;
import dev.mallard.bridge.family.model.claim.Payout;
import dev.mallard.bridge.family.model.claim.TransferEntry;
import dev.mallard.bridge.family.model.message.Arrival;
import dev.mallard.bridge.family.model.message.Lookup;
import dev.mallard.bridge.family.model.token.TokenId;
import dev.mallard.bridge.family.model.token.TokenMetadata;
import dev.mallard.bridge.family.model.traits.BridgeTraits;
import dev.mallard.bridge.family.model.transfer.PayoutStatus;
import dev.mallard.bridge.family.model.transfer.PayoutStatus.State;
import dev.mallard.bridge.family.model.transfer.TransferAccounts;
import dev.mallard.bridge.family.model.transfer.TransferRecord;
import dev.mallard.bridge.flow.claim.ClaimChains;
import dev.mallard.bridge.flow.message.MessageTrace;
import dev.mallard.bridge.flow.token.TokenCatalog;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.TokenTransfer;
import dev.mallard.node.api.json.Json;
import dev.mallard.node.api.json.TransferJson;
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
   * @param fromBridge whether the message is a system entry
   */
  record Fields(
      Optional<TransferJson> transfer,
      Optional<State> payout,
      Optional<State> refund,
      Optional<String> transferError,
      @JsonIgnore TokenMetadata token,
      @JsonIgnore boolean fromBridge) {
    static final Fields NONE = withoutTokens(false);

    Fields(
        Optional<TransferJson> transfer,
        Optional<State> payout,
        Optional<State> refund,
        Optional<String> transferError,
        TokenMetadata token) {
      this(transfer, payout, refund, transferError, token, false);
    }

    static Fields withoutTokens(boolean fromBridge) {
      return new Fields(
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          TokenMetadata.UNKNOWN,
          fromBridge);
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
          lines.add("  payout: " + word(state) + (refund.isEmpty() ? advice(state, id) : "")));
      refund.ifPresent(state -> lines.add("  refund: " + word(state) + advice(state, id)));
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

  /** Returns no fields if the message carries no tokens. */
  Fields read() {
    Optional<TransferJson> transfer = Optional.empty();
    Optional<State> refund = Optional.empty();
    TokenMetadata token = TokenMetadata.UNKNOWN;
    ClaimChains chains = new ClaimChains(opened, List.of(source, destination), Optional.empty());
    try {
      LoggedEntry entry = chains.log(id.stream()).at(id.index());
      Optional<TransferEntry> sent = chains.get(source.id()).tokenBridge().transferIn(entry);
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
      // Between EVM chains, the state of a transfer that was not executed stays its outcome.
      return Optional.empty();
    }
    if (!keepsRecords(source)) {
      // An arrival of the reverse stream can have the same index and owner.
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
    return Families.of(chain).traits().capabilities().keepsTransferRecords();
  }
}
