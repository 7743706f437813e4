package dev.mallard.chain.algorand.internal.token;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.TokenTransfer;
import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.chain.algorand.internal.app.SharedAlgod;
import dev.mallard.chain.algorand.internal.app.SystemPayloads;
import dev.mallard.chain.algorand.internal.app.TestBridge;
import dev.mallard.chain.algorand.internal.app.TestRemote;
import dev.mallard.chain.algorand.internal.contracts.TokenReader;
import dev.mallard.chain.algorand.internal.contracts.model.AppEvent;
import dev.mallard.chain.algorand.internal.contracts.model.Origin;
import dev.mallard.chain.algorand.internal.contracts.model.TokenBox;
import dev.mallard.chain.algorand.internal.token.TokenModel.Chain;
import dev.mallard.chain.algorand.internal.token.TokenModel.Position;
import dev.mallard.chain.algorand.internal.token.TokenModel.Route;
import dev.mallard.chain.algorand.internal.token.TokenModel.Stage;
import dev.mallard.chain.algorand.internal.token.TokenModel.Transfer;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.Signer;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.calls.TokenClient;
import dev.mallard.fixture.Seeds;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Takes random steps with four tokens and two remote chains, and compares a real algod with {@link
 * TokenModel} after each. {@code -Dmallard.seed} selects the first seed, and {@code
 * -Dmallard.seeds} their number.
 */
@Tag("clients")
@Tag("AVM-6")
@Tag("AVM-7")
@Tag("AVM-8")
@ExtendWith(SharedAlgod.class)
class RandomTransfersTest {
  private static final int STEPS = 600;
  private static final long RECORD = 81_300;

  /** 710,000 gas at 0.1 ALGO a million, the deposit for a kept answer, and the record. */
  private static final long FEE = 71_000 + 15_700 + RECORD;

  private final TestBridge bridge;
  private final List<Chain> chains = new ArrayList<>();
  private final List<Signer> holders = new ArrayList<>();
  private final TokenReader tokens;
  private final TokenClient client;
  private final TestAsset usd;
  private final TokenModel model;
  private final long setUpDeposits;
  private final Map<String, Integer> seen = new TreeMap<>();
  private Random random;

  private interface Step {
    void take(Transfer transfer) throws IOException;
  }

  RandomTransfersTest(DevAlgod algod) throws IOException {
    bridge = TestBridge.start(algod, 1);
    tokens = TokenReader.of(bridge.reader());
    client = tokens.client();
    usd = TestAsset.create(algod.client(), bridge.admin(), "USD");
    model = new TokenModel(client.address(), bridge.now());
    for (int i = 0; i < 2; i++) {
      TestPeer peer = TestPeer.connect(bridge, 1);
      chains.add(new Chain(peer));
      for (Origin origin :
          List.of(
              peer.registerHome(0),
              peer.registerHome(usd.id()),
              peer.registerWrapped(BridgeAddress.ZERO))) {
        model.routes.add(
            new Route(chains.getLast(), origin, tokens.token(origin).orElseThrow().asset()));
      }
    }
    for (int i = 0; i < 3; i++) {
      Signer holder = algod.newAccount(1_000 * TestBridge.ALGO);
      holders.add(holder);
      usd.give(holder, 100_000);
      model.add(holder.address(), usd.id(), 100_000);
      model.add(holder.address(), 0, 1_000 * TestBridge.ALGO);
    }
    optInAll();
    setUpDeposits = algod.client().account(client.address()).minBalance();
  }

  static LongStream seeds() {
    return Seeds.range(1, 2);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void escrowsCoverTheWrappedSupplyAndEverythingCanBeSettled(long seed) throws IOException {
    random = new Random(seed);
    for (int i = 0; i < STEPS; i++) {
      try {
        step();
        compare();
      } catch (AssertionError | IOException e) {
        throw new AssertionError("seed " + seed + ", step " + i + ": " + e, e);
      }
    }

    settleAll();

    compare();
    assertEquals(model.transfers, model.in(Stage.PAID_HERE, Stage.PAID_THERE));
    for (Route route : model.routes) {
      assertEquals(0, route.chain.peer.remote().source().pending());
      assertEquals(
          route.isWrapped() ? TokenBox.WRAPPED_TOTAL : BigInteger.ZERO,
          tokens.token(route.origin).orElseThrow().required());
    }
    bridge.assertSolvent();
    System.out.println("seed " + seed + ": " + seen);
  }

  private void step() throws IOException {
    Route route = pick(model.routes);
    Signer holder = pick(holders);
    long amount = random.nextLong(1, 1_000);
    switch (random.nextInt(28)) {
      case 0, 1, 2, 3, 4 -> send(route, holder, pick(holders), amount);
      case 5, 6, 7, 8 ->
          sendThere(route, holder, amount, route.isWrapped() && random.nextInt(6) == 0);
      case 9, 10, 11 -> any(Stage.OUTGOING, this::executeThere);
      case 12, 13, 14, 15, 16 -> any(Stage.INCOMING, this::execute);
      case 17 -> any(Stage.CLAIMABLE, this::claim);
      case 18 -> any(Stage.WAITING, each -> release(each, holder, each.owner));
      case 19 ->
          any(Stage.WAITING, each -> release(each, pick(List.of(each.owner, holder)), holder));
      case 20 -> any(Stage.WAITING, this::cancel);
      case 21 -> any(pick(List.of(Stage.WAITING, Stage.PAID_HERE)), this::repeatAnswer);
      case 22 -> toggleOptIn(holder, route.asset);
      case 23 -> freeze(pick(List.of(holder.address(), client.address())), random.nextInt(3) == 0);
      case 24 -> setLimit(route, random.nextInt(5) == 0 ? 0 : amount);
      case 25 -> togglePause(route.chain);
      case 26 -> pass(random.nextInt(8) == 0 ? 30_000 : amount / 4);
      default -> addSlot(route.chain);
    }
  }

  private void send(Route route, Signer sender, Signer refundTo, long amountMax)
      throws IOException {
    long amount =
        Math.min(
            amountMax,
            model.balances.getOrDefault(new Position(sender.address(), route.asset), 0L));
    TestPeer peer = route.chain.peer;
    TokenClient.Transfer transfer =
        new TokenClient.Transfer(
            route.asset,
            BigInteger.valueOf(amount),
            peer.chain(),
            TestPeer.HOLDER,
            refundTo.address(),
            random.nextLong(),
            0,
            0);
    boolean isAllowed =
        amount > 0 && !route.chain.isPaused && model.canMove(sender.address(), route.asset);
    if (attempt("send", isAllowed, client.send(sender, FEE + random.nextInt(2), transfer))) {
      model.add(sender.address(), route.asset, -amount);
      model.add(sender.address(), 0, -FEE);
      OutboxEntry sent = peer.remote().sent().getLast();
      assertEquals(route.origin.bytes(), sent.payload().slice(0, Origin.BYTES));
      assertEquals(
          inOriginUnits(route, amount), TokenTransfer.read(sent.payload()).orElseThrow().amount());
      model.transfers.add(new Transfer(route, refundTo, amount, Optional.of(sent)));
    }
  }

  private void sendThere(Route route, Signer recipient, long amountMax, boolean hasDust) {
    long amount = Math.min(amountMax, route.heldThere);
    if (amount > 0) {
      Transfer transfer = new Transfer(route, recipient, amount, Optional.empty());
      transfer.hasDust = hasDust;
      transfer.cause =
          transfer
              .peer()
              .transfer(
                  route.origin,
                  inOriginUnits(route, amount).subtract(hasDust ? BigInteger.ONE : BigInteger.ZERO),
                  recipient.address());
      route.heldThere -= amount;
      model.transfers.add(transfer);
    }
  }

  private void executeThere(Transfer transfer) {
    if (random.nextBoolean()) {
      model.payThere(transfer);
    } else {
      transfer.isCancelledThere = random.nextInt(3) == 0;
      answerThere(transfer);
    }
  }

  private static void answerThere(Transfer transfer) {
    OutboxEntry sent = transfer.sent.orElseThrow();
    transfer.cause =
        transfer.isCancelledThere ? transfer.peer().cancel(sent) : transfer.peer().fail(sent);
    transfer.stage = Stage.INCOMING;
  }

  private void execute(Transfer transfer) throws IOException {
    TestRemote remote = transfer.peer().remote();
    boolean isRunning = !transfer.route.chain.isPaused;
    if (isRunning) {
      remote.acceptAll();
    }
    if (!attempt("execute", isRunning, List.of(remote.execute(transfer.cause)))) {
      return;
    }
    if (transfer.isCancelledThere) {
      transfer.stage = Stage.CLAIMABLE;
      return;
    }
    model.receive(transfer);
    AppEvent.Settled settled = remote.settled().getLast();
    boolean isRejected = transfer.stage == Stage.PAID_THERE;
    assertEquals(
        isRejected ? Outcome.FAILED : Outcome.EXECUTED, settled.outcome(), settled.reason());
    assertEquals(
        isRejected ? 1 : 0,
        remote.timesSent(SystemPayloads.failure(transfer.cause, settled.reason())));
    seen.merge(
        isRejected
            ? settled.reason()
            : (transfer.sent.isPresent() ? "refund " : "arrival ") + transfer.stage,
        1,
        Integer::sum);
  }

  private void claim(Transfer transfer) throws IOException {
    if (attempt(
        "claim",
        !transfer.route.chain.isPaused,
        List.of(client.claim(bridge.user(), transfer.payout(), transfer.cause)))) {
      model.receive(transfer);
    }
  }

  private void release(Transfer transfer, Signer caller, Signer receiver) throws IOException {
    boolean isAllowed =
        List.of(caller, receiver).contains(transfer.owner)
            && !transfer.route.chain.isPaused
            && model.isReady(transfer)
            && model.canMove(receiver.address(), transfer.route.asset);
    if (attempt(
        "release",
        isAllowed,
        List.of(client.release(caller, transfer.payout(), receiver.address())))) {
      model.payHere(transfer, receiver.address());
    }
  }

  /** A claim on the other chain then refunds an arrival, or repeats the cause of a refund. */
  private void cancel(Transfer transfer) throws IOException {
    TestRemote remote = transfer.peer().remote();
    attempt("cancel", true, List.of(client.cancel(bridge.admin(), transfer.payout())));
    assertEquals(
        1, remote.timesSent(SystemPayloads.cancellation(remote.hash(transfer.cause.index()))));
    if (transfer.sent.isPresent()) {
      answerThere(transfer);
    } else {
      model.payThere(transfer);
    }
  }

  private void repeatAnswer(Transfer transfer) throws IOException {
    if (transfer.sent.isPresent() && !transfer.route.chain.isPaused) {
      transfer.peer().remote().deliver(transfer.peer().fail(transfer.sent.get()));
    }
  }

  /** The first holder never opts out, and takes over the others' tokens. */
  private void toggleOptIn(Signer holder, long asset) throws IOException {
    Position position = new Position(holder.address(), asset);
    Signer heir = holders.getFirst();
    if (!model.balances.containsKey(position)) {
      attempt("opt in", true, List.of(Transaction.optIn(holder, asset)));
      model.balances.put(position, 0L);
    } else if (asset != 0
        && !holder.equals(heir)
        && model.canMove(holder.address(), asset)
        && model.canMove(heir.address(), asset)) {
      attempt("opt out", true, List.of(TestAsset.optingOut(holder, asset, heir.address())));
      model.add(heir.address(), asset, model.balances.remove(position));
    }
  }

  private void optInAll() throws IOException {
    for (Signer holder : holders) {
      for (Route route : model.routes) {
        if (!model.balances.containsKey(new Position(holder.address(), route.asset))) {
          toggleOptIn(holder, route.asset);
        }
      }
    }
  }

  private void freeze(Address account, boolean isFrozen) throws IOException {
    Position position = new Position(account, usd.id());
    if (account.equals(client.address()) || model.balances.containsKey(position)) {
      usd.freeze(account, isFrozen);
      if (isFrozen) {
        model.frozen.add(position);
      } else {
        model.frozen.remove(position);
      }
    }
  }

  private void setLimit(Route route, long capacity) throws IOException {
    long perSecond = random.nextLong(1, 4);
    route.chain.peer.setLimit(route.origin, capacity, perSecond);
    route.setLimit(capacity, perSecond);
  }

  private void togglePause(Chain chain) throws IOException {
    if (chain.isPaused) {
      bridge.run(bridge.inbox().resume(bridge.guardian(), chain.peer.chain()));
      chain.isPaused = false;
      chain.nextPause = model.now + 9 * Math.max(3_600, model.now - chain.pausedAt);
    } else if (attempt(
        "pause",
        model.now >= chain.nextPause,
        List.of(bridge.inbox().pause(bridge.guardian(), chain.peer.chain())))) {
      chain.isPaused = true;
      chain.pausedAt = model.now;
    }
  }

  private void pass(long seconds) throws IOException {
    bridge.passSeconds(seconds);
    model.pass(seconds);
  }

  private void addSlot(Chain chain) throws IOException {
    if (model.freeSlots(chain) == 0 && chain.slots < 3) {
      bridge.run(client.addSlots(bridge.user(), chain.peer.chain(), 1));
      chain.slots++;
    }
  }

  /**
   * Ends every transfer without the administrator, and then returns all tokens to their origins.
   */
  private void settleAll() throws IOException {
    pass(7 * TestBridge.DAY);
    chains.forEach(chain -> chain.isPaused = false);
    for (Position position : List.copyOf(model.frozen)) {
      freeze(position.account(), false);
    }
    optInAll();
    all(Stage.OUTGOING, this::executeThere);
    finishPayouts();
    for (Route route : model.routes) {
      if (route.isWrapped()) {
        for (Signer holder : holders) {
          send(route, holder, holder, Long.MAX_VALUE);
        }
        all(Stage.OUTGOING, model::payThere);
      } else {
        sendThere(route, holders.getFirst(), Long.MAX_VALUE, false);
        finishPayouts();
      }
    }
  }

  private void finishPayouts() throws IOException {
    all(Stage.INCOMING, this::execute);
    all(Stage.CLAIMABLE, this::claim);
    pass(TestBridge.DAY);
    all(Stage.WAITING, each -> release(each, bridge.user(), each.owner));
  }

  private void compare() throws IOException {
    Map<Origin, BigInteger> owed = new HashMap<>();
    for (Route route : model.routes) {
      BigInteger available =
          BigInteger.valueOf(
              route.heldThere + model.sum(route, Stage.OUTGOING, Stage.INCOMING, Stage.CLAIMABLE));
      if (route.isWrapped()) {
        available =
            available
                .add(TokenBox.WRAPPED_TOTAL)
                .subtract(BigInteger.valueOf(TokenModel.REMOTE_SUPPLY));
      }
      assertEquals(
          available,
          tokens.route(route.origin, route.chain.peer.chain()).orElseThrow().available());
      owed.merge(
          route.origin,
          available.add(BigInteger.valueOf(model.sum(route, Stage.WAITING))),
          BigInteger::add);
    }
    long records = model.transfers.stream().filter(each -> each.sent.isPresent()).count();
    long freeSlots = 0;
    for (Chain chain : chains) {
      assertEquals(
          model.freeSlots(chain), tokens.peer(chain.peer.chain()).orElseThrow().freeSlots());
      records += chain.slots;
      freeSlots += model.freeSlots(chain);
    }
    long deposits = setUpDeposits + records * RECORD;
    assertEquals(
        deposits - freeSlots * RECORD,
        bridge.algod().client().account(client.address()).minBalance());
    for (Map.Entry<Origin, BigInteger> each : owed.entrySet()) {
      TokenBox token = tokens.token(each.getKey()).orElseThrow();
      assertEquals(each.getValue(), token.required());
      assertEquals(
          each.getValue().add(BigInteger.valueOf(token.asset() == 0 ? deposits : 0)),
          balance(new Position(client.address(), token.asset())));
    }
    for (Map.Entry<Position, Long> each : model.balances.entrySet()) {
      assertEquals(
          each.getValue(), balance(each.getKey()).longValueExact(), each.getKey()::toString);
    }
    assertEquals(model.in(Stage.WAITING).size(), tokens.payouts().size());
    all(
        Stage.WAITING,
        each -> assertEquals(each.readyAt, tokens.payout(each.payout()).orElseThrow().readyAt()));
  }

  private BigInteger balance(Position position) throws IOException {
    return position.asset() == 0
        ? BigInteger.valueOf(bridge.balance(position.account()))
        : bridge
            .algod()
            .client()
            .holding(position.account(), position.asset())
            .orElseThrow()
            .amount();
  }

  /**
   * Asserts that algod takes the calls exactly if they are allowed. A third party pays their fees.
   */
  private boolean attempt(String name, boolean isAllowed, List<Transaction> calls)
      throws IOException {
    if (isAllowed) {
      bridge.runPaidBy(bridge.user(), calls);
    } else {
      assertThrows(
          AlgodException.Rejected.class, () -> bridge.runPaidBy(bridge.user(), calls), name);
    }
    seen.merge(isAllowed ? name : name + " refused", 1, Integer::sum);
    return isAllowed;
  }

  private void any(Stage stage, Step step) throws IOException {
    if (!model.in(stage).isEmpty()) {
      step.take(pick(model.in(stage)));
    }
  }

  private void all(Stage stage, Step step) throws IOException {
    for (Transfer transfer : model.in(stage)) {
      step.take(transfer);
    }
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private static BigInteger inOriginUnits(Route route, long amount) {
    return BigInteger.valueOf(amount).multiply(BigInteger.TEN.pow(route.isWrapped() ? 10 : 0));
  }
}
