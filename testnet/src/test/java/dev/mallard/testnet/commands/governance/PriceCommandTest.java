package dev.mallard.testnet.commands.governance;

import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Result.assertContains;
import static dev.mallard.testnet.harness.Result.assertHas;
import static dev.mallard.testnet.harness.TestBridge.HOLDER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.config.input.Amounts;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.operations.evm.admin.CouncilClient;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.PinnedChain;
import dev.mallard.operations.evm.price.OutboxTerms;
import dev.mallard.operations.evm.price.PriceHistory;
import dev.mallard.operations.evm.price.PriceNotices;
import dev.mallard.operations.family.model.guide.FeeReport;
import dev.mallard.operations.family.model.guide.Governance;
import dev.mallard.operations.family.model.guide.Governance.Kind;
import dev.mallard.operations.family.model.price.Price;
import dev.mallard.operations.flow.node.FeeSource;
import dev.mallard.operations.flow.node.WatchedChain;
import dev.mallard.operations.flow.price.Coverage;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.SetupChain;
import dev.mallard.testnet.harness.TestBridge;
import dev.mallard.testnet.harness.WatchedChains;
import dev.mallard.testnet.harness.server.DialectProxy;
import dev.mallard.testnet.harness.server.DialectRules;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.protocol.core.RemoteFunctionCall;
import org.web3j.utils.Numeric;
import tools.jackson.databind.JsonNode;

/**
 * Tests {@code mallard price} against real contracts, and the warnings about message prices that
 * nodes and {@code mallard audit} show.
 */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class PriceCommandTest {
  private static final Duration DAY = Duration.ofDays(1);

  @AutoClose private TestBridge bridge;
  private SetupChain a;
  private SetupChain b;
  private Price initialPrice;

  @BeforeAll
  void start(@TempDir Path temp) throws Exception {
    bridge = new TestBridge(temp, 2);
    a = bridge.a;
    b = bridge.b;
    initialPrice = price(a);
  }

  @BeforeEach
  void reset() throws IOException {
    bridge.restore();
  }

  @Test
  void measuresDeliveriesAndAssumesNoExchangeRate() throws Exception {
    mallard(command("")).succeeds("no recent delivery carried a message", "only if one native");
    bridge.transfer(a, 100, HOLDER);
    bridge.transfer(a, 200, HOLDER);
    bridge.relayByValidator(a);
    bridge.relayByValidator(b);
    var log = b.client.logs(b.file().inbox().toHex(), Inbox.DELIVERED_EVENT, 0).getLast();
    var receipt = b.client.receipt(log.getTransactionHash()).orElseThrow();
    BigInteger cost =
        receipt.getGasUsed().multiply(Numeric.decodeQuantity(receipt.getEffectiveGasPrice()));
    BigInteger fees =
        bridge.sent(a).stream().map(entry -> entry.fee).reduce(BigInteger.ZERO, BigInteger::add);
    BigInteger earned =
        OutboxTerms.share(a.deployed().version())
            .towards(OutboxTerms.share(b.deployed().version()))
            .apply(fees);

    JsonNode report = mallard(command(""), "--json").succeeds().json();
    assertHas(
        report.at("/directions/0"),
        "/measured/messages=2",
        "/measured/gas=" + receipt.getGasUsed(),
        "/measured/feesWei='" + fees + "'",
        "/past/costWei='" + cost + "'",
        "/past/earnedWei='" + earned + "'",
        "/current/earnedWei='" + earned + "'",
        "/current/isCovered=",
        "/schedule=");
    assertHas(report.at("/directions/1"), "/measured/deliveries=0", "/receipts/deliveries=1");
    mallard(command("--coin-value 1"), "--json")
        .succeeds()
        .has("/directions/0/current/isCovered=true");
    mallard(command("--coin-value 0.01"), "--json")
        .succeeds()
        .has("/directions/0/past/isCovered=false", "/directions/1/current/isCovered=true");
    b.mine(10);
    mallard(command("--blocks 5"), "--json").succeeds().has("/directions/0/measured/deliveries=0");
  }

  @Test
  void theDerivedPriceCoversDeliveriesAfterGasHasRisen() throws Exception {
    bridge.transfer(a, 100, HOLDER);
    bridge.relayByValidator(a);
    raiseGas(b, 12);
    String options = "--coin-value 1 --from " + a.id;
    mallard(command(options)).succeeds("DOES NOT COVER deliveries if one native token");
    mallard(set(options, a.key)).fails("no step is possible now");
    mallard(set(options + " --unattended", a.key)).succeeds("no step is possible now");
    int steps =
        mallard(command(options), "--json")
            .succeeds()
            .json()
            .at("/directions/0/schedule/steps")
            .size();
    assertTrue(steps > 1);
    for (int step = 0; step < steps; step++) {
      a.advanceTime(Duration.ofDays(31));
      boolean isUnattended = step == 0;
      String output =
          mallard(set(options + (isUnattended ? " --unattended" : ""), a.key)).succeeds().text();
      assertEquals(isUnattended, output.contains("a later run takes step 2"), output);
    }
    mallard(set(options, a.key)).succeeds("the price covers deliveries", "Nothing to change");
  }

  @Test
  void theTargetIsWhatGasCostsWithoutAMargin() throws Exception {
    raiseGas(b, 9);
    JsonNode report = mallard(command("--coin-value 1 --from " + a.id), "--json").succeeds().json();
    assertEquals(Numeric.decodeQuantity(b.rpc.ask("eth_gasPrice")), wantedWei(report));
  }

  @Test
  void aSpikeDoesNotSetTheTarget() throws Exception {
    b.advanceTime(Duration.ofHours(7));
    b.mine(30);
    raiseGas(b, 500);
    BigInteger wanted =
        wantedWei(mallard(command("--coin-value 1 --from " + a.id), "--json").succeeds().json());
    assertTrue(wanted.compareTo(initialPrice.weiPerGas()) <= 0, wanted::toString);
  }

  @Test
  void onlyAnAttendedRunMovesTheRange() throws Exception {
    raisePriceToTopOfRange();
    a.advanceTime(Duration.ofDays(31));
    String options = "--coin-value 0.001 --from " + a.id;
    mallard(set(options + " --unattended", a.key)).fails("stays within its range");
    assertEquals(times(10), price(a));
    mallard(set(options, a.key)).succeeds();
    assertTrue(price(a).weiPerGas().compareTo(times(10).weiPerGas()) > 0);
  }

  @Test
  void onlyAnUnattendedRunSkipsASmallFall() throws Exception {
    raiseGas(b, 2);
    String options = "--coin-value 1 --from " + a.id;
    BigInteger target = wantedWei(mallard(command(options), "--json").succeeds().json());
    BigInteger above = target.add(target.divide(BigInteger.valueOf(20)));
    mallard(set("--from " + a.id + " --wei-per-gas " + above, a.key)).succeeds();
    mallard(set(options + " --unattended", a.key)).succeeds();
    assertEquals(above, price(a).weiPerGas());
    mallard(set(options, a.key)).succeeds();
    assertEquals(target, price(a).weiPerGas());
  }

  @Test
  void anUnattendedRunChangesNothingUnderANotice() throws Exception {
    b.send(b.outbox(), b.outbox().announceReplacement(a.id));
    String options = "--unattended --coin-value 0.1 --from " + a.id;
    mallard(set(options, a.key)).succeeds("stays as it is");
    assertEquals(initialPrice, price(a));
  }

  private static BigInteger wantedWei(JsonNode report) {
    return new BigInteger(report.at("/directions/0/schedule/wanted/weiPerGas").asString());
  }

  @Test
  void aDryRunAndAnotherAccountChangeNothing() throws Exception {
    String options = targetOptions(times(2));
    mallard(set(options + " --dry-run", a.key)).succeeds("will", "set the price of messages");
    mallard(set(options, b.key)).fails("neither an administrator nor a validator");
    assertEquals(initialPrice, price(a));
    mallard(set(options, a.key), "--json").succeeds().has("/calls/0/state='done'");
    assertEquals(times(2), price(a));
  }

  @Test
  void badInputIsAUsageError() {
    for (String options :
        List.of(
            "--set",
            "--coin-value 0",
            "--coin-value 1 --unattended",
            "--coin-value 1 --wei-per-gas 5 --set --unattended",
            "--wei-per-gas 5",
            "--from 7",
            "--blocks 0",
            "--message-gas 549999",
            "--message-gas 4294967296",
            "--from " + a.id + " --wei-per-gas -1",
            "--from " + a.id + " --wei-per-gas " + BigInteger.TWO.pow(56))) {
      mallard(command(options)).expect(2);
    }
    mallard("price", a.path, a.path).expect(2);
  }

  @Test
  void theContractAcceptsEachStepAtItsTimeAndNoEarlierOrFurther() throws Exception {
    bridge.transfer(a, 100, HOLDER);
    BigInteger wei = initialPrice.weiPerGas();
    for (Price wanted :
        List.of(
            new Price(wei.multiply(BigInteger.valueOf(45)), 1_500_001),
            new Price(wei.divide(BigInteger.valueOf(33)), initialPrice.messageGas()),
            new Price(BigInteger.TEN.pow(9), 10 * initialPrice.messageGas()))) {
      JsonNode schedule =
          mallard(command(targetOptions(wanted)), "--json")
              .succeeds()
              .json()
              .at("/directions/0/schedule");
      assertHas(schedule, "/isReachable=true");
      for (JsonNode step : schedule.get("steps")) {
        Price before = price(a);
        Price next =
            new Price(
                new BigInteger(step.at("/price/weiPerGas").asString()),
                step.at("/price/messageGas").asLong());
        long time = Instant.parse(step.get("notBefore").asString()).getEpochSecond();
        a.rpc.order("evm_mine", time - 1);
        assertTrue(isRefused(next), step::toString);
        String snapshot = a.snapshot();
        a.rpc.order("evm_mine", time);
        int direction = wanted.weiPerGas().compareTo(next.weiPerGas());
        if (direction != 0) {
          BigInteger further = next.weiPerGas().add(BigInteger.valueOf(direction));
          assertTrue(isRefused(new Price(further, before.messageGas())), step::toString);
        }
        a.revert(snapshot);
        BigInteger movedAt = a.outbox().priceRangeMovedAt(b.id).send();
        a.rpc.order("evm_setNextBlockTimestamp", time);
        bridge.sendWithGas(a, a.outbox(), setPrice(next));
        assertEquals(
            step.get("movesRange").asBoolean(),
            !movedAt.equals(a.outbox().priceRangeMovedAt(b.id).send()));
      }
      assertEquals(wanted, price(a));
    }
    Price beyond = new Price(BigInteger.TEN.pow(9), 11 * initialPrice.messageGas());
    mallard(command(targetOptions(beyond)), "--json")
        .succeeds()
        .has("/directions/0/schedule/isReachable=false");
  }

  @Test
  void aMoveOfTheRangeIsANoticeForThirtyDaysButAFirstPriceIsNot() throws Exception {
    assertEquals(List.of(), priceNotices(a.file().rpc()));
    raisePriceToTopOfRange();
    assertEquals(List.of(), priceNotices(a.file().rpc()));
    mallard(set(targetOptions(times(20)), a.key)).fails("moves the range");
    a.advanceTime(Duration.ofDays(30));
    mallard(set(targetOptions(times(20)), a.key)).succeeds("which moves the price range");
    a.advanceTime(DAY);
    mallard(set(targetOptions(times(15)), a.key)).succeeds();

    String range = Amounts.gwei(times(20).weiPerGas()) + " per gas";
    assertEquals(List.of(Kind.PRICE_RANGE), priceNotices(a.file().rpc()));
    mallard(bridge.auditCommand()).prints("PRICE: the price range", " moved at ", range);
    a.advanceTime(Duration.ofDays(30));
    assertEquals(List.of(), priceNotices(a.file().rpc()));
  }

  @Test
  void pausePreventsMovingTheRange() throws Exception {
    raisePriceToTopOfRange();
    a.advanceTime(Duration.ofDays(30));
    a.send(a.outbox(), a.outbox().setPaused(b.id, true));
    mallard(set(targetOptions(times(20)), a.key)).fails("A pause or a cancellation freezes");
  }

  @Test
  void anInflatedMessageGasIsANoticeUntilItIsRepaired() throws Exception {
    for (long factor : List.of(2L, 4L)) {
      assertEquals(List.of(), priceNotices(a.file().rpc()));
      a.send(
          a.outbox(),
          setPrice(new Price(initialPrice.weiPerGas(), factor * initialPrice.messageGas())));
    }
    assertEquals(List.of(Kind.MESSAGE_GAS), priceNotices(a.file().rpc()));
    mallard(bridge.auditCommand()).prints("need about " + initialPrice.messageGas());
    mallard(set("--from " + a.id + " --wei-per-gas " + initialPrice.weiPerGas(), a.key)).succeeds();
    assertEquals(List.of(), priceNotices(a.file().rpc()));
  }

  @Test
  void withoutLogsThePriceComesFromQuotes() throws Exception {
    a.advanceTime(Duration.ofDays(31));
    a.send(
        a.outbox(), setPrice(new Price(initialPrice.weiPerGas(), 2 * initialPrice.messageGas())));
    a.send(
        a.outbox(), setPrice(new Price(initialPrice.weiPerGas(), 3 * initialPrice.messageGas())));
    try (DialectProxy proxy = new DialectProxy(a.file().rpc())) {
      proxy.setRules(List.of(DialectRules.result("eth_getLogs", List.of())));
      assertEquals(List.of(Kind.MESSAGE_GAS), priceNotices(URI.create(proxy.url())));
    }
  }

  @Test
  void aFailedLogSearchKeepsTheLastNotices() throws Exception {
    for (long factor : List.of(2L, 4L)) {
      a.send(
          a.outbox(),
          setPrice(new Price(initialPrice.weiPerGas(), factor * initialPrice.messageGas())));
    }
    try (DialectProxy proxy = new DialectProxy(a.file().rpc());
        ChainClient client = ChainClient.connect(URI.create(proxy.url()))) {
      PinnedChain source = PinnedChain.newest(a.file(), client, a.deployed().version());
      RsmId remote = b.file().id();
      Instant now = source.timeOf(source.block());
      PriceNotices notices = new PriceNotices();
      List<Governance.Notice> last = notices.read(source, remote, now);
      assertEquals(List.of(Kind.MESSAGE_GAS), last.stream().map(Governance.Notice::kind).toList());

      proxy.setRules(List.of(DialectRules.lacks("eth_getLogs")));
      Instant afterExpiry = now.plus(Duration.ofHours(2));
      assertEquals(last, notices.read(source, remote, afterExpiry));
      assertEquals(last, notices.read(source, remote, afterExpiry.plus(DAY)));
      // A new PriceNotices has no cached result to fall back on. Without logs it cannot tell
      // whether the allowed price range was changed or only initialized, so its warning says that
      // the log is missing.
      assertContains(
          new PriceNotices().read(source, remote, afterExpiry).toString(), "the RPC lacks the log");
    }
  }

  @Test
  void deliveriesByAValidatorThatIsLeavingAreMeasured() throws Exception {
    b.send(b.registry(), b.registry().resign(b.validator.address().toHex()));
    assertEquals(List.of(), b.registry().candidates().send());
    bridge.transfer(a, 100, HOLDER);
    bridge.relayByValidator(a);

    mallard(command(""), "--json").succeeds().has("/directions/0/measured/deliveries=1");
  }

  @Test
  void nodeReportsUnprofitableDeliveriesAndReadsEachOnce() throws Exception {
    AtomicInteger receipts = new AtomicInteger();
    try (DialectProxy proxy = new DialectProxy(b.file().rpc());
        WatchedChain from = source(a, a.file().rpc());
        WatchedChain to = source(b, URI.create(proxy.url()))) {
      FeeSource fees = new FeeSource(from, to);
      proxy.setRules(
          List.of(call -> {
            receipts.addAndGet(call.is("eth_getTransactionReceipt") ? 1 : 0);
            return call.forward();
          }));
      assertEquals(new FeeReport(false, "no recent delivery carried a message"), fees.read());
      bridge.transfer(a, 100, HOLDER);
      bridge.relayByValidator(a);
      assertFalse(fees.read().isLoss());
      raiseGas(b, 200);
      bridge.transfer(a, 100, HOLDER);
      b.rpc.order("anvil_setBalance", b.admin().address(), "0xffffffffffffffffffff");
      bridge.relayByValidator(a);
      FeeReport loss = fees.read();
      assertTrue(loss.isLoss(), loss::text);
      BigDecimal rate =
          new BigDecimal(price(b).weiPerGas())
              .divide(new BigDecimal(price(a).weiPerGas()), MathContext.DECIMAL64);
      assertContains(
          loss.text(),
          "the last 2 deliveries",
          "is worth " + Coverage.formatRate(rate) + " of chain " + b.id);
      assertEquals(loss, fees.read());
      assertEquals(2, receipts.get());

      bridge.transfer(a, 100, HOLDER);
      bridge.relay(a);
      assertEquals(loss, fees.read(), "another account's delivery does not count");
    }
  }

  @Test
  void councilProposesAndExecutesAPriceChange(@TempDir Path temp) throws Exception {
    Unrecorded.run(CouncilClient.handOver(a.chainEnd()).remaining());
    a.setBalance(a.validator.address().toHex(), Accounts.tokens(1));
    String key = Accounts.keystore(temp, "validator", a.validator);
    String options = targetOptions(times(2));
    mallard(set(options, a.key)).fails("one of its validators must run this command");
    mallard(set(options, key)).isUnfinished("propose to the council", "--set " + options);
    assertEquals(initialPrice, price(a));
    mallard(set("--coin-value 4 --from " + a.id, key)).fails("proposal 1 on chain");
    a.advanceTime(Duration.ofDays(2));
    mallard(set(options, b.key)).succeeds("execute proposal 1");
    assertEquals(times(2), price(a));
  }

  @Test
  void version1SharesAllFeesAndHasAFixedRange(@TempDir Path temp) throws Exception {
    try (TestBridge old = new TestBridge(temp, 1)) {
      old.transfer(old.a, 100, HOLDER);
      old.relayByValidator(old.a);
      Price price = price(old.a);
      String options = "--from " + old.a.id + " --key " + old.a.key + " --yes --set --wei-per-gas ";
      BigInteger beyond = price.weiPerGas().multiply(BigInteger.valueOf(11));
      mallard(command(old, options + beyond))
          .fails(
              "earned by all validators together",
              "The closest price is " + Amounts.gwei(price.weiPerGas().multiply(BigInteger.TEN)));
      old.a.advanceTime(DAY);
      mallard(command(old, options + price.weiPerGas().shiftLeft(2))).succeeds();
      assertEquals(price.weiPerGas().shiftLeft(1), price(old.a).weiPerGas());
    }
  }

  private void raisePriceToTopOfRange() throws IOException {
    for (long factor : List.of(2L, 4L, 8L, 10L)) {
      a.send(a.outbox(), setPrice(times(factor)));
    }
  }

  private static void raiseGas(SetupChain on, long gwei) throws IOException {
    on.rpc.order("anvil_setNextBlockBaseFeePerGas", DialectRules.hex(gwei * DialectRules.GWEI));
    on.mine(1);
  }

  private RemoteFunctionCall<?> setPrice(Price price) throws IOException {
    return a.outbox().setPrice(b.id, price.weiPerGas(), BigInteger.valueOf(price.messageGas()));
  }

  private boolean isRefused(Price price) throws IOException {
    String data = setPrice(price).encodeFunctionCall();
    return a.client.revertReason(a.admin().address(), a.file().outbox().toHex(), data).isPresent();
  }

  private static Price price(SetupChain on) throws IOException {
    return PriceHistory.priceIn(
        on.client.logs(on.file().outbox().toHex(), Outbox.PRICESET_EVENT, 0).getLast());
  }

  private Price times(long factor) {
    return new Price(
        initialPrice.weiPerGas().multiply(BigInteger.valueOf(factor)), initialPrice.messageGas());
  }

  private WatchedChain source(SetupChain on, URI rpc) throws IOException {
    return WatchedChains.of(on.file(), rpc);
  }

  /**
   * Returns the kinds of warning about chain A's message price that a node would show if it read
   * the given RPC.
   */
  private List<Kind> priceNotices(URI rpc) throws IOException {
    try (WatchedChain source = source(a, rpc)) {
      return WatchedChains.poll(source, b.file().id()).notices().stream()
          .map(Governance.Notice::kind)
          .filter(Kind::isAboutPrice)
          .toList();
    }
  }

  private String targetOptions(Price price) {
    return ("--from " + a.id + " --wei-per-gas " + price.weiPerGas())
        + (" --message-gas " + price.messageGas());
  }

  private String[] set(String options, String key) {
    return command(options + " --set --yes --key " + key);
  }

  private String[] command(String options) {
    return command(bridge, options);
  }

  private static String[] command(TestBridge on, String options) {
    return Stream.concat(
            Stream.of("price", on.a.path.toString(), on.b.path.toString()),
            Stream.of(options.split(" ")).filter(word -> !word.isEmpty()))
        .toArray(String[]::new);
  }
}
