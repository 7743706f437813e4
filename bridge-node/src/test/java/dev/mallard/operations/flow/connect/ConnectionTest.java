package dev.mallard.operations.flow.connect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.operations.family.chain.Currency;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.family.model.price.GasCosts;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests connecting two different kinds of chain: a fake EVM chain and a fake Algorand chain. */
final class ConnectionTest {
  private static final Optional<BigDecimal> RATE = Optional.of(BigDecimal.TEN);
  private static final ConnectionTerms USUAL = atCoinValue(BigDecimal.TEN);
  private static final ConnectionTerms HAND_OVER = FakeTerms.of(RATE, Set.of(), true);

  private final FakeChain evm = new FakeChain(101);
  private final FakeChain algorand = new FakeChain(102);

  ConnectionTest() {
    algorand.currency = new Currency("ALGO", 6);
    algorand.costs = new GasCosts(BigInteger.valueOf(2_000), BigInteger.valueOf(1_000), 1);
    algorand.hasCouncil = false;
  }

  @ParameterizedTest
  @CsvSource({"1, 200, 2000", "300, 300, 3000"})
  void bothPricesCoverTheMoreExpensiveChain(
      BigInteger evmCost, BigInteger onEvm, BigInteger onAlgorand) throws IOException {
    evm.costs = new GasCosts(evmCost, BigInteger.ZERO, 1);
    assertTrue(run(USUAL).contains("one native token of chain 101 is worth 10 ALGO of chain 102"));
    assertEquals(Optional.of(onEvm), evm.price);
    assertEquals(Optional.of(onAlgorand), algorand.price);
  }

  @Test
  void aRerunSaysThatItKeepsThePrices() throws IOException {
    assertFalse(run(USUAL).contains("mallard price --set"));
    Optional<BigInteger> before = evm.price;
    assertTrue(run(atCoinValue(BigDecimal.TWO)).contains("mallard price --set"));
    assertTrue(run(priced(Optional.empty(), 999)).contains("stays unchanged"));
    assertEquals(before, evm.price);
  }

  @Test
  void thePreviewIncludesTheOverheadAndRoundsUp() throws IOException {
    evm.costs = new GasCosts(BigInteger.TEN.pow(12), BigInteger.ZERO, 1);
    StringBuilder output = new StringBuilder();
    Side side = new Side(evm.planner(), algorand.planner());
    new Review(USUAL, output::append)
        .show(side, side.opposite(), new Pricing(side, side.opposite(), USUAL));
    assertTrue(output.toString().contains("will cost 10.3 ALGO"), output::toString);
  }

  @Test
  void theRateNamesAKnownSymbol() throws IOException {
    evm.currency = Currency.EVM.withSymbol("ALP");
    assertTrue(run(USUAL).contains("one ALP of chain 101 is worth 10 ALGO"));
  }

  @Test
  void eachAdministratorsLastRunLeadsToTheWatcher() throws IOException {
    assertThrows(IOException.class, () -> runAs(algorand, USUAL));
    assertFalse(runAs(evm, USUAL).contains("mallard watch"));
    for (String output : List.of(runAs(algorand, USUAL), runAs(evm, HAND_OVER))) {
      assertTrue(output.contains("`mallard watch`"), output);
    }
  }

  @Test
  void twoAdministratorsRegisterTheSetOfTheStreamsFirstEpoch() throws IOException {
    assertThrows(IOException.class, () -> runAs(algorand, USUAL));
    algorand.epoch = 2;
    assertTrue(runAs(evm, HAND_OVER).contains("Chain 101 waits for chain 102"));
    assertEquals(List.of("begin", "open", "register"), evm.steps);
    assertEquals(BigInteger.ONE, evm.held.orElseThrow().epoch());

    assertTrue(runAs(algorand, USUAL).contains("the administrator there runs this command too"));
    assertTrue(Comparison.compare(evm.view(), algorand.view()).toString().contains("has no price"));
    assertTrue(runAs(evm, HAND_OVER).contains("The chains are connected"));
    assertFalse(evm.isAdmin);
  }

  @Test
  void theSetOfTheStreamsFirstEpochIsShownBeforeItIsRegistered() throws IOException {
    BridgeAddress former = BridgeAddress.fromHex("0x" + "ee".repeat(20));
    algorand.bonds.put(former, BigInteger.valueOf(3_000_000));
    assertThrows(IOException.class, () -> runAs(algorand, USUAL));
    algorand.bonds.remove(former);
    algorand.beginEpoch();
    algorand.isAdmin = false;
    evm.isAdmin = true;
    evm.beginEpoch();
    for (ConnectionTerms terms :
        List.of(
            FakeTerms.of(RATE, Set.of(former), false),
            FakeTerms.unreviewed(algorand.id().asAddress()))) {
      assertThrows(Refusal.class, () -> run(terms));
      assertTrue(evm.held.isEmpty());
    }

    StringBuilder before = new StringBuilder();
    Dialog dialog = unattended(line -> before.append(evm.held.isEmpty() ? line : ""));
    assertEquals(
        Dialog.Result.UNFINISHED,
        new Connection(evm.planner(), algorand.planner(), USUAL, dialog).run());

    String shown = before.toString();
    assertTrue(shown.matches(".*validators of chain 102.*" + former.toHex() + " +3 ALGO.*"), shown);

    assertTrue(evm.held.isPresent());
  }

  @Test
  void chainsThatCarryOnlyMessagesGetTheirTokens() throws IOException {
    run(USUAL);
    algorand.tokens.peer = Optional.empty();
    algorand.tokens.registered.clear();
    algorand.tokens.limits.clear();
    assertFalse(runAs(evm, USUAL).contains("The chains are connected"));
    assertTrue(runAs(algorand, USUAL).contains("The chains are connected"));
    assertEquals(2, algorand.tokens.registered.size());
    assertEquals(2, algorand.tokens.limits.size());
  }

  @Test
  void onlyAChainWithACouncilIsHandedOver() throws IOException {
    assertTrue(run(HAND_OVER).contains("--hand-over applies only to chain 101"));
    assertFalse(evm.isAdmin);
    assertTrue(algorand.isAdmin);
    assertThrows(ConnectionTerms.Unsuitable.class, () -> run(HAND_OVER));
  }

  @Test
  void eachChainThatKeepsASingleAdministratorIsNamed() throws IOException {
    String onEvm = "administers chain 101: if the validator set of chain 102 expires there";
    String onAlgorand = "administers chain 102: if the validator set of chain 101 expires there";
    String output = run(USUAL);
    assertTrue(output.contains(onEvm) && output.contains(onAlgorand), output);
    assertTrue(output.contains("the escrow is locked forever"), output);

    for (String later : List.of(run(HAND_OVER), run(USUAL))) {
      assertTrue(!later.contains(onEvm) && later.contains(onAlgorand), later);
    }
  }

  @Test
  void aDeclinedHandOverStillGetsTheWarning() throws IOException {
    run(USUAL);
    StringBuilder output = new StringBuilder();
    Dialog declining =
        new Dialog() {
          @Override
          public void println(String line) {
            output.append(line);
          }

          @Override
          public Result execute(List<? extends Plan> plans) throws IOException {
            for (Plan plan : plans) {
              if (!plan.remaining().descriptions().isEmpty()) {
                return Result.REFUSED;
              }
            }
            return Result.DONE;
          }
        };
    assertEquals(
        Dialog.Result.REFUSED,
        new Connection(evm.planner(), algorand.planner(), HAND_OVER, declining).run());
    assertTrue(output.toString().contains("administers chain 101"), output::toString);
  }

  @Test
  void refusalsComeBeforeTheFirstStep() {
    assertRefused(priced(Optional.empty(), 100), "give --coin-value");
    assertRefused(priced(RATE, 0), "give at least 100");
    assertRefused(priced(RATE, 99), "give at least 100");
    assertRefused(priced(RATE, 1L << 55), "ALGO, more than the Outbox can charge");
    assertRefused(priced(RATE, 1L << 56), "native tokens, more than the Outbox can charge");
    algorand.tokens.peer = Optional.of(evm.outbox);
    assertRefused(USUAL, "as the TokenBridge of chain 101, whose file names");
    algorand.tokens.peer = Optional.empty();
    algorand.isAdmin = false;
    algorand.objections =
        List.of(
            Finding.error(
                Finding.Code.SOURCE_RULES, "stream", "it could be blocked", "deploy again"));
    assertRefused(USUAL, "it could be blocked");
  }

  @Test
  void withoutAReviewEachChainBeginsWithExactlyItsNamedKeys() throws IOException {
    BridgeAddress onEvm = evm.id().asAddress();
    BridgeAddress onAlgorand = algorand.id().asAddress();
    BridgeAddress thirdParty = BridgeAddress.fromHex("0x" + "12".repeat(20));
    assertRefused(FakeTerms.unreviewed(onEvm, onAlgorand, thirdParty), "which is to be admitted");
    evm.bonds.put(thirdParty, BigInteger.TEN.pow(30));
    algorand.bonds.put(thirdParty, BigInteger.TEN.pow(30));
    assertRefused(FakeTerms.unreviewed(), "--admit 101=KEY");
    assertRefused(FakeTerms.unreviewed(onEvm), "--admit 102=KEY");
    assertRefused(FakeTerms.unreviewed(onEvm, onAlgorand, thirdParty), "on both chains");

    run(FakeTerms.unreviewed(onEvm, onAlgorand));
    assertEquals(Set.of(onEvm), evm.bonds.keySet());
    assertEquals(Set.of(onAlgorand), algorand.bonds.keySet());
    run(FakeTerms.unreviewed());
  }

  @Test
  void anOwnEpochWithAThirdPartyOpensNoStream() {
    evm.bonds.put(BridgeAddress.fromHex("0x" + "12".repeat(20)), BigInteger.TEN);
    evm.beginEpoch();
    algorand.isAdmin = false;
    assertRefused(FakeTerms.unreviewed(evm.id().asAddress()), "0x" + "12".repeat(20));
  }

  @Test
  void chainsWithTheSameCurrencyNeedARateToo() {
    algorand.currency = evm.currency;
    assertRefused(FakeTerms.of(Optional.empty(), Set.of(), false), "give --coin-value");
  }

  @Test
  void aDeletedSetIsForeignUnlessItHasExpired() throws IOException {
    run(USUAL);
    algorand.epoch = 2;
    algorand.oldestStoredEpoch = 2;
    assertEquals(SetVerdict.State.FOREIGN, SetVerdict.read(algorand.view(), evm.view()).state());
    algorand.now = FakeChain.TRUSTING_SECONDS + 1;
    evm.now = algorand.now;
    assertEquals(SetVerdict.State.EXPIRED, SetVerdict.read(algorand.view(), evm.view()).state());
  }

  private static ConnectionTerms priced(Optional<BigDecimal> rate, long weiPerGas) {
    return new ConnectionTerms(
        rate,
        Optional.of(BigInteger.valueOf(weiPerGas)),
        Set.of(),
        new AdmittedKeys(List.of()),
        true,
        FakeTerms.LIMITS,
        _ -> false,
        false);
  }

  private void assertRefused(ConnectionTerms terms, String reason) {
    String error = assertThrows(IOException.class, () -> run(terms)).toString();
    assertTrue(error.contains(reason), error);
    assertEquals(List.of(), evm.steps);
    assertEquals(List.of(), algorand.steps);
  }

  private String runAs(FakeChain admin, ConnectionTerms terms) throws IOException {
    evm.isAdmin = admin.equals(evm);
    algorand.isAdmin = !evm.isAdmin;
    return run(terms);
  }

  private String run(ConnectionTerms terms) throws IOException {
    StringBuilder output = new StringBuilder();
    Dialog.Result end =
        new Connection(evm.planner(), algorand.planner(), terms, unattended(output::append)).run();
    boolean isComplete =
        output.indexOf("The chains are connected") >= 0 && output.indexOf("Still to do") < 0;
    assertEquals(isComplete ? Dialog.Result.DONE : Dialog.Result.UNFINISHED, end, output::toString);
    return output.toString();
  }

  /** Returns the default terms at an exchange rate. */
  private static ConnectionTerms atCoinValue(BigDecimal coinValue) {
    return FakeTerms.of(Optional.of(coinValue), Set.of(), false);
  }

  /** Returns a dialog that approves every plan. */
  private static Dialog unattended(Consumer<String> lines) {
    return new Dialog() {
      @Override
      public void println(String line) {
        lines.accept(line);
      }

      @Override
      public Result execute(List<? extends Plan> plans) throws IOException {
        for (Plan plan : plans) {
          Unrecorded.run(plan.remaining(), lines);
        }
        return Result.DONE;
      }
    };
  }
}
