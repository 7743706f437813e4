package dev.mallard.algorand.transfer;

import static dev.mallard.algorand.account.AlgorandAccounts.algo;

import dev.mallard.algorand.account.AlgorandAccounts;
import dev.mallard.algorand.client.AlgorandChain;
import dev.mallard.algorand.client.AlgorandWallet;
import dev.mallard.algorand.token.AlgorandTokenView;
import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.algod.PendingTransaction;
import dev.mallard.chain.algorand.internal.plan.Plan.Ready;
import dev.mallard.chain.algorand.internal.token.Tickets;
import dev.mallard.chain.algorand.internal.token.TokenClient;
import dev.mallard.chain.algorand.internal.token.TokenReader;
import dev.mallard.chain.algorand.internal.tx.Transaction;
import dev.mallard.chain.algorand.internal.tx.TransactionId;
import dev.mallard.chain.algorand.internal.tx.TransactionParams;
import dev.mallard.family.chain.Plan;
import dev.mallard.family.chain.Step;
import dev.mallard.family.transfer.ContractCall;
import dev.mallard.family.transfer.SentTransfer;
import dev.mallard.family.transfer.TransferDraft;
import dev.mallard.family.transfer.TransferOrder;
import dev.mallard.guide.Quote;
import dev.mallard.keys.AccountKey;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.security.SecureRandom;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A transfer from Algorand. It has one nonce, so the TokenBridge accepts at most one of the groups
 * that are signed for it ([AVM-6]). Planning a group signs it, so that begins only after the user
 * has confirmed.
 */
final class AlgorandTransferDraft implements TransferDraft {
  /** How long the group stays valid. Its outcome is certain afterwards. */
  private static final int VALID_ROUNDS = 50;

  /** An estimate of the group's fees on an uncongested network, in microALGO. */
  private static final long NETWORK_FEES = 10_000;

  private final AlgorandChain chain;
  private final TokenReader tokens;
  private final TransferOrder order;
  private final Optional<Quote.Price> price;
  private final long nonce = new SecureRandom().nextLong(Long.MAX_VALUE);
  private @Nullable SentTransfer sent;

  AlgorandTransferDraft(
      AlgorandChain chain, TokenReader tokens, TransferOrder order, Optional<Quote.Price> price) {
    this.chain = chain;
    this.tokens = tokens;
    this.order = order;
    this.price = price;
  }

  @Override
  public Optional<TransferDraft.Fee> fee() {
    return price.map(quoted ->
        new TransferDraft.Fee(
            quoted.fee(),
            ("The fee is " + AlgorandChain.ALGO.exact(quoted.fee()) + ", including ")
                + (algo(TokenClient.RECORD_DEPOSIT) + " for the transfer's permanent record; ")
                + (AlgorandChain.ALGO.exact(feePayment(quoted))
                    + " is sent, and the excess is returned at once.")
                + " Network fees are extra."));
  }

  private BigInteger feePayment(Quote.Price quoted) {
    return order.token().equals(BridgeAddress.ZERO)
        ? quoted.value().subtract(order.amount())
        : quoted.value();
  }

  @Override
  public List<ContractCall> calls() {
    return List.of();
  }

  @Override
  public Plan plan(AccountKey key, Consumer<String> progress) throws IOException {
    AlgorandWallet wallet = chain.wallet(key);
    String amount =
        new AlgorandTokenView(chain, tokens).metadata(order.token()).format(order.amount());
    Step step =
        new Step(
                "send "
                    + amount
                    + " to "
                    + order.recipient().text()
                    + " on "
                    + order.destination().label(),
                NETWORK_FEES,
                () -> sent != null,
                () -> send(wallet, progress))
            .sending(AlgorandAccounts.withinSupply(price.orElseThrow().value()));
    return wallet.plan(chain.id().toString(), List.of(step));
  }

  @Override
  public SentTransfer sent() {
    return Objects.requireNonNull(sent);
  }

  private void send(AlgorandWallet wallet, Consumer<String> progress) throws IOException {
    TransactionParams params = chain.algod().transactionParams().validFor(VALID_ROUNDS);
    if (!params.genesisHash().equals(wallet.genesisHash())) {
      throw new AlgodException.Rejected("algod is no longer on the network of chain " + chain.id());
    }
    String follow =
        "mallard transfer --follow " + Tickets.ofTransfer(wallet.address(), nonce).toHex();
    progress.accept(
        ("sending; it can take effect until round " + params.lastValid())
            + (". If interrupted, find it with:  " + follow));
    List<Transaction> calls =
        tokens
            .client()
            .send(
                wallet.signer(),
                feePayment(price.orElseThrow()).longValueExact(),
                new TokenClient.Transfer(
                    AlgorandTokenView.assetOf(order.token()).orElseThrow(),
                    order.amount(),
                    order.destination().id(),
                    order.recipient().account(),
                    wallet.address(),
                    nonce,
                    order.deadlineSeconds(),
                    0));
    Ready group = sign(wallet, calls, params);
    int call = group.firstCall() + calls.size() - 1;
    TransactionId id = group.signed().ids().get(call);
    progress.accept("sending transaction " + id);
    try {
      PendingTransaction result = chain.algod().sendAndWait(group.signed()).get(call);
      sent =
          new TransferSearch(chain, tokens)
              .in(id, result.transaction()).stream()
                  .findFirst()
                  .orElseThrow(() -> new AlgodException.Malformed("algod returned no log of it"));
    } catch (AlgodException unknown) {
      // Even a group that this algod has dropped may be in another node's pool.
      throw new IOException(
          ("transaction " + id + " is unconfirmed (" + unknown.getMessage() + ").")
              + (" Send it again only if `"
                  + follow
                  + "` finds nothing after round "
                  + params.lastValid()),
          unknown);
    }
  }

  private Ready sign(AlgorandWallet wallet, List<Transaction> calls, TransactionParams params)
      throws AlgodException {
    try {
      return chain.apps().planner(chain.algod(), wallet.signer()).plan(calls, params).orThrow();
    } catch (AlgodException.Rejected refused) {
      throw new AlgodException.Rejected(
          chain.apps().explain(chain.algod(), String.valueOf(refused.getMessage())));
    }
  }
}
