package dev.mallard.algorand.transfer;

import static dev.mallard.algorand.account.AlgorandAccounts.algo;

import dev.mallard.algorand.account.AlgodEndpoint;
import dev.mallard.algorand.client.AlgorandChain;
import dev.mallard.algorand.client.AlgorandWallet;
import dev.mallard.algorand.message.EventSearch;
import dev.mallard.algorand.token.AlgorandTokenView;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.algorand.internal.algod.Block;
import dev.mallard.chain.algorand.internal.app.Deposits;
import dev.mallard.chain.algorand.internal.token.Origin;
import dev.mallard.chain.algorand.internal.token.Tickets;
import dev.mallard.chain.algorand.internal.token.TokenEvent;
import dev.mallard.chain.algorand.internal.token.TokenReader;
import dev.mallard.chain.algorand.internal.token.TransferBox;
import dev.mallard.chain.algorand.internal.tx.Transaction;
import dev.mallard.family.chain.Plan;
import dev.mallard.family.chain.Step;
import dev.mallard.family.message.ChainLocation;
import dev.mallard.family.message.Lookup;
import dev.mallard.family.transfer.PayoutStatus;
import dev.mallard.family.transfer.PayoutStatus.State;
import dev.mallard.family.transfer.SentTransfer;
import dev.mallard.family.transfer.TransferClient;
import dev.mallard.family.transfer.TransferDraft;
import dev.mallard.family.transfer.TransferOrder;
import dev.mallard.guide.Quote;
import dev.mallard.keys.AccountKey;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Sends and finds the transfers of an Algorand network. */
record AlgorandTransferClient(AlgorandChain chain, TokenReader tokens) implements TransferClient {

  @Override
  public TransferDraft draft(TransferOrder order, Quote quote) {
    return new AlgorandTransferDraft(chain, tokens, order, quote.price());
  }

  /** The application checks no recipient, so only the destination's terms can. */
  @Override
  public Optional<List<Quote.Warning>> localWarnings(TransferOrder order) {
    return Optional.empty();
  }

  @Override
  public Plan optIn(AccountKey key, BridgeAddress token) throws IOException {
    long asset = AlgorandTokenView.assetOf(token).orElseThrow();
    AlgorandWallet wallet = chain.wallet(key);
    String symbol = new AlgorandTokenView(chain, tokens).metadata(token).symbol();
    List<Transaction> calls = List.of(Transaction.optIn(wallet.signer(), asset));
    long unfunded =
        Math.max(0, Deposits.ACCOUNT - chain.algod().account(wallet.address()).amount());
    Step step =
        new Step(
            ("opt in to asset " + asset + (symbol.isEmpty() ? "" : " (" + symbol + ")"))
                + (", which raises its minimum balance by " + algo(Transaction.ASSET_DEPOSIT)),
            AlgodEndpoint.cost(calls, chain.algod().transactionParams()) + unfunded,
            () -> asset == 0 || chain.algod().holding(wallet.address(), asset).isPresent(),
            () -> wallet.execute(chain.apps(), calls));
    return wallet.plan(chain.id().toString(), List.of(step));
  }

  @Override
  public Optional<List<SentTransfer>> find(String reference) throws IOException {
    return new TransferSearch(chain, tokens).find(reference);
  }

  @Override
  public String searchAdvice() throws IOException {
    return ("chain " + chain.id() + " is at round " + chain.algod().status().lastRound())
        + ", and finds a transaction id for only 1,000 rounds, but a ticket at any time";
  }

  @Override
  public PayoutStatus payout(MessageId id, ChainLocation executed) throws IOException {
    RsmId source = id.stream().source();
    Optional<TransferBox> waiting = tokens.payout(Tickets.ofArrival(source, id.index()));
    if (waiting.isPresent()) {
      return new PayoutStatus(State.DELAYED, whyDelayed(waiting.get()));
    }
    // A payout without a box was either made or cancelled, and only an event tells which.
    Function<Block, Optional<State>> end =
        block ->
            block.transactions().stream()
                .flatMap(entry -> TokenEvent.of(tokens.client(), entry.transaction()).stream())
                .filter(event -> event.chain().equals(source) && event.index() == id.index())
                .flatMap(event -> finalState(event).stream())
                .findFirst();
    Lookup<State> state = new EventSearch(chain).from(executed.block(), end);
    return new PayoutStatus(state.found().orElse(State.UNKNOWN), state.obstacle().orElse(""));
  }

  private static Optional<State> finalState(TokenEvent event) {
    return switch (event) {
      case TokenEvent.Paid paid when !paid.isRefund() -> Optional.of(State.PAID);
      case TokenEvent.Cancelled cancelled when !cancelled.isRefund() ->
          Optional.of(State.CANCELLED);
      default -> Optional.empty();
    };
  }

  private String whyDelayed(TransferBox payout) throws IOException {
    long now = chain.time().getEpochSecond();
    if (chain.reader().stream(payout.chain())
        .filter(box -> box.value().payoutsResumeAt() > now)
        .isPresent()) {
      return "until the pause ends";
    }
    Origin origin =
        tokens.wrappedBy(payout.asset()).orElse(Origin.ofAsset(chain.id(), payout.asset()));
    boolean isLimited =
        tokens
            .route(origin, payout.chain())
            .filter(route -> route.capacity().signum() > 0)
            .isPresent();
    return isLimited && payout.readyAt() > now
        ? "for the rate limit, until " + Instant.ofEpochSecond(payout.readyAt())
        : "until an account releases it";
  }

  /** Block times lag after a halt, so they are compared only with each other. */
  @Override
  public Optional<Duration> overdue(MessageId id) throws IOException {
    if (chain.reader().stream(id.stream().destination())
        .filter(box -> box.value().count() >= id.index())
        .isEmpty()) {
      return Optional.empty();
    }
    return new EventSearch(chain).age(id, OVERDUE);
  }

  @Override
  public void close() {}
}
