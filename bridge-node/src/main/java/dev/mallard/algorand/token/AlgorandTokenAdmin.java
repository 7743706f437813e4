package dev.mallard.algorand.token;

import static dev.mallard.algorand.token.AlgorandTokenView.assetOf;
import static dev.mallard.algorand.token.AlgorandTokenView.origin;

import dev.mallard.algorand.client.AlgorandChain;
import dev.mallard.algorand.client.AlgorandChange;
import dev.mallard.algorand.client.AlgorandWallet;
import dev.mallard.chain.algorand.internal.algod.Asset;
import dev.mallard.chain.algorand.internal.algod.Holding;
import dev.mallard.chain.algorand.internal.app.BridgeReader;
import dev.mallard.chain.algorand.internal.codec.Address;
import dev.mallard.chain.algorand.internal.token.TokenClient;
import dev.mallard.chain.algorand.internal.tx.Transaction;
import dev.mallard.family.chain.Change;
import dev.mallard.family.chain.Plan;
import dev.mallard.family.chain.Step;
import dev.mallard.family.register.PermanentEffects;
import dev.mallard.family.register.Rate;
import dev.mallard.family.register.TokenAdmin;
import dev.mallard.family.register.Wrapping;
import dev.mallard.family.token.LocalToken;
import dev.mallard.family.token.TokenId;
import dev.mallard.family.token.TokenMetadata;
import dev.mallard.family.token.TokenView;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Builds the administrator's calls to Algorand's TokenBridge. */
public record AlgorandTokenAdmin(AlgorandTokenView view, AlgorandWallet wallet)
    implements TokenAdmin {
  private static final long FIRST_SLOTS = 32;

  /** The microALGO that a new connection locks for its slots. */
  public static final long FIRST_SLOTS_DEPOSIT = FIRST_SLOTS * TokenClient.RECORD_DEPOSIT;

  /** The EVM TokenBridge's {@code ARRIVAL_GAS}. A sender can add to it. */
  private static final long ARRIVAL_GAS = 150_000;

  /** An estimate of a group's fees in microALGO. */
  private static final long GROUP_FEES = 10_000;

  private static final BigInteger WAIT_SECONDS_MAX =
      BigInteger.valueOf(Duration.ofDays(7).toSeconds());

  @Override
  public boolean exists(BridgeAddress token) throws IOException {
    return view.asset(token).isPresent();
  }

  /** Many issuers create the largest total, and keep the unissued units in the reserve account. */
  @Override
  public TokenAdmin.Supply supply(BridgeAddress token) throws IOException {
    Optional<Asset> asset = view.asset(token);
    if (asset.isEmpty()) {
      return TokenAdmin.Supply.UNKNOWN;
    }
    Optional<Address> reserve = asset.get().reserve();
    Optional<Holding> unissued =
        reserve.isEmpty()
            ? Optional.empty()
            : view.chain().algod().holding(reserve.get(), assetOf(token).orElseThrow());
    BigInteger total = asset.get().total();
    return new TokenAdmin.Supply(
        total.subtract(unissued.map(Holding::amount).orElse(BigInteger.ZERO)), Optional.of(total));
  }

  @Override
  public BigInteger stake() throws IOException {
    BridgeReader reader = view.chain().reader();
    long epoch = reader.registryState().map(state -> state.value().epoch()).orElse(0L);
    return epoch == 0
        ? BigInteger.ZERO
        : reader
            .localTable(id(), new Epoch(epoch))
            .map(stored -> stored.value().table().total().units())
            .orElse(BigInteger.ZERO);
  }

  /** One group binds the peer and pays for its slots, so no interruption can separate them. */
  @Override
  public Plan planPeer(TokenView remote, String description) {
    List<Transaction> calls =
        new ArrayList<>(
            client().bindPeer(wallet.signer(), remote.id(), remote.bridge(), ARRIVAL_GAS));
    calls.addAll(client().addSlots(wallet.signer(), remote.id(), FIRST_SLOTS));
    return byAdmin(
            step(
                    description + ", and " + describeSlots(FIRST_SLOTS),
                    () -> view.peer(remote.id()).isPresent(),
                    calls)
                .permanent(PermanentEffects.PEER)
                .permanent(PermanentEffects.SLOTS))
        .planAsAdmin();
  }

  @Override
  public Plan join(List<Plan> plans) {
    return wallet.plan(
        id().toString(), plans.stream().flatMap(plan -> plan.steps().stream()).toList());
  }

  @Override
  public boolean needsPeer() {
    return true;
  }

  @Override
  public Wrapping wrapping(TokenMetadata original, TokenAdmin.Supply supply) throws IOException {
    return WrappedAssets.of(original, supply);
  }

  @Override
  public Change registerWrapped(TokenId token, Wrapping wrapping, String description) {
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
                () -> view.reader().token(origin(token)).isPresent(),
                client().registerWrapped(wallet.signer(), origin(token), asset))
            .permanent(PermanentEffects.WRAPPED_TOKEN));
  }

  @Override
  public Change allowDeposits(BridgeAddress token, RsmId remote, String description) {
    return byAdmin(
        step(
                description + ", towards chain " + remote,
                () -> view.isRegistered(token, remote),
                client().registerHome(wallet.signer(), assetOf(token).orElseThrow(), remote))
            .permanent(PermanentEffects.DEPOSITS));
  }

  /** The capacity and the refill during the longest wait must fit 64 bits together. */
  @Override
  public boolean canStore(Rate rate) {
    return rate.capacity().add(rate.perSecond().multiply(WAIT_SECONDS_MAX)).bitLength()
        <= Long.SIZE;
  }

  @Override
  public Change setLimit(LocalToken token, RsmId from, Rate rate, String description) {
    Step step =
        step(
            description,
            () -> rate.matches(view.limit(token.address(), from)),
            limitCalls(token.id(), from, rate));
    return byAdmin(rate.isNone() ? step.permanent(PermanentEffects.LIMIT_REMOVAL) : step);
  }

  @Override
  public TokenAdmin.FirstLimit firstLimit(
      TokenId token, RsmId from, Wrapping form, Change registration) {
    return new TokenAdmin.FirstLimit() {
      @Override
      public boolean wasEverSet() throws IOException {
        return view.reader()
            .route(origin(token), from)
            .filter(route -> route.since() != 0 || route.capacity().signum() != 0)
            .isPresent();
      }

      @Override
      public Change set(Rate rate, String description) {
        Step.Task task =
            () -> {
              requireUnit(token, form);
              wallet.execute(view.chain().apps(), limitCalls(token, from, rate));
            };
        return byAdmin(new Step(description, GROUP_FEES, this::wasEverSet, task));
      }
    };
  }

  /** A limit is planned before its asset exists, and is wrong for an asset with other decimals. */
  private void requireUnit(TokenId token, Wrapping form) throws IOException {
    if (view.reader()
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
    OptionalLong present = view.freeSlots(from);
    if (present.isEmpty()) {
      return Optional.empty();
    }
    long missing = Math.max(0, free - present.getAsLong());
    Step payment =
        step(
                describeSlots(missing)
                    + " from chain "
                    + from
                    + ", beside the "
                    + present.getAsLong()
                    + " that are free",
                () -> view.freeSlots(from).orElse(0) >= free,
                client().addSlots(wallet.signer(), from, missing))
            .permanent(PermanentEffects.SLOTS);
    return Optional.of(
        new AlgorandChange(view.chain(), view.bridge(), wallet, payment, /* needsAdmin= */ false));
  }

  private static String describeSlots(long slots) {
    return "permanently pay "
        + AlgorandChain.ALGO.exact(BigInteger.valueOf(slots * TokenClient.RECORD_DEPOSIT))
        + (" for " + slots + (slots == 1 ? " slot" : " slots") + " for delayed transfers");
  }

  private List<Transaction> limitCalls(TokenId token, RsmId from, Rate rate) {
    return List.of(
        client().setLimit(wallet.signer(), origin(token), from, rate.capacity(), rate.perSecond()));
  }

  private Step step(String description, Step.Check isDone, List<Transaction> calls) {
    long deposits = calls.stream().mapToLong(Transaction::balanceNeeded).sum();
    return new Step(
        description,
        deposits + GROUP_FEES,
        isDone,
        () -> wallet.execute(view.chain().apps(), calls));
  }

  private Change byAdmin(Step step) {
    return new AlgorandChange(view.chain(), view.bridge(), wallet, step, /* needsAdmin= */ true);
  }

  private TokenClient client() {
    return view.reader().client();
  }
}
