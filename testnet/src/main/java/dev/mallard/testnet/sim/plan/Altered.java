package dev.mallard.testnet.sim.plan;

import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Copies a record by reflection, replacing components by name. The simulator uses it to derive
 * mutants, forged messages and modified {@link SimPlan}s.
 */
public final class Altered {
  private Altered() {}

  /** Returns a copy of a record in which one component has the given value. */
  public static <R> R of(R original, String component, Object value) {
    return of(original, Map.of(component, value));
  }

  /**
   * Returns a copy of a record in which the components named in {@code changes} have new values.
   *
   * @throws IllegalArgumentException if the record has no such component, or its constructor
   *     rejects a value
   */
  public static <R> R of(R original, Map<String, ?> changes) {
    RecordComponent[] components = original.getClass().getRecordComponents();
    TreeSet<String> unknown = new TreeSet<>(changes.keySet());
    @Nullable Object[] values = new @Nullable Object[components.length];
    try {
      for (int i = 0; i < components.length; i++) {
        String name = components[i].getName();
        Object before = components[i].getAccessor().invoke(original);
        values[i] = unknown.remove(name) ? changes.get(name) : before;
      }
      if (!unknown.isEmpty()) {
        throw new IllegalArgumentException(original.getClass() + " has no " + unknown);
      }
      Class<?>[] types =
          Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
      @SuppressWarnings("unchecked") // The copy has the same class as the original.
      R altered = (R) original.getClass().getDeclaredConstructor(types).newInstance(values);
      return altered;
    } catch (ReflectiveOperationException refused) {
      throw new IllegalArgumentException("cannot alter " + original, refused);
    }
  }
}
