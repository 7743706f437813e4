package dev.mallard.testnet.family;

import static dev.mallard.testnet.harness.node.ValidatorKeys.ofTestAccount;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.ledger.NamedTable;
import dev.mallard.chain.model.InboxStream;
import dev.mallard.chain.model.Payout;
import dev.mallard.chain.model.StreamPosition;
import dev.mallard.chain.model.TokenId;
import dev.mallard.keys.BridgeKey;
import dev.mallard.keys.UnrecordedKey;
import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.Family;
import dev.mallard.operations.family.History;
import dev.mallard.operations.family.MismatchException;
import dev.mallard.operations.family.Network;
import dev.mallard.operations.family.Planner;
import dev.mallard.operations.family.RegistryPort;
import dev.mallard.operations.family.Snapshot;
import dev.mallard.operations.family.TokenBridgePort;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.Change;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Severity;
import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.operations.family.model.account.AccountBalance;
import dev.mallard.operations.family.model.claim.Claimable;
import dev.mallard.operations.family.model.claim.LoggedEntry;
import dev.mallard.operations.family.model.connect.Candidates;
import dev.mallard.operations.family.model.connect.FirstSet;
import dev.mallard.operations.family.model.deliver.SelfDelivery;
import dev.mallard.operations.family.model.guide.TransferRequest;
import dev.mallard.operations.family.model.message.Arrival;
import dev.mallard.operations.family.model.message.Lookup;
import dev.mallard.operations.family.model.pause.NotGuardianException;
import dev.mallard.operations.family.model.pause.Part;
import dev.mallard.operations.family.model.stream.Opening;
import dev.mallard.operations.family.model.token.LocalToken;
import dev.mallard.operations.family.model.token.Rate;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.operations.family.model.token.TokenSupply;
import dev.mallard.operations.family.model.token.Wrapping;
import dev.mallard.operations.family.model.transfer.Inbound;
import dev.mallard.operations.family.model.transfer.Outbound;
import dev.mallard.operations.family.model.transfer.PayoutStatus;
import dev.mallard.operations.family.model.transfer.SentTransfer;
import dev.mallard.operations.family.model.transfer.TransferPlan;
import dev.mallard.operations.family.model.validator.EpochFees;
import dev.mallard.operations.flow.claim.ClaimChains;
import dev.mallard.operations.flow.claim.Claimables;
import dev.mallard.operations.flow.claim.MessageRetry;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import dev.mallard.stake.Validator;
import dev.mallard.stake.registry.Endpoint;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks the contracts of the interfaces in {@code dev.mallard.operations.family}. A subclass only
 * deploys.
 *
 * <p>The tests follow the life of one bridge, so each needs the earlier ones. All reads use the
 * deployments that were opened at the start, which shows that ports cache no state.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class FamilyConformance {
  private static final RsmId UNKNOWN = new RsmId(999);
  private static final BridgeAddress NATIVE = BridgeAddress.ZERO;
  private static final BigInteger PRICE = BigInteger.TEN.pow(11);
  private static final BridgeKey VALIDATOR = ofTestAccount(5).bridge();

  private final Chains chains = new Chains(Access.COMMAND);
  private Path folder;
  private Family family;
  private BigInteger coin;
  private Side a;
  private Side b;
  private MessageId transfer;

  private record Side(Deployment chain, UnrecordedKey key) {
    RsmId id() {
      return chain.id();
    }

    Planner admin() throws IOException {
      return chain.as(key);
    }
  }

  @FunctionalInterface
  private interface Planning {
    Plan plan(Planner admin) throws IOException;
  }

  /**
   * Deploys all contracts, without validators, on a chain whose blocks are final at once. Test
   * accounts 0 and 1 must have funds there once both have deployed a chain.
   *
   * @param account the test account that becomes the administrator and the guardian
   * @return the chain file
   */
  abstract Path deploy(Path folder, long id, int account) throws IOException;

  @BeforeAll
  void open(@TempDir Path temp) throws IOException {
    folder = temp;
    a = newSide(5_001, 0);
    b = newSide(5_002, 1);
    family = a.chain.family();
    coin = BigInteger.TEN.pow(family.traits().currency().decimals());
  }

  @AfterAll
  void close() {
    chains.close();
  }

  @Test
  @Order(1)
  void aChainFileSurvivesARoundTrip() throws IOException {
    Path copy = folder.resolve("copy.toml");
    a.chain.file().write(copy);

    assertEquals(a.chain.file(), Families.read(copy));
    assertSame(a.chain, chains.open(Families.read(copy)));
  }

  @Test
  @Order(2)
  void addressesSurviveARoundTrip() throws IOException {
    AccountAddress account = family.requireAccountOf(a.key);

    assertEquals(family.traits().name(), account.family());
    assertEquals(account, Families.parseAccount(account.text()));
    assertEquals(account, family.parseAccount(a.admin().account()));
    assertEquals(Optional.of(account), family.controlledAccount(chains, a.chain.file(), a.key));
    assertEquals(family.traits().accountBytes(), account.bytes().size());
    String cut = account.text().substring(0, 30);
    assertThrows(IllegalArgumentException.class, () -> family.parseAccount(cut));
  }

  @Test
  @Order(3)
  void aFileOfAnotherChainIsAMismatch() throws IOException {
    Path path = folder.resolve("wrong.toml");
    ChainDescriptor file = a.chain.file();
    file.write(path);
    Files.writeString(path, file.toToml().replace("id = " + a.id(), "id = " + UNKNOWN));
    ChainDescriptor wrong = Families.read(path);

    assertThrows(MismatchException.class, () -> chains.open(wrong));
  }

  @Test
  @Order(4)
  void onlyACommandNeedsAReachableChainToOpenIt() throws IOException {
    UnreachableChainCheck.assertHolds(a.chain.file(), chains);
  }

  @Test
  @Order(5)
  void anUnknownRemoteReadsAsEmpty() throws IOException {
    assertEquals(StreamPosition.START, a.chain.outbox().stream(UNKNOWN));
    assertEquals(Optional.empty(), a.chain.outbox().opening(UNKNOWN));
    assertEquals(Optional.empty(), a.chain.outbox().priceTerms(UNKNOWN));
    assertEquals(InboxStream.NONE, a.chain.inbox().stream(UNKNOWN));
    assertEquals(Optional.empty(), a.chain.inbox().trustedSet(UNKNOWN));
    TokenBridgePort bridge = a.chain.tokenBridge();
    assertEquals(Optional.empty(), bridge.peer(UNKNOWN));
    assertEquals(Optional.empty(), bridge.find(new TokenId(UNKNOWN, NATIVE)));
    assertEquals(Optional.empty(), bridge.limit(NATIVE, UNKNOWN));
    assertEquals(BigInteger.ZERO, bridge.escrowed(NATIVE, UNKNOWN));
    assertEquals(Optional.empty(), bridge.freeSlots(UNKNOWN));
    assertFalse(bridge.acceptsDeposits(NATIVE, UNKNOWN));
    TransferRequest request = TransferRequest.of(a.id(), UNKNOWN, NATIVE, coin);
    assertEquals(Optional.empty(), bridge.quoteSending(request, family.traits().accountBytes()));
  }

  /** Fails if this family can register a token only after the two chains are connected. */
  void requireCanRegister() throws IOException {
    a.chain.tokenBridge().requireCanRegister(b.chain.file());
  }

  @Test
  @Order(6)
  void theFirstEpochHasTheValidatorThatJoined() throws IOException {
    RegistryPort registry = a.chain.registry();
    assertEquals(BigInteger.ZERO, registry.epoch());
    assertEquals(Optional.empty(), registry.validatorSet(BigInteger.ONE));
    assertThrows(IOException.class, registry::finalSet);
    assertFalse(registry.status(VALIDATOR.address()).isRegistered());

    beginEpoch(a);
    beginEpoch(b);

    assertEquals(BigInteger.ONE, registry.epoch());
    assertTrue(registry.status(VALIDATOR.address()).isActive());
    assertEquals(VALIDATOR.address(), registry.finalSet().keyOf(0));
    assertEquals(registry.finalSet(), firstSet(a).table());
    assertEquals(1, a.chain.check().stream().filter(one -> one.severity() == Severity.OK).count());
  }

  @Test
  @Order(7)
  void anotherAccountCannotConfigureTheChain() throws IOException {
    Planner other = a.chain.as(b.key);

    assertTrue(a.admin().isAdmin());
    assertFalse(other.isAdmin());
    assertThrows(IOException.class, () -> Unrecorded.run(other.outbox().open(b.chain, PRICE)));
    assertEquals(Optional.empty(), a.chain.outbox().opening(b.id()));
  }

  @Test
  @Order(8)
  void connectingRecordsTheRemoteContractsAndValidators() throws IOException {
    for (Side local : List.of(a, b)) {
      Side remote = local.equals(a) ? b : a;
      BridgeAddress peer = remote.chain.tokenBridge().address();
      register(local, remote, firstSet(remote));
      Unrecorded.run(local.admin().outbox().setFirstPrice(remote.chain, PRICE).remaining());
      apply(local, admin -> admin.tokenBridge().bindPeer(remote.id(), peer, 150_000, "bind"));

      Opening opening = local.chain.outbox().opening(remote.id()).orElseThrow();
      assertEquals(remote.chain.file().outbox(), opening.remoteOutbox());
      assertEquals(remote.chain.file().inbox(), opening.remoteInbox());
      assertEquals(List.of(number(remote)), local.chain.outbox().destinations());
      assertTrue(local.chain.outbox().priceTerms(remote.id()).isPresent());
      assertTrue(
          local
              .chain
              .inbox()
              .trustedSet(remote.id())
              .orElseThrow()
              .matches(firstSet(remote).table()));
      assertFalse(local.chain.inbox().trust(remote.id()).isExpired());
      local.chain.tokenBridge().requireCanRegister(remote.chain.file());
      assertEquals(Optional.of(peer), local.chain.tokenBridge().peer(remote.id()));
    }
  }

  @Test
  @Order(9)
  void aRegisteredTokenHasAFormOnBothChains() throws IOException {
    TokenId token = new TokenId(a.id(), NATIVE);
    TokenMetadata metadata =
        new TokenMetadata("Coin", "COIN", OptionalInt.of(family.traits().currency().decimals()));
    Wrapping form = family.traits().tokenRules().wrap(metadata, TokenSupply.UNKNOWN);
    Change refused = b.chain.as(a.key).tokenBridge().registerWrapped(token, form, "wrap");
    assertFalse(refused.hasRole());
    assertEquals(Change.State.OPEN, refused.status().state());

    apply(b, admin -> admin.tokenBridge().registerWrapped(token, form, "wrap").plan());
    apply(a, admin -> admin.tokenBridge().allowDeposits(NATIVE, b.id(), "allow").plan());

    assertEquals(Change.State.DONE, refused.status().state());
    assertEquals(form.metadata(), wrapped().metadata());
    assertEquals(token, b.chain.tokenBridge().originOf(wrapped().address()));
    assertTrue(a.chain.tokenBridge().acceptsDeposits(NATIVE, b.id()));
    assertEquals(List.of(NATIVE), b.chain.tokenBridge().originals());
  }

  @Test
  @Order(10)
  void aLimitIsReadAsItWasSet() throws IOException {
    TokenBridgePort bridge = b.chain.tokenBridge();
    Rate rate = new Rate(coin, BigInteger.ONE);
    assertFalse(bridge.wasLimitSet(wrapped().id(), a.id()));

    for (Rate next : List.of(rate, Rate.NONE, rate)) {
      apply(b, admin -> admin.tokenBridge().setLimit(wrapped(), a.id(), next, "limit").plan());

      assertTrue(next.matches(bridge.limit(wrapped().address(), a.id())));
      assertTrue(bridge.wasLimitSet(wrapped().id(), a.id()));
    }
  }

  @Test
  @Order(11)
  void aQuotedTransferIsEscrowedAndFoundAgain() throws IOException {
    Unrecorded.run(b.admin().tokenBridge().optIn(wrapped().address()).remaining());

    SentTransfer sent = send();
    transfer = sent.id();

    History history = a.chain.history();
    LoggedEntry entry = history.entries(transfer.stream()).at(transfer.index());
    assertEquals(coin, a.chain.tokenBridge().escrowed(NATIVE, b.id()));
    assertEquals(
        new StreamPosition(transfer.index(), entry.acc()), a.chain.outbox().stream(b.id()));
    assertEquals(transfer, a.chain.tokenBridge().transferIn(entry).orElseThrow().id());
    assertTrue(family.isTransferReference(sent.transaction()));
    assertEquals(Optional.of(List.of(sent)), history.transfers(sent.transaction()).found());
    assertEquals(
        sent.transaction(),
        history.departure(transfer, Optional.empty()).found().orElseThrow().transaction());
    assertEquals(entry.acc(), history.accumulatorAt(b.id(), transfer.index()).orElseThrow());
    MessageId unsent = new MessageId(transfer.stream(), transfer.index() + 1);
    assertInstanceOf(Lookup.NotYet.class, history.departure(unsent, Optional.empty()));
    assertInstanceOf(Lookup.NotYet.class, b.chain.history().arrival(transfer, Optional.empty()));
  }

  @Test
  @Order(12)
  void aDeliveryPaysTheRecipient() throws IOException {
    assertEquals(PayoutStatus.State.PAID, deliver(transfer));
    assertEquals(a.chain.outbox().stream(b.id()), b.chain.inbox().stream(a.id()).accepted());
    assertEquals(
        coin,
        b.chain.tokenBridge().inspect(wrapped().address()).supply().orElseThrow().circulating());
    assertEquals(List.of(), b.chain.tokenBridge().payoutsOf(Payout.Selection.ALL));
    DeliveryLogCheck.assertHolds(transfer, a.chain.history(), b.chain.history());
  }

  @Test
  @Order(13)
  void aPayoutAboveTheLimitWaits() throws IOException {
    Optional<Change> slots = b.admin().tokenBridge().provideSlots(a.id(), 1);
    if (slots.isPresent()) {
      Unrecorded.run(slots.get().plan().remaining());
    }
    assertEquals(slots.isPresent(), b.chain.tokenBridge().freeSlots(a.id()).isPresent());
    MessageId delayed = send().id();

    assertEquals(PayoutStatus.State.DELAYED, deliver(delayed));

    Payout payout =
        b.chain.tokenBridge().payoutsOf(Payout.Selection.of(b.id(), delayed)).getFirst();
    assertEquals(List.of(payout), b.chain.tokenBridge().payoutsOf(Payout.Selection.from(a.id())));
    assertEquals(List.of(), b.chain.tokenBridge().payoutsOf(Payout.Selection.from(UNKNOWN)));
    assertEquals(List.of(payout), b.chain.tokenBridge().payoutsOf(Payout.Selection.ALL));
    assertEquals(coin, payout.amount());
    assertEquals(Optional.empty(), family.payoutNameError(payout.name()));
    String otherName = payout.number().isPresent() ? delayed.toString() : "1";
    assertTrue(family.payoutNameError(otherName).isPresent());
    assertTrue(b.admin().tokenBridge().releaseObstacle(payout, Optional.empty()).isPresent());
  }

  @Test
  @Order(14)
  void aSnapshotStaysAtItsBlock() throws IOException {
    StreamPosition sent = a.chain.outbox().stream(b.id());
    BigInteger escrow = a.chain.tokenBridge().escrowed(NATIVE, b.id());
    Snapshot pinned = a.chain.pin(b.id(), Snapshot.Scope.TOKENS);

    MessageId later = send().id();

    assertEquals(sent, pinned.streams().sent());
    assertEquals(escrow, pinned.escrow(NATIVE).amount());
    assertTrue(pinned.isCanonical());
    Snapshot advanced = pinned.advance();
    assertEquals(later.index(), advanced.streams().sent().count());
    assertEquals(escrow.add(coin), advanced.escrow(NATIVE).amount());
  }

  @Test
  @Order(15)
  void onlyTheGuardianPauses() throws IOException {
    Part part = Part.TOKEN_BRIDGE;
    assertThrows(
        NotGuardianException.class, () -> a.chain.as(b.key).setPaused(part, number(b), true));

    assertEquals(List.of(part), a.chain.switches(List.of(part), number(b)));
    assertTrue(family.pausedWith(Set.of(part)).contains(part));
    for (boolean pauses : List.of(true, false)) {
      apply(a, admin -> admin.setPaused(part, number(b), pauses));
      for (Part other : Part.values()) {
        boolean isStopped = pauses && family.pausedWith(Set.of(part)).contains(other);
        assertEquals(isStopped, a.chain.pause(other, number(b)).isPaused());
      }
      assertEquals(pauses, quote(request()).isPaused());
    }
  }

  /** An audit can report a forged validator set only if the Inbox's reader returns that set. */
  @Test
  @Order(16)
  void aForeignValidatorSetIsReadAndNotRejected() throws IOException {
    Side third = newSide(5_003, 0);
    beginEpoch(third);
    StakeTable genuine = firstSet(a).table();
    List<Validator> others =
        List.of(new Validator(0, ofTestAccount(4).bridge().address(), genuine.total()));
    StakeTable foreign = new StakeTable(a.id(), genuine.epoch(), others, genuine.faultModel());

    register(third, a, new NamedTable(foreign, firstSet(a).endSeconds()));

    assertTrue(third.chain.inbox().trustedSet(a.id()).orElseThrow().matches(foreign));
    assertTrue(
        third
            .chain
            .pin(a.id(), Snapshot.Scope.STREAMS)
            .deployment()
            .inbox()
            .trustedSet(a.id())
            .orElseThrow()
            .matches(foreign));
  }

  @Test
  @Order(17)
  void aPaidTransferLeavesNothingToClaimOrRetry() throws IOException {
    assertEquals(List.of(), new Claimables(claimChains()).of(transfer));
    assertEquals(Optional.empty(), new MessageRetry(claimChains(), transfer).plan());
  }

  @Test
  @Order(18)
  void deliveredReceiptsEarnFeesThatArePaidOnce() throws IOException {
    BridgeAddress key = VALIDATOR.address();
    assertEquals(List.of(), a.chain.outbox().fees(b.id(), key, 1, 1).epochs());
    deliverAll(b, a);
    List<EpochFees> earned = a.chain.outbox().fees(b.id(), key, 1, 1).epochs();
    assertTrue(earned.getFirst().due().signum() > 0);

    Unrecorded.run(a.admin().registry(key, Optional.empty()).planFunding(key, coin).remaining());
    apply(a, admin -> admin.outbox().claimFees(b.id(), key, earned));

    EpochFees after = a.chain.outbox().fees(b.id(), key, 1, 1).epochs().getFirst();
    assertEquals(BigInteger.ZERO, after.due());
    assertEquals(earned.getFirst().due(), after.paid());
  }

  @Test
  @Order(19)
  void aCancelledPayoutIsRefundedByClaims() throws IOException {
    Payout payout = b.chain.tokenBridge().payoutsOf(Payout.Selection.ALL).getFirst();
    MessageId id = new MessageId(transfer.stream(), payout.index());
    BigInteger escrow = a.chain.tokenBridge().escrowed(NATIVE, b.id());
    Claimables claims = new Claimables(claimChains());
    assertInstanceOf(Claimable.Blocked.class, claims.of(id).getFirst());

    Unrecorded.run(planWithoutSending(b, admin -> admin.tokenBridge().cancelPayout(payout.name())));
    deliverAll(b, a);
    assertEquals(escrow, a.chain.tokenBridge().escrowed(NATIVE, b.id()));
    Unrecorded.run(
        assertInstanceOf(Claimable.Due.class, claims.of(id).getFirst()).plan().remaining());

    assertEquals(escrow.subtract(coin), a.chain.tokenBridge().escrowed(NATIVE, b.id()));
    assertEquals(List.of(), claims.of(id));
  }

  @Test
  @Order(20)
  void aReplacementIsAnnouncedAndWithdrawn() throws IOException {
    assertThrows(
        IOException.class,
        () -> Unrecorded.run(a.chain.as(b.key).outbox().setAnnounced(b.id(), true)));
    for (boolean announces : List.of(true, false)) {
      Unrecorded.run(
          planWithoutSending(a, admin -> admin.outbox().setAnnounced(b.id(), announces)));
      assertEquals(announces, a.chain.inbox().trust(b.id()).isAnnounced());
      assertThrows(
          IOException.class,
          () -> a.admin().inbox().replaceSet(chains, b.chain.file(), List.of(), false));
    }
    assertEquals(Optional.of(BigInteger.ZERO), a.chain.inbox().setHistory(b.id()).replacements());
  }

  private ClaimChains claimChains() {
    return new ClaimChains(chains, List.of(a.chain.file(), b.chain.file()), Optional.of(a.key));
  }

  private void deliverAll(Side from, Side to) throws IOException {
    MessageId last =
        new MessageId(
            new StreamId(from.id(), to.id()), from.chain.outbox().stream(to.id()).count());
    SelfDelivery delivery =
        new SelfDelivery(
            last, List.of(new HistoryCertifier(VALIDATOR, from.chain, to.chain.file())));
    Unrecorded.run(planWithoutSending(to, admin -> admin.inbox().deliver(delivery)));
  }

  /** Runs a plan, and checks that planning sends nothing, and that a repeat has nothing to do. */
  private void apply(Side side, Planning planning) throws IOException {
    Plan plan = planWithoutSending(side, planning);
    assertNotEquals(List.of(), plan.descriptions());
    Unrecorded.run(plan);
    assertEquals(List.of(), planning.plan(side.admin()).remaining().descriptions());
  }

  private Plan planWithoutSending(Side side, Planning planning) throws IOException {
    try (Network network = family.network(side.chain.file())) {
      AccountBalance before = network.balance(side.key);
      Plan plan = planning.plan(side.admin()).remaining();
      assertTrue(plan.estimate().cost().signum() > 0);
      assertEquals(before, network.balance(side.key));
      return plan;
    }
  }

  private Side newSide(long id, int account) throws IOException {
    UnrecordedKey key = new UnrecordedKey(ofTestAccount(account).bridge());
    return new Side(chains.open(Families.read(deploy(folder, id, account))), key);
  }

  private void beginEpoch(Side side) throws IOException {

    Endpoint endpoint = new Endpoint("127.0.0.1", side.chain.file().rpc().getPort());
    apply(
        side,
        admin ->
            admin
                .registry(VALIDATOR.address(), Optional.empty())
                .planJoin(VALIDATOR, endpoint, coin.multiply(BigInteger.TEN)));
    Candidates candidates = side.chain.registry().candidates(Set.of(), Set.of());
    apply(side, admin -> admin.beginFirstEpoch(candidates));
  }

  private void register(Side local, Side remote, NamedTable set) throws IOException {
    apply(local, admin -> admin.outbox().open(remote.chain, PRICE));
    apply(local, admin -> admin.inbox().register(remote.chain, new FirstSet(set, BigInteger.ZERO)));
  }

  private LocalToken wrapped() throws IOException {
    return b.chain.tokenBridge().find(new TokenId(a.id(), NATIVE)).orElseThrow();
  }

  private TransferRequest request() throws IOException {
    return TransferRequest.of(a.id(), b.id(), NATIVE, coin)
        .withSender(family.requireAccountOf(a.key))
        .withRecipient(family.requireAccountOf(b.key));
  }

  private Outbound quote(TransferRequest request) throws IOException {
    return a.chain
        .tokenBridge()
        .quoteSending(request, family.traits().accountBytes())
        .orElseThrow();
  }

  /** Quotes and sends one native token from the first administrator to the second. */
  private SentTransfer send() throws IOException {
    TransferRequest request = request();
    Outbound outbound = quote(request);
    Inbound inbound = b.chain.tokenBridge().quoteArrival(request, outbound).orElseThrow();
    assertEquals(List.of(), outbound.cost().get().warnings());
    assertEquals(wrapped().address(), inbound.token());
    assertEquals(coin, inbound.received());
    TransferPlan plan =
        a.chain
            .tokenBridge()
            .planTransfer(request, b.chain.file(), outbound.cost().get().price().orElseThrow());
    List<SentTransfer> sent = new ArrayList<>();
    Unrecorded.run(planWithoutSending(a, admin -> admin.transfers().transfer(plan, sent::add)));
    assertEquals(1, sent.size());
    return sent.getFirst();
  }

  private PayoutStatus.State deliver(MessageId id) throws IOException {
    assertFalse(b.chain.inbox().isSettledUpTo(id));
    deliverAll(a, b);
    assertTrue(b.chain.inbox().isSettledUpTo(id));
    Arrival arrival = b.chain.history().arrival(id, Optional.empty()).found().orElseThrow();
    assertEquals(Outcome.EXECUTED, arrival.outcome());
    return b.chain.history().payout(id, arrival.mark()).state();
  }

  private static NamedTable firstSet(Side side) throws IOException {
    return side.chain.registry().validatorSet(BigInteger.ONE).orElseThrow();
  }

  private static BigInteger number(Side side) {
    return BigInteger.valueOf(side.id().value());
  }
}
