package dev.mallard.operations.family.chain;

import dev.mallard.stake.RsmId;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Looks up a chain's name for code that builds a text, but has only the chain's id. The names are
 * those in the chain files that the running command has read. Other threads know them only through
 * {@link #inherit} or {@link #shareWithProcess}.
 *
 * <p>An id is any value that prints as a decimal number. Never use these texts as identifiers, or
 * store them on a chain.
 */
public final class ChainNames {
  private static final ScopedValue<Map<String, Named>> NAMED = ScopedValue.newInstance();

  private static volatile Map<String, Named> shared = Map.of();

  private record Named(String name, String label) {}

  private ChainNames() {}

  /** Returns a new, empty scope for the chain names that one command learns. */
  public static ScopedValue.Carrier newScope() {
    return ScopedValue.where(NAMED, new ConcurrentHashMap<>());
  }

  /**
   * Wraps a task so that it sees the chain names that the caller knows, on whichever thread it
   * runs.
   */
  public static <T> Callable<T> inherit(Callable<T> task) {
    var scope = ScopedValue.where(NAMED, NAMED.orElse(new ConcurrentHashMap<>(shared)));
    return () -> scope.call(task::call);
  }

  /**
   * Runs a task, during which all threads outside a command's scope see the chain names that the
   * caller knows. This suits a bridge node, which has its process to itself.
   */
  public static <T, X extends Exception> T shareWithProcess(ScopedValue.CallableOp<T, X> task)
      throws X {
    shared = NAMED.orElse(Map.of());
    try {
      return task.call();
    } finally {
      shared = Map.of();
    }
  }

  /**
   * Records a chain's name, if it has one. If several chain files describe the chain, the first
   * name is kept, just as the first file is used.
   */
  public static void learn(RsmId id, ChainListing listing) {
    if (NAMED.isBound() && listing.name().isPresent()) {
      NAMED.get().putIfAbsent(id.toString(), new Named(listing.name().get(), listing.label(id)));
    }
  }

  /** Returns "Alpha (chain 1)", or else "chain 1". */
  public static String chainLabel(Object id) {
    return find(id).map(Named::label).orElse("chain " + id);
  }

  /** Returns "Alpha (chain 1)", or else "Chain 1", for the start of a sentence. */
  public static String chainTitle(Object id) {
    return find(id).map(Named::label).orElse("Chain " + id);
  }

  /** Returns "Alpha", or else "1". */
  public static String nameOrId(Object id) {
    return find(id).map(Named::name).orElse(id.toString());
  }

  /** Appends " (Alpha)" to a text that ends with a chain's id, if the chain has a name. */
  public static String withName(String text, Object id) {
    return text + find(id).map(named -> " (" + named.name() + ")").orElse("");
  }

  private static Optional<Named> find(Object id) {
    return Optional.ofNullable(NAMED.orElse(shared).get(id.toString()));
  }
}
