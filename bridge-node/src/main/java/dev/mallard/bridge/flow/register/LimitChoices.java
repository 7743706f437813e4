package dev.mallard.bridge.flow.register;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The user's choice of rate limits. */
public interface LimitChoices {
  /** The default limit for each token, which refills in a day. */
  LimitChoices DEFAULT =
      tokens -> {
        Map<BridgedAsset, LimitChoice> choices = new LinkedHashMap<>();
        tokens.forEach(
            token -> choices.put(token, new LimitChoice(Optional.empty(), Duration.ofDays(1))));
        return choices;
      };

  /** Returns the choices in the given order. A token without one gets no call. */
  Map<BridgedAsset, LimitChoice> choose(List<BridgedAsset> tokens);

  /** Says in the imperative whether limits will be set, without amounts. */
  default String describe() {
    return "set a rate limit for each token in both directions (see --limit)";
  }
}
