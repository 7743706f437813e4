package dev.mallard.operations.flow.register;

import java.util.List;
import java.util.Map;

/** The user's choice of rate limits. */
public interface LimitChoices {
  /**
   * Returns the chosen rate limit of each token, in the given order. No limit is set for a token
   * that the result lacks.
   */
  Map<BridgedAsset, LimitChoice> choose(List<BridgedAsset> tokens);

  /**
   * Returns a phrase in the imperative that tells the user whether rate limits will be set. It
   * names no amounts.
   */
  default String describe() {
    return "set a rate limit for each token in both directions";
  }
}
