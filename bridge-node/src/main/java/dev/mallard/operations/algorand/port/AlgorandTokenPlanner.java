package dev.mallard.operations.algorand.port;

import static dev.mallard.operations.algorand.token.Assets.assetOf;
import static dev.mallard.operations.algorand.token.Assets.origin;
import static dev.mallard.operations.algorand.token.WrappedAssets.FIRST_SLOTS;
import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.algorand.internal.contracts.model.Deposits;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.calls.TokenClient;
import dev.mallard.chain.model.Payout;
import dev.mallard.chain.model.TokenId;
import dev.mallard.operations.algorand.client.AlgorandChain;
import dev.mallard.operations.algorand.client.AlgorandChange;
import dev.mallard.operations.algorand.client.AlgorandWallet;
import dev.mallard.operations.algorand.pause.AlgorandHolds;
import dev.mallard.operations.algorand.transfer.AssetSender;
import dev.mallard.operations.family.TokenPlanner;
import dev.mallard.operations.family.model.Change;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.Work;
import dev.mallard.operations.family.model.claim.TransferEntry;
import dev.mallard.operations.family.model.price.ArrivalTarget;
import dev.mallard.operations.family.model.token.LocalToken;
import dev.mallard.operations.family.model.token.Rate;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.operations.family.model.token.Wrapping;
import dev.mallard.operations.family.model.transfer.Carrier;
import dev.mallard.operations.flow.register.PermanentEffects;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.text.Plural;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Plans calls of the TokenBridge of an Algorand network. */
record AlgorandTokenPlanner(AlgorandDeployment deployment, AlgorandWallet wallet)
    implements TokenPlanner {
  /** An estimate of a group's fees in microALGO. */
  private static final long GROUP_FEES = 10_000;

  /**
   * Plans to register the remote chain's TokenBridge. The same group pays for the storage of that
   * chain's first delayed payouts, so that no interruption can separate the two.
   */
  @Override
  public Plan bindPeer(RsmId remote, BridgeAddress bridge, long arrivalGas, String description)
      throws IOException {
    if (deployment.tokenBridge().peer(remote).isPresent()) {
      return setArrivalGas(remote, ArrivalTarget.atLeast(arrivalGas)).call().asAdmin();
    }
    String gas =
        arrivalGas > Carrier.Kind.TOKEN_BRIDGE.gasMin()
            ? ", " + ArrivalTarget.atLeast(arrivalGas).describe(remote)
            : "";
    List<Transaction> calls =
        new ArrayList<>(client().bindPeer(wallet.signer(), remote, bridge, arrivalGas));
    calls.addAll(client().addSlots(wallet.signer(), remote, FIRST_SLOTS));
    return byAdmin(
            step(
                    description + gas + ", and " + describeSlots(FIRST_SLOTS),
                    () -> deployment.tokenBridge().peer(remote).isPresent(),
                    calls)
                .permanent(PermanentEffects.PEER)
                .permanent(PermanentEffects.SLOTS))
        .call()
        .asAdmin();
  }

  @Override
  public Change setArrivalGas(RsmId destination, ArrivalTarget target) throws IOException {
    return byAdmin(
        step(
            target.describe(destination),
            () -> target.isMetBy(deployment.tokenBridge().arrivalGas(destination)),
            List.of(client().setArrivalGas(wallet.signer(), destination, target.gas()))));
  }

  @Override
  public Change registerWrapped(TokenId token, Wrapping wrapping, String description)
      throws IOException {
    TokenMetadata metadata = wrapping.metadata();
    var asset =
        new TokenClient.Wrapping(
            metadata.name(),
            metadata.symbol(),
            metadata.decimals().orElseThrow(),
            wrapping.droppedDecimals());
    return byAdmin(
        step(
                description,
                () -> deployment.tokens().token(origin(token)).isPresent(),
                client().registerWrapped(wallet.signer(), origin(token), asset))
            .permanent(PermanentEffects.WRAPPED_TOKEN));
  }

  @Override
  public Change allowDeposits(BridgeAddress token, RsmId remote, String description)
      throws IOException {
    return byAdmin(
        step(
                description + ", towards " + chainLabel(remote),
                () -> deployment.tokenBridge().acceptsDeposits(token, remote),
                client().registerHome(wallet.signer(), assetOf(token).orElseThrow(), remote))
            .permanent(PermanentEffects.DEPOSITS));
  }

  @Override
  public Change setLimit(LocalToken token, RsmId from, Rate rate, String description)
      throws IOException {
    Step step =
        step(
            description,
            () -> rate.matches(deployment.tokenBridge().limit(token.address(), from)),
            limitCalls(token.id(), from, rate));
    return limitChange(
        token.id(), from, rate.isNone() ? step.permanent(PermanentEffects.LIMIT_REMOVAL) : step);
  }

  @Override
  public Change setFirstLimit(
      TokenId token, RsmId from, Wrapping form, Change registration, Rate rate, String description)
      throws IOException {
    Work limit =
        wallet
            .group(deployment.chain().apps(), limitCalls(token, from, rate))
            .after(() -> requireUnit(token, form));
    return limitChange(
        token,
        from,
        new Step(
            description,
            GROUP_FEES,
            () ->
                rate.isNone()
                    ? deployment.tokenBridge().wasLimitSet(token, from)
                    : hasLimit(token, from),
            limit));
  }

  private boolean hasLimit(TokenId token, RsmId from) throws IOException {
    return deployment
        .tokens()
        .route(origin(token), from)
        .filter(route -> route.capacity().signum() != 0)
        .isPresent();
  }

  /**
   * Returns the change with a label, so that a repeated command does not send it twice. Setting a
   * rate limit refills its capacity, so a second execution would let more be paid out.
   */
  private Change limitChange(TokenId token, RsmId from, Step step) throws IOException {
    String label = "limit " + token.chain() + " " + token.address().toHex() + " " + from;
    return byAdmin(step.labelled(label));
  }

  /**
   * Fails if the wrapped asset was created with other decimals than planned. Its first rate limit
   * is planned before the asset exists, and would then be in the wrong unit.
   */
  private void requireUnit(TokenId token, Wrapping form) throws IOException {
    if (deployment
        .tokens()
        .token(origin(token))
        .filter(box -> box.droppedDecimals() != form.droppedDecimals())
        .isPresent()) {
      throw new IOException(
          "another command has wrapped "
              + form.metadata().symbol()
              + " with other decimals in the meantime: repeat this command");
    }
  }

  @Override
  public Optional<Change> provideSlots(RsmId from, long free) throws IOException {
    Optional<Long> present = deployment.tokenBridge().freeSlots(from);
    if (present.isEmpty()) {
      return Optional.empty();
    }
    long missing = Math.max(0, free - present.get());
    Step payment =
        step(
                describeSlots(missing)
                    + " from "
                    + chainLabel(from)
                    + ", beside the "
                    + present.get()
                    + " that are free",
                () -> deployment.tokenBridge().freeSlots(from).orElse(0L) >= free,
                client().addSlots(wallet.signer(), from, missing))
            .permanent(PermanentEffects.SLOTS);
    // The payment is recorded under a label, so that a repeated command finds it. The number of
    // free storage slots for delayed payouts does not show whether an earlier run has paid, because
    // payouts may have filled the new slots since.
    return Optional.of(
        new AlgorandChange(
            deployment.chain(),
            deployment.tokenBridge().address(),
            wallet,
            wallet.history().once(payment, "slots " + from),
            /* needsAdmin= */ false));
  }

  private static String describeSlots(long slots) {
    return "permanently pay "
        + AlgorandChain.ALGO.exact(BigInteger.valueOf(slots * Deposits.RECORD))
        + (" for " + Plural.of(slots, "slot") + " for delayed transfers");
  }

  private List<Transaction> limitCalls(TokenId token, RsmId from, Rate rate) throws IOException {
    return List.of(
        client().setLimit(wallet.signer(), origin(token), from, rate.capacity(), rate.perSecond()));
  }

  private Step step(String description, Step.Check isDone, List<Transaction> calls)
      throws IOException {
    long deposits = calls.stream().mapToLong(Transaction::balanceNeeded).sum();
    return new Step(
        description, deposits + GROUP_FEES, isDone, wallet.group(deployment.chain().apps(), calls));
  }

  private Change byAdmin(Step step) throws IOException {
    return new AlgorandChange(
        deployment.chain(),
        deployment.tokenBridge().address(),
        wallet,
        step,
        /* needsAdmin= */ true);
  }

  private TokenClient client() throws IOException {
    return deployment.tokens().client();
  }

  @Override
  public Plan optIn(BridgeAddress token) throws IOException {
    return new AssetSender(deployment.chain(), deployment.tokens(), wallet)
        .optIn(token, deployment.tokenBridge().metadata(token).symbol());
  }

  @Override
  public Optional<String> releaseObstacle(Payout payout, Optional<String> to) throws IOException {
    return deployment.payouts(Optional.of(wallet)).obstacle(payout, to);
  }

  @Override
  public Plan release(List<Payout> payouts, Optional<String> to) throws IOException {
    return deployment.payouts(Optional.of(wallet)).planRelease(payouts, to);
  }

  @Override
  public Plan cancelPayout(String name) throws IOException {
    return deployment.payouts(Optional.of(wallet)).planCancellation(name);
  }

  @Override
  public Optional<TransferEntry> ownTransfer(MessageId id) throws IOException {
    return deployment.claimant(Optional.of(wallet)).ownTransfers().stream()
        .filter(own -> own.id().equals(id))
        .findFirst();
  }

  @Override
  public Plan holdPayouts(RsmId remote) throws IOException {
    return AlgorandHolds.plan(deployment.chain(), wallet, remote);
  }
}
