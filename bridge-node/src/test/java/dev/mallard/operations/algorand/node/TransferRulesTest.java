package dev.mallard.operations.algorand.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import dev.mallard.chain.algorand.AlgorandNotation;
import dev.mallard.chain.algorand.internal.algod.Algod;
import dev.mallard.chain.algorand.internal.algod.Asset;
import dev.mallard.chain.algorand.internal.contracts.BridgeApps;
import dev.mallard.chain.algorand.internal.contracts.BridgeReader;
import dev.mallard.chain.algorand.internal.contracts.TokenReader;
import dev.mallard.chain.algorand.internal.contracts.model.Origin;
import dev.mallard.chain.algorand.internal.contracts.model.PeerBox;
import dev.mallard.chain.algorand.internal.contracts.model.RouteBox;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.algorand.internal.contracts.model.StreamBox;
import dev.mallard.chain.algorand.internal.contracts.model.TokenBox;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.calls.TokenClient;
import dev.mallard.fixture.StubHttpServer;
import dev.mallard.operations.algorand.AlgorandFamily;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.FakePorts;
import dev.mallard.operations.family.model.IoFuture;
import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.operations.family.model.guide.Quote;
import dev.mallard.operations.family.model.guide.TransferRequest;
import dev.mallard.operations.family.model.traits.FamilyTraits;
import dev.mallard.operations.family.model.transfer.Inbound;
import dev.mallard.operations.family.model.transfer.Outbound;
import dev.mallard.operations.family.model.trust.ReplacementNotice;
import dev.mallard.operations.family.model.trust.SetTrust;
import dev.mallard.operations.flow.guide.TransferQuote;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Quotes transfers between two Algorand networks, whose accounts a stub serves. The token has 8
 * decimals on its origin, and 6 as a wrapped asset.
 */
final class TransferRulesTest {
  private static final RsmId ORIGIN = new RsmId(1);
  private static final RsmId OTHER = new RsmId(2);
  private static final TokenClient BRIDGE = new TokenClient(14);
  private static final Address SENDER = new Address(Bytes32.repeat((byte) 1));
  private static final Address RECIPIENT = new Address(Bytes32.repeat((byte) 2));
  private static final Instant NOW = Instant.ofEpochSecond(1_000);

  private final Map<String, String> responses = new ConcurrentHashMap<>();
  @AutoClose private final StubHttpServer algod;
  private UnaryOperator<Outbound> onSending = UnaryOperator.identity();
  private long asset = 77;
  private boolean isFrozenByDefault;
  private long capacity;
  private Optional<BigInteger> queued = Optional.of(BigInteger.ZERO);
  private long freeSlots = 1;
  private long pausedUntil;
  private long holdEnd;
  private long announcedAt;
  private long segments;
  private boolean isExpired;
  private String otherFamily = "algorand";
  private Optional<String> recipient = Optional.of(RECIPIENT.toString());

  TransferRulesTest() throws IOException {
    algod = StubHttpServer.start("/", this::respond);
    for (Address account : List.of(SENDER, RECIPIENT, BRIDGE.address())) {
      setBalance(account, 10_000_000);
      setHolding(account, 1_000_000_000, false);
    }
  }

  @Test
  void dustIsLeftOutAndAReturnIsScaledUp() throws IOException {
    Quote deposit = expect(ORIGIN, 1_234, "amount-rounded");

    assertEquals(Optional.of(amounts(1_200, 34, 12)), deposit.transfer());
    assertEquals(
        "Your account keeps the remaining 0.00000034 tokens.",
        deposit.warnings().getFirst().remedy());
    assertEquals(Optional.of(amounts(12, 0, 1_200)), expect(OTHER, 12).transfer());
    expect(ORIGIN, 99, "amount-too-small!");
    expect(ORIGIN, 0);
  }

  @Test
  void theFeeHasBothDepositsAndAnExitPaysTheLowestPrice() throws IOException {
    segments = 1;
    assertEquals(2 * 153_041 + 15_700 + 81_300, fee(expect(OTHER, 1)));
    segments = 8;
    assertEquals(Optional.empty(), expect(OTHER, 1, "backlog!").price());

    announcedAt = 1;
    assertEquals(76_520 + 15_700 + 81_300, fee(expect(OTHER, 1, "set-replacement")));
    expect(ORIGIN, 100, "set-replacement!");
    segments = 16;
    expect(OTHER, 1, "set-replacement", "backlog!");
  }

  @Test
  void anExpiredSetStopsDepositsAndAPauseStopsItsSource() throws IOException {
    isExpired = true;
    pausedUntil = 1_001;
    expect(ORIGIN, 100, "set-expired!", "paused");
    expect(OTHER, 1, "set-expired", "paused!");
  }

  @Test
  void aHoldStopsDepositsAndDelaysArrivalsButNotExits() throws IOException {
    holdEnd = 1_001;
    expect(ORIGIN, 100, "paused", "paused!");
    expect(OTHER, 1, "paused");
    freeSlots = 0;
    expect(OTHER, 1, "paused", "limit-full!");
    holdEnd = 1_000;
    expect(ORIGIN, 100);
  }

  /**
   * The confirmed end is the time until which the remote chain is known to trust this chain's
   * validator set. The programs of release 0.3.0 do not store it, so it reads as zero, which must
   * not count as expired.
   */
  @ParameterizedTest
  @CsvSource({"0, false", "999, true", "1000, false"})
  void theOwnSetExpiresAfterTheConfirmedEnd(long end, boolean isPast) {
    assertEquals(
        Optional.of(Instant.ofEpochSecond(end)).filter(_ -> isPast),
        new ConnectionState(TestStreams.of(0, 0, 0, 0, end, 0), NOW, NOW, NOW).ownSetExpiredAt());
  }

  @Test
  void aRecipientMustBeAbleToHoldTheAsset() throws IOException {
    setHolding(RECIPIENT, 0, true);
    expect(ORIGIN, 100, "recipient-frozen!");
    responses.remove(holdingPath(RECIPIENT));
    assertEquals(Optional.empty(), expect(ORIGIN, 100, "recipient-not-opted-in!").balanceThere());
    isFrozenByDefault = true;
    expect(OTHER, 1, "recipient-not-opted-in!", "recipient-frozen!");
  }

  @Test
  void aClosedAccountNeedsItsMinimumBalance() throws IOException {
    asset = 0;
    setBalance(RECIPIENT, 0);
    expect(OTHER, 999, "recipient-below-minimum!");
    expect(OTHER, 1_000);
  }

  @Test
  void aRecipientMustBeAnAccountOutsideTheBridge() throws IOException {
    for (long application = 11; application <= BRIDGE.id(); application++) {
      recipient = Optional.of(Address.ofApplication(application).toString());
      expect(ORIGIN, 100, "recipient-not-allowed!");
    }
    recipient = Optional.of("1004");
    expect(ORIGIN, 100, "recipient-incomplete!");
  }

  @Test
  void theSenderIsTheDefaultRecipientOnlyWithinItsFamily() throws IOException {
    recipient = Optional.empty();
    assertTrue(expect(ORIGIN, 100).balanceThere().isPresent());
    otherFamily = "other";
    expect(ORIGIN, 100, "recipient-incomplete!");
  }

  @Test
  void theEscrowOrTheReserveMustCoverTheAmount() throws IOException {
    expect(ORIGIN, 100_000_000);
    expect(ORIGIN, 100_000_100, "amount-too-large!");
    expect(OTHER, 10_001, "amount-too-large!");
    setHolding(BRIDGE.address(), 100, true);
    expect(ORIGIN, 100, "escrow-frozen!");
    expect(OTHER, 1, "escrow-frozen!");
    expect(OTHER, 2, "escrow-short!");
  }

  @Test
  void aDelayNeedsAFreeSlot() throws IOException {
    // The rate limit's bucket was full 10 seconds ago, and drains by 1 a second.
    capacity = 100;
    assertEquals(5, expect(ORIGIN, 1_500, "limit").limitSeconds());
    freeSlots = 0;
    expect(ORIGIN, 1_000);
    expect(ORIGIN, 1_100, "limit-full!");
  }

  @Test
  void onlyALongWaitCountsTheQueueWhichRelease030Lacks() throws IOException {
    // The rate limit's two buckets, for short and for long waits, have each drained by 10 since
    // their levels were stored.
    capacity = 100;
    queued = Optional.of(BigInteger.valueOf(50_000));
    expect(ORIGIN, 1_000);
    assertEquals(3_600, expect(ORIGIN, 361_000, "limit").limitSeconds());
    assertEquals(49_990 + 3_601, expect(ORIGIN, 361_100, "limit").limitSeconds());
    queued = Optional.empty();
    assertEquals(3_601, expect(ORIGIN, 361_100, "limit").limitSeconds());
  }

  @Test
  void theSenderNeedsTheAssetAndTheFee() throws IOException {
    setHolding(SENDER, 99, true);
    expect(ORIGIN, 100, "balance!", "sender-frozen!");
    setHolding(SENDER, 100, false);
    long value = expect(ORIGIN, 100).price().orElseThrow().value().longValueExact();
    setBalance(SENDER, 100_000 + value - 1);
    expect(ORIGIN, 100, "balance!");
  }

  @Test
  void aQuoteWaitsForAReadThatItDoesNotNeed() throws IOException {
    List<CompletableFuture<Boolean>> reads = new ArrayList<>();
    onSending =
        sent -> {
          var slow = new CompletableFuture<Boolean>().completeOnTimeout(false, 1, TimeUnit.SECONDS);
          reads.add(slow);
          return new Outbound(
              sent.family(),
              sent.origin(),
              sent.originUnits(),
              sent.bridge(),
              sent.arrivalGas(),
              sent.isPaused(),
              IoFuture.start(slow::join),
              sent.trust(),
              sent.cost());
        };
    // This amount must be rounded down to the destination's decimals, which makes the quote read
    // the source twice.
    expect(ORIGIN, 101, "amount-rounded");
    assertEquals(List.of(true, true), reads.stream().map(CompletableFuture::isDone).toList());
  }

  /** Asserts the codes of a quote's warnings, where "!" marks a fatal one. */
  private Quote expect(RsmId from, long amount, String... codes) throws IOException {
    RsmId to = from.equals(ORIGIN) ? OTHER : ORIGIN;
    TransferRequest request =
        new TransferRequest(
            from,
            to,
            ShortAddresses.ofApplication(asset),
            BigInteger.valueOf(amount),
            Optional.of(account(SENDER.toString())),
            recipient.map(TransferRulesTest::account),
            0,
            0,
            Bytes.EMPTY);
    var destinationRead = new CompletableFuture<Boolean>().orTimeout(1, TimeUnit.MINUTES);
    Quote quote =
        TransferQuote.read(
            request,
            terms(from, to, destinationRead),
            terms(to, from, destinationRead),
            _ -> Optional.empty(),
            /* mayBuyGas= */ false);
    assertEquals(
        List.of(codes),
        quote.warnings().stream()
            .map(warning -> warning.code() + (warning.fails() ? "!" : ""))
            .toList());
    return quote;
  }

  /**
   * Returns a fake deployment with the test's settings. The pause, the announced validator set
   * replacement, the backlog and the set's expiry apply only on the wrapped asset's chain. The
   * administrator's hold on payouts applies on both chains.
   */
  private Deployment terms(RsmId chain, RsmId remote, CompletableFuture<Boolean> destinationRead) {
    boolean isWrapped = chain.equals(OTHER);
    StreamBox stream =
        isWrapped
            ? TestStreams.of(pausedUntil, announcedAt, segments, 0, 0, holdEnd)
            : TestStreams.of(0, 0, 0, 0, 0, holdEnd);
    Optional<Address> none = Optional.empty();
    BigInteger limit = BigInteger.valueOf(capacity);
    AssetRoute route =
        new AssetRoute(
            new TokenReader(
                new BridgeReader(new Algod(URI.create(algod.url()), ""), BridgeApps.of(11, 12, 13)),
                BRIDGE),
            Origin.ofAsset(ORIGIN, asset),
            new TokenBox(isWrapped ? 77 : asset, isWrapped ? 2 : 0, BigInteger.ZERO),
            Optional.of(
                new Asset(
                    SENDER,
                    BigInteger.TEN,
                    isWrapped ? 6 : 8,
                    "",
                    "",
                    Bytes.EMPTY,
                    isFrozenByDefault,
                    none,
                    none,
                    none,
                    none)),
            new RouteBox(BigInteger.valueOf(1_000_000), limit, BigInteger.ONE, limit, 990, queued),
            new PeerBox(BridgeAddress.ZERO, 150_000, freeSlots, holdEnd),
            new ConnectionState(stream, NOW, NOW, NOW));
    SetTrust set =
        new SetTrust(
            chain,
            remote,
            Optional.of(NOW),
            isWrapped && isExpired,
            Optional.empty(),
            stream.isAnnounced()
                ? ReplacementNotice.announced(NOW, Optional.empty(), NOW)
                : ReplacementNotice.none(false),
            Optional.empty());
    return FakePorts.of(
        Deployment.class,
        () -> {},
        new FixedTerms(
            isWrapped ? otherFamily : "algorand",
            "chain " + chain,
            route,
            set,
            destinationRead,
            onSending),
        new AlgorandFamily());
  }

  private static AccountAddress account(String text) {
    return new AlgorandNotation()
        .parseContract(text)
        .map(AccountAddress::of)
        .orElseGet(() -> new AlgorandFamily().parseAccount(text));
  }

  /** The methods that a quote calls on a deployment, its family and its TokenBridge. */
  public record FixedTerms(
      String name,
      String label,
      AssetRoute route,
      SetTrust set,
      CompletableFuture<Boolean> destinationRead,
      UnaryOperator<Outbound> onSending) {

    public FamilyTraits traits() {
      FamilyTraits real = new AlgorandFamily().traits();
      return new FamilyTraits(
          name,
          real.notation(),
          real.accountBytes(),
          real.currency(),
          real.tokenRules(),
          real.priceRules(),
          real.blockRules(),
          real.deferredExecution(),
          real.texts(),
          real.remedies());
    }

    public Optional<Outbound> quoteSending(TransferRequest request, int accountBytes)
        throws IOException {
      // This read of the source completes only once the destination was read. A quote that read the
      // two chains one after the other would therefore time out here.
      IoFuture<SetTrust> trust = IoFuture.start(destinationRead.thenApply(_ -> set)::join);
      return Optional.of(
          onSending.apply(new AlgorandOutbound(route).quote(request, accountBytes, trust)));
    }

    public Optional<Inbound> quoteArrival(TransferRequest request, Outbound sent)
        throws IOException {
      destinationRead.complete(true);
      return Optional.of(new AlgorandInbound(route).quote(request, sent, set));
    }
  }

  private static long fee(Quote quote) {
    return quote.price().orElseThrow().fee().longValueExact();
  }

  private static Quote.Transfer amounts(long sent, long dust, long received) {
    return new Quote.Transfer(
        BigInteger.valueOf(sent),
        BigInteger.valueOf(dust),
        Optional.of(BigInteger.valueOf(received)),
        Optional.of("77"),
        Optional.empty());
  }

  private void setBalance(Address account, long amount) {
    responses.put(
        "/v2/accounts/" + account,
        JsonObject.of("round", 1, "amount", amount, "min-balance", 100_000).encode());
  }

  private void setHolding(Address account, long amount, boolean isFrozen) {
    JsonObject holding = JsonObject.of("amount", amount, "is-frozen", isFrozen);
    responses.put(
        holdingPath(account), JsonObject.of("round", 1, "asset-holding", holding).encode());
  }

  private static String holdingPath(Address account) {
    return "/v2/accounts/" + account + "/assets/77";
  }

  private void respond(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      String absent = JsonObject.of("message", "account asset info not found").encode();
      byte[] body = responses.getOrDefault(path, absent).getBytes(StandardCharsets.UTF_8);
      exchange.getResponseHeaders().set("Connection", "close");
      exchange.sendResponseHeaders(responses.containsKey(path) ? 200 : 404, body.length);
      exchange.getResponseBody().write(body);
    }
  }
}
