package dev.mallard.operations.evm.issuer;

import dev.mallard.stake.RsmId;
import java.util.Map;
import java.util.Optional;

/** A setting with a general value, and other values for some chains. */
public record PerChain<T>(Optional<T> general, Map<RsmId, T> specific) {
  public PerChain {
    specific = Map.copyOf(specific);
  }

  boolean isEmpty() {
    return general.isEmpty() && specific.isEmpty();
  }

  public Optional<T> on(RsmId chain) {
    return Optional.ofNullable(specific.get(chain)).or(() -> general);
  }
}
