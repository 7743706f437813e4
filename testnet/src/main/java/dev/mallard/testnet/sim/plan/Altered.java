package dev.mallard.testnet.sim.plan;

import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Records in which something is replaced: what a mutant hands out is else as it was. */
public final class Altered {
  private Altered() {}

  /** The same record with another value for one component. */
  public static <R> R of(R sound, String component, Object value) {
    return of(sound, Map.of(component, value));
  }

  /**
   * The same record with other values for some of its components.
   *
   * @throws IllegalArgumentException if it has no such component, or refuses a value
   */
  public static <R> R of(R sound, Map<String, ?> changes) {
    RecordComponent[] components = sound.getClass().getRecordComponents();
    TreeSet<String> unknown = new TreeSet<>(changes.keySet());
    @Nullable Object[] values = new @Nullable Object[components.length];
    try {
      for (int i = 0; i < components.length; i++) {
        String name = components[i].getName();
        Object before = components[i].getAccessor().invoke(sound);
        values[i] = unknown.remove(name) ? changes.get(name) : before;
      }
      if (!unknown.isEmpty()) {
        throw new IllegalArgumentException(sound.getClass() + " has no " + unknown);
      }
      Class<?>[] types =
          Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
      @SuppressWarnings("unchecked") // the record's own class
      R altered = (R) sound.getClass().getDeclaredConstructor(types).newInstance(values);
      return altered;
    } catch (ReflectiveOperationException refused) {
      throw new IllegalArgumentException("cannot alter " + sound, refused);
    }
  }
}
