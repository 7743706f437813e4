package dev.mallard.operations.algorand.transfer;

import static dev.mallard.operations.algorand.account.AlgorandAccounts.algo;
import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.algod.ExecutedTransaction;
import dev.mallard.chain.algorand.internal.app.Deposits;
import dev.mallard.chain.algorand.internal.plan.Plan.Ready;
import dev.mallard.chain.algorand.internal.token.Tickets;
import dev.mallard.chain.algorand.internal.token.TokenClient;
import dev.mallard.chain.algorand.internal.token.TokenReader;
import dev.mallard.chain.algorand.internal.tx.Transaction;
import dev.mallard.chain.algorand.internal.tx.TransactionId;
import dev.mallard.chain.algorand.internal.tx.TransactionParams;
import dev.mallard.operations.algorand.account.AlgodEndpoint;
import dev.mallard.operations.algorand.account.AlgorandAccounts;
import dev.mallard.operations.algorand.client.AlgorandChain;
import dev.mallard.operations.algorand.client.AlgorandWallet;
import dev.mallard.operations.algorand.token.Assets;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.guide.TransferRequest;
import dev.mallard.operations.family.model.transfer.SentTransfer;
import dev.mallard.operations.family.model.transfer.TransferPlan;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Plans one account's transfers from Algorand, and its opt-ins. */
public record AssetSender(AlgorandChain chain, TokenReader tokens, AlgorandWallet wallet) {
  /** How long the group stays valid. Its outcome is certain afterwards. */
  private static final int VALID_ROUNDS = 50;

  /** An estimate of the group's fees on an uncongested network, in microALGO. */
  private static final long NETWORK_FEES = 10_000;

  /** Returns the plan that lets the account hold an asset. */
  public Plan optIn(BridgeAddress token, String symbol) throws IOException {
    long asset = Assets.assetOf(token).orElseThrow();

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

  /**
   * Returns the plan of a transfer. It has one nonce, so the TokenBridge accepts at most one of the
   * groups that are signed for it ([AVM-6]). Planning a group signs it, so that begins only after
   * the user has confirmed.
   */
  public Plan plan(TransferPlan transfer, Consumer<String> progress, Consumer<SentTransfer> onSent)
      throws IOException {
    long nonce = new SecureRandom().nextLong(Long.MAX_VALUE);
    Step step =
        new Step(
                transfer.description(),
                NETWORK_FEES,
                () ->
                    onSent.accept(send(transfer, nonce, wallet.isExported() ? _ -> {} : progress)))
            .paying(transfer.identity())
            .sending(AlgorandAccounts.withinSupply(transfer.value()));
    return wallet.plan(chain.id().toString(), List.of(step));
  }

  private SentTransfer send(TransferPlan transfer, long nonce, Consumer<String> progress)
      throws IOException {
    TransferRequest request = transfer.request();
    TransactionParams params = chain.algod().transactionParams().validFor(VALID_ROUNDS);
    if (!params.genesisHash().equals(wallet.genesisHash())) {
      throw new AlgodException.Rejected(
          "algod is no longer on the network of " + chainLabel(chain.id()));
    }
    String ticket = Tickets.ofTransfer(wallet.address(), nonce).toHex();
    String follow = "mallard transfer --follow " + ticket;
    progress.accept(
        ("sending; it can take effect until round " + params.lastValid())
            + (". If interrupted, find it with:  " + follow));
    List<Transaction> calls =
        tokens
            .client()
            .send(
                wallet.signer(),
                transfer.value().subtract(request.nativeAmount()).longValueExact(),
                new TokenClient.Transfer(
                    Assets.assetOf(request.token()).orElseThrow(),
                    request.amount(),
                    request.to(),
                    request.recipient().orElseThrow().bytes(),
                    wallet.address(),
                    nonce,
                    request.deadlineSeconds(),
                    0));
    Ready group = build(calls, params);
    int call = group.firstCall() + calls.size() - 1;
    TransactionId id = group.group().ids().get(call);
    progress.accept("sending transaction " + id);
    try {
      ExecutedTransaction result = wallet.send(group, call, Optional.of(ticket)).get(call);
      return new TransferSearch(chain, tokens)
          .in(id, result).stream()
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

  private Ready build(List<Transaction> calls, TransactionParams params) throws AlgodException {
    try {
      return chain.apps().planner(chain.algod(), wallet.signer()).build(calls, params).orThrow();
    } catch (AlgodException.Rejected refused) {
      throw new AlgodException.Rejected(
          chain.apps().explain(chain.algod(), String.valueOf(refused.getMessage())));
    }
  }
}
