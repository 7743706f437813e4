package dev.mallard.family.connect;

import dev.mallard.family.chain.Plan;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The tokens, rate limits and gateways of a connection. An instance serves one run. */
public interface TokenLink {
  /** Fails if a token of the other chain cannot be wrapped on the given one. It sends nothing. */
  void checkTokens(RsmId chain) throws IOException;

  /** Chooses the rate limits that were never set. Both chains must have an epoch. */
  void chooseLimits() throws IOException;

  /** Plans a chain's last stage: the message price, then the remote token bridge and the tokens. */
  Plan planBinding(RsmId chain, BigInteger weiPerGas) throws IOException;

  /** Reports the chosen rate limits that another account must still set. */
  void warnOfMissingLimits() throws IOException;

  /** Links the gateways, beginning with the given chain's. Returns false if the user declined. */
  boolean linkGateways(RsmId first) throws IOException;

  /** Shows what {@link #linkGateways} would do once the chains are connected. */
  void previewGateways() throws IOException;

  /** A token on its origin chain. */
  interface Token {
    /** Returns the id of the origin chain. */
    RsmId originId();

    /** Returns the address on that chain, which is zero for the native token. */
    BridgeAddress address();

    /** Returns the symbol by which a user may name the token. */
    String symbol();

    /** Returns the decimals of its amounts. */
    int decimals();
  }

  /** The user's choice of rate limits. */
  interface Limits {
    /** The default limit for each token, which refills in a day. */
    Limits DEFAULT =
        new Limits() {
          @Override
          public <T extends Token> Map<T, LimitChoice> choose(List<T> tokens) {
            Map<T, LimitChoice> choices = new LinkedHashMap<>();
            tokens.forEach(
                token -> choices.put(token, new LimitChoice(Optional.empty(), Duration.ofDays(1))));
            return choices;
          }

          @Override
          public String describe() {
            return "set a rate limit for each token in both directions (see --limit)";
          }
        };

    /** Returns a choice for each token, in the given order. */
    <T extends Token> Map<T, LimitChoice> choose(List<T> tokens);

    /** Says in the imperative whether limits will be set, without amounts. */
    String describe();
  }
}
