package dev.mallard.cli.common;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.config.input.Amounts;
import dev.mallard.fixture.RawAmounts;
import dev.mallard.operations.family.chain.Currency;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.Work;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.operations.flow.register.FakePlan;
import dev.mallard.operations.flow.send.PlanText;
import dev.mallard.text.Percent;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how commands print amounts, stake and plans. */
final class AmountFormatsTest {
  private static final Currency ETH = Currency.EVM.withSymbol("ETH");

  private static Plan shown(String description, Plan.Estimate estimate) {
    Work never =
        Work.later(() -> {
          throw new AssertionError("the plan must only be shown");
        });
    return FakePlan.of(List.of(new Step(description, 0, never)), estimate);
  }

  private static BigInteger wei(String tokens) {
    return Amounts.toWei(new BigDecimal(tokens));
  }

  private static List<String> show(String sent, String balance) throws IOException {
    StringWriter out = new StringWriter();
    Plan.Estimate estimate =
        new Plan.Estimate("1", "0xa1", wei(sent), wei("0.001231"), wei(balance), ETH);
    PlanText.show(shown("pay", estimate).permanent("it\nstays"), new PrintWriter(out)::println);
    return out.toString().lines().skip(2).toList();
  }

  @Test
  void aPlanNamesDeposits() throws IOException {
    StringWriter out = new StringWriter();
    Plan.Estimate estimate = new Plan.Estimate("1", "A", wei("0"), wei("1"), wei("2"), ETH, true);
    PlanText.show(shown("opt in", estimate), new PrintWriter(out)::println);
    assertTrue(out.toString().contains("in network fees and any deposits"), out::toString);
  }

  @Test
  void aPlanSeparatesTheExactAmountFromItsEstimate() throws IOException {
    assertEquals(
        List.of(
            "  It pays 1200.000000001 ETH, plus about 0.00124 ETH in network costs; it has 9999.999999 ETH.",
            "  Permanent: it?stays."),
        show("1200.000000001", "9999.99999999"));
  }

  @Test
  void aPlanWithoutNetworkCostsNamesOnlyTheAmount() {
    StringWriter out = new StringWriter();
    Plan plan = shown("pay", new Plan.Estimate("1", "0xa1", wei("0.1"), wei("0"), wei("0"), ETH));
    String error =
        assertThrows(IOException.class, () -> PlanText.show(plan, new PrintWriter(out)::println))
            .getMessage();
    assertTrue(out.toString().contains("It pays 0.1 ETH; it has 0 ETH."), out::toString);
    assertTrue(error.contains("has 0 ETH and needs the 0.1 ETH that it sends: fund"), error);
  }

  @Test
  void aPlanNeedsTheAmountAndItsCosts() throws IOException {
    assertEquals(2, show("1200", "1200.001231").size());
    String error = assertThrows(IOException.class, () -> show("1200", "1200.00123")).getMessage();
    assertTrue(error.contains("plus the 1200 ETH that it sends"), error);
  }

  @ParameterizedTest
  @CsvSource({
    "0,0",
    "1209,1209",
    "0.9999999,0.999999",
    "0.00000001239,0.0000000123",
    "1e-18,0.000000000000000001"
  })
  void aBalanceIsNeverRoundedUpOrToZero(String balance, String shown) {
    assertEquals(shown + " ETH", ETH.balance(wei(balance)));
  }

  @ParameterizedTest
  @CsvSource({
    "0,0",
    "1,<0.1",
    "999999,33.3",
    "1000000,33.3",
    "1000001,33.4",
    "1500000,50",
    "1999999,66.6",
    "2000000,66.6",
    "2000001,66.7",
    "2999999,99.9",
    "3000000,100"
  })
  void aPercentageStaysOnItsSideOfEachQuorum(BigInteger stake, String shown) {
    assertEquals(shown + " %", Percent.of(stake, BigInteger.valueOf(3_000_000)));
  }

  @ParameterizedTest
  @CsvSource({
    "USDT.e,1 USDT.e",
    "1INCH,1 1INCH",
    "000 USDT,1 \"000 USDT\"",
    "A\" (asset 7),1 \"A? (asset 7)\"",
    "USD+,1 USD+",
    "+1000,1 \"+1000\"",
    // A blank Braille pattern and a Hangul filler, which look like spaces.
    "A\u2800to,1 \"A\u2800to\"",
    "\u3164000,1 \"\u3164000\"",
    "'',1 tokens"
  })
  void aSymbolCannotExtendTheAmountOrTheSentence(String symbol, String shown) {
    assertEquals(shown, new TokenMetadata("", symbol, OptionalInt.of(1)).format(BigInteger.TEN));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "connected stake 40000000000000000000 of 70000000000000000000",
        "5000000 units of asset 0",
        "deposit 500000000000000000 wei as its credit",
        "it has 1234567890123456."
      })
  void theGuardFindsRawAmountsInText(String output) {
    assertThrows(AssertionError.class, () -> RawAmounts.assertNone(output, "status"));
    RawAmounts.assertNone(output, "status", "--json");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "0.166666666666666667 ETH to 0x1111111111111111111111",
        "/tmp/junit-12345678901234567890/a.toml",
        "at most 184467440737095516.15 LONG",
        "2000000000000000000 smallest units",
        "value  2000000000000000000 wei (2 ETH)"
      })
  void theGuardAcceptsOtherLongNumbers(String output) {
    RawAmounts.assertNone(output, "status");
  }
}
