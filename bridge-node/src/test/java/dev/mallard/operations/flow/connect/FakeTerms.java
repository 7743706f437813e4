package dev.mallard.operations.flow.connect;

import dev.mallard.operations.flow.register.BridgedAsset;
import dev.mallard.operations.flow.register.LimitChoice;
import dev.mallard.operations.flow.register.LimitChoices;
import dev.mallard.stake.BridgeAddress;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** An administrator's choices for fake chains. */
final class FakeTerms {
  /** Chooses the same rate limit for every token: one whole token per day. */
  static final LimitChoices LIMITS =
      tokens -> {
        Map<BridgedAsset, LimitChoice> choices = new LinkedHashMap<>();
        for (BridgedAsset token : tokens) {
          BigInteger one = BigInteger.TEN.pow(token.decimals());
          choices.put(token, new LimitChoice(Optional.of(one), Duration.ofDays(1), _ -> false));
        }
        return choices;
      };

  private FakeTerms() {}

  /** Returns the choices of an administrator who reviews the validator sets at a terminal. */
  static ConnectionTerms of(
      Optional<BigDecimal> rate, Set<BridgeAddress> excluded, boolean handsOver) {
    return new ConnectionTerms(
        rate,
        Optional.empty(),
        excluded,
        new AdmittedKeys(List.of()),
        true,
        LIMITS,
        _ -> false,
        handsOver);
  }

  /**
   * Returns the choices of a script, which reviews no validator set, and names the keys that may be
   * validators.
   */
  static ConnectionTerms unreviewed(BridgeAddress... admitted) {
    AdmittedKeys keys =
        new AdmittedKeys(
            Stream.of(admitted).map(key -> new AdmittedKeys.Entry(Optional.empty(), key)).toList());
    return new ConnectionTerms(
        Optional.of(BigDecimal.TEN),
        Optional.empty(),
        Set.of(),
        keys,
        false,
        LIMITS,
        _ -> false,
        false);
  }
}
