package dev.mallard.operations.family.model.audit;

/**
 * How much of each token route's history an audit checks. A route with a longer history is reported
 * as unverified.
 *
 * @param records the newest records of each kind that are kept, which bounds the memory
 * @param waiting the newest waiting payouts that are read, each with up to three requests
 */
public record RouteBounds(int records, int waiting) {
  /** The option of {@code audit} and {@code watch} that changes the bounds. */
  public static final String OPTION = "--route-records";

  public static final RouteBounds DEFAULT = new RouteBounds(50_000, 1_024);
  public static final RouteBounds ALL = new RouteBounds(Integer.MAX_VALUE, Integer.MAX_VALUE);
}
