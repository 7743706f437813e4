package dev.mallard.operations.algorand.transfer;

import static dev.mallard.operations.algorand.client.AlgorandAccounts.algo;

import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.contracts.TokenReader;
import dev.mallard.chain.algorand.internal.contracts.model.Deposits;
import dev.mallard.chain.algorand.internal.contracts.model.Tickets;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.calls.TokenClient;
import dev.mallard.operations.algorand.client.AlgodEndpoint;
import dev.mallard.operations.algorand.client.AlgorandAccounts;
import dev.mallard.operations.algorand.client.AlgorandChain;
import dev.mallard.operations.algorand.client.AlgorandGroup;
import dev.mallard.operations.algorand.client.AlgorandWallet;
import dev.mallard.operations.algorand.token.Assets;
import dev.mallard.operations.family.TransferPlanner;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.Work;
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
public record AssetSender(AlgorandChain chain, TokenReader tokens, AlgorandWallet wallet)
    implements TransferPlanner {

  /** An estimate of the group's fees on an uncongested network, in microALGO. */
  private static final long NETWORK_FEES = 10_000;

  /** Returns the plan that lets the account hold an asset. */
  public Plan optIn(BridgeAddress token, String symbol) throws IOException {
    long asset = Assets.assetOf(token).orElseThrow();

    List<Transaction> calls = List.of(Transaction.optIn(wallet.signer(), asset));
    long unfunded =
        Math.max(0, Deposits.ACCOUNT - chain.reader().account(wallet.address()).amount());
    Step step =
        new Step(
            ("opt in to asset " + asset + (symbol.isEmpty() ? "" : " (" + symbol + ")"))
                + (", which raises its minimum balance by " + algo(Transaction.ASSET_DEPOSIT)),
            AlgodEndpoint.cost(calls, chain.params()) + unfunded,
            () -> asset == 0 || chain.reader().holding(wallet.address(), asset).isPresent(),
            wallet.group(chain.apps(), calls));
    return wallet.plan(chain.id().toString(), List.of(step));
  }

  /**
   * Returns the plan of a transfer. The plan fixes one random nonce, and the TokenBridge accepts
   * each nonce of a sender only once, so the transfer cannot execute twice ([AVM-6]).
   */
  @Override
  public Plan transfer(TransferPlan transfer, Consumer<SentTransfer> onSent) throws IOException {
    long value = AlgorandAccounts.withinSupply(transfer.value());
    Work send = group(transfer).then(result -> onSent.accept(sentIn(result)));
    Step step =
        new Step(transfer.description(), NETWORK_FEES, send)
            .paying(transfer.identity())
            .sending(value);
    return wallet.plan(chain.id().toString(), List.of(step));
  }

  private AlgorandGroup group(TransferPlan transfer) throws IOException {
    TransferRequest request = transfer.request();
    long nonce = new SecureRandom().nextLong(Long.MAX_VALUE);
    String ticket = Tickets.ofTransfer(wallet.address(), nonce).toHex();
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
    return new AlgorandGroup(
        wallet, Optional.of(chain.apps()), new AlgorandGroup.Payment(calls, Optional.of(ticket)));
  }

  private SentTransfer sentIn(AlgorandGroup.Result result) throws IOException {
    try {
      return new TransferSearch(chain, tokens)
          .in(result.reference().id(), result.transactions().getLast()).stream()
              .findFirst()
              .orElseThrow(() -> new AlgodException.Malformed("algod returned no log of it"));
    } catch (AlgodException unknown) {
      throw result.reference().unconfirmed(unknown);
    }
  }
}
