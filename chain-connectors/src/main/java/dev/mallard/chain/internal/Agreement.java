package dev.mallard.chain.internal;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Collects responses until a quorum of endpoints agrees on a result ([OUT-5]). An instance serves a
 * single read.
 *
 * @param <E> an endpoint, which may respond only once
 * @param <T> a response
 */
public final class Agreement<E, T> {

  /** Reconciles the responses of two endpoints. */
  @FunctionalInterface
  public interface Merge<T> {

    /** Returns the part that both responses confirm, or empty if they contradict each other. */
    Optional<T> of(T one, T other);
  }

  private final int quorum;
  private final Merge<T> merge;
  private final Consumer<E> onOutvoted;
  private final Map<E, T> earlierResponses = new LinkedHashMap<>();

  public Agreement(int quorum, Merge<T> merge, Consumer<E> onOutvoted) {
    this.quorum = quorum;
    this.merge = merge;
    this.onOutvoted = onOutvoted;
  }

  public static <T> Optional<T> ifEqual(T one, T other) {
    return Optional.of(one).filter(other::equals);
  }

  /** Adds a response, and returns the result if it completes a quorum. */
  public Optional<T> add(E endpoint, T response) {
    T common = response;
    List<E> dissenting = new ArrayList<>();
    for (Map.Entry<E, T> other : earlierResponses.entrySet()) {
      Optional<T> merged = merge.of(common, other.getValue());
      if (merged.isPresent()) {
        common = merged.get();
      } else {
        dissenting.add(other.getKey());
      }
    }
    earlierResponses.put(endpoint, response);
    if (earlierResponses.size() - dissenting.size() < quorum) {
      return Optional.empty();
    }
    dissenting.forEach(onOutvoted);
    return Optional.of(common);
  }
}
