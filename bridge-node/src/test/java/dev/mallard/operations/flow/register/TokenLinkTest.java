package dev.mallard.operations.flow.register;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.model.TokenId;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.family.model.token.LocalToken;
import dev.mallard.operations.family.model.token.Rate;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.operations.flow.token.TokenCatalog;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/**
 * Tests the registration of tokens between two chains, of which one wraps a token with all its
 * decimals, and the other with ten fewer.
 */
final class TokenLinkTest {
  private static final LimitChoices UNCHOSEN =
      tokens ->
          Map.of(
              tokens.getFirst(), new LimitChoice(Optional.empty(), Duration.ofDays(1), _ -> false));

  private final FakeTokens wide = new FakeTokens(1);
  private final FakeTokens narrow = new FakeTokens(2);
  private final TokenId coin = new TokenId(wide.id(), BridgeAddress.ZERO);

  TokenLinkTest() {
    narrow.droppedDecimals = 10;
  }

  @Test
  void limitsAreInEachChainsUnit() throws IOException {
    String plan = run(capacity("864e18"));
    assertEquals(new Rate(units("864e18"), units("1e16")), wide.limits.get(BridgeAddress.ZERO));
    assertEquals(new Rate(units("864e8"), units("1e6")), wrappedLimit());
    assertTrue(plan.contains("8 decimals instead of 18"), plan);
    assertTrue(plan.contains("arrivals of N1 from chain 1 to 864 N1 at once"), plan);
    assertEquals("", run(capacity("864e18")));
    assertTrue(
        run(capacity("900e18")).contains("keeps its limit on arrivals of N1 from chain 1, 864 N1"));
    assertThrows(Refusal.class, () -> run(capacity("1e18")));
  }

  @Test
  void anExistingWrappedTokenKeepsItsUnit() throws IOException {
    wrap(6, 12);
    run(capacity("5e18"));
    assertEquals(units("5e6"), wrappedLimit().capacity());
  }

  @Test
  void aChosenLimitThatAChainCannotHoldIsRefused() {
    narrow.limitBits = 30;
    assertRefused(capacity("9999999999"), "is below its smallest amount, 0.00000001");
    assertRefused(capacity("11e18"), "exceeds the maximum rate limit on chain 2");
  }

  @Test
  void aLimitThatWouldRefillFasterThanAskedIsRefused() throws IOException {
    wrap(0, 18);
    assertRefused(capacity("100e18"), "would refill in about 2 minutes");
    assertRefused(capacity("86399e18"), "--accept fast-refill");
    run(capacity("86400e18"));
    assertEquals(new Rate(units("86400"), BigInteger.ONE), wrappedLimit());
  }

  @Test
  void aMissingLimitIsRefused() throws IOException {
    assertThrows(LimitSetup.Unchosen.class, () -> run(UNCHOSEN));
    run(capacity("0"));
    narrow.hasLogs = false;
    assertThrows(LimitSetup.Unchosen.class, () -> run(UNCHOSEN));
  }

  @Test
  void aGivenLimitReplacesNoneWithOrWithoutLogs() throws IOException {
    run(capacity("0"));
    narrow.hasLogs = false;
    run(capacity("5e18"));
    assertEquals(units("5e8"), wrappedLimit().capacity());
  }

  @Test
  void theChoiceOfNoLimitStays() throws IOException {
    run(capacity("0"));
    assertTrue(run(UNCHOSEN).contains("as its administrator chose"));
    assertEquals(Rate.NONE, wrappedLimit());
  }

  @Test
  void noDepositsOpenTowardsAWrongUnit() throws IOException {
    wrap(8, 4);
    assertRefused(capacity("1e18"), "12 decimals, but the original has 18");
    Unrecorded.run(wide.allowDeposits(BridgeAddress.ZERO, narrow.id(), "").plan());
    assertRefused(capacity("1e18"), "12 decimals, but the original has 18");
  }

  @Test
  void bothAdministratorsAreWarnedOfAnIssuer() throws IOException {
    narrow.issuerWarnings = List.of("it can be frozen");
    TokenLink link = new TokenLink(wide.planner(), narrow.planner(), capacity("1e18"));
    assertEquals(
        List.of("the native token of chain 2: it can be frozen"), link.check(List.of(wide.id())));
    assertEquals(
        List.of("the native token of chain 2: it can be frozen"), link.check(List.of(narrow.id())));
  }

  @Test
  void anAdditionNeedsThePeerIfTheChainDoes() {
    IOException refusal =
        assertThrows(
            IOException.class,
            () ->
                TokenSetup.planAddition(
                    wide.planner(),
                    BridgeAddress.ZERO,
                    List.of(narrow.planner()),
                    wide.metadata(BridgeAddress.ZERO)));
    assertTrue(refusal.toString().contains("run `mallard connect` first"));
  }

  @Test
  void theCatalogCountsDroppedDecimals() throws IOException {
    run(capacity("1e18"));
    TokenCatalog catalog =
        new TokenCatalog(List.of(wide.planner().deployment(), narrow.planner().deployment()));
    assertEquals(List.of(catalog.entry(coin)), catalog.withAddress(narrow.addressOf(coin)));
    assertEquals(List.of(), catalog.entry(coin).warnings());
    wrap(8, 4);
    assertEquals(
        List.of("the wrapped token on chain 2 has 12 decimals, but the original has 18"),
        catalog.entry(coin).warnings());
  }

  private void wrap(int decimals, int dropped) {
    narrow.registered.put(
        coin,
        new LocalToken(
            coin,
            narrow.addressOf(coin),
            new TokenMetadata("Coin", "N1", OptionalInt.of(decimals)),
            dropped));
  }

  private Rate wrappedLimit() {
    return Objects.requireNonNull(narrow.limits.get(narrow.addressOf(coin)));
  }

  private static BigInteger units(String text) {
    return new BigDecimal(text).toBigIntegerExact();
  }

  private static LimitChoices capacity(String units) {
    return tokens ->
        Map.of(
            tokens.getFirst(),
            new LimitChoice(Optional.of(units(units)), Duration.ofDays(1), _ -> false));
  }

  private void assertRefused(LimitChoices limits, String reason) {
    String error =
        assertThrows(
                IOException.class,
                () ->
                    new TokenLink(wide.planner(), narrow.planner(), limits)
                        .check(List.of(wide.id())))
            .toString();
    assertTrue(error.contains(reason), error);
  }

  private String run(LimitChoices limits) throws IOException {
    TokenLink link = new TokenLink(wide.planner(), narrow.planner(), limits);
    List<String> lines = new ArrayList<>(link.chooseLimits());
    for (FakeTokens chain : List.of(wide, narrow)) {
      Unrecorded.run(
          link.planBinding(chain.id()).stream().reduce(Plan::and).orElseThrow().remaining(),
          lines::add);
    }
    return String.join("\n", lines);
  }
}
