import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds the enum constants whose names the code converts to a string, for example to lower case. */
final class EnumWords {
  private final Program program;
  private final Set<Value> visited = Collections.newSetFromMap(new IdentityHashMap<>());
  private final Set<String> words = new TreeSet<>();

  private EnumWords(Program program) {
    this.program = program;
  }

  /**
   * Traces a string value back to conversions from an enum, and returns the constant names that it
   * can hold, as converted (for example, in lower case).
   */
  static Set<String> of(Program program, Value value) {
    EnumWords search = new EnumWords(program);
    search.follow(value);
    return search.words;
  }

  private void follow(Value value) {
    if (!visited.add(value)) {
      return;
    }
    switch (value) {
      case Value.Call call when sourceOf(call).isPresent() -> addWords(call);
      case Value.Call call when call.isCallOf(Optional.class, "of") ->
          follow(call.arguments().getFirst());
      case Value.Call call
          when call.isCallOf(Optional.class, "map") || call.isCallOf(Stream.class, "map") ->
          follow(call.arguments().getLast());
      case Value.Call call when call.isCallOf(Stream.class, "toList") ->
          follow(call.arguments().getFirst());
      case Value.Lambda lambda -> follow(lambda.body());
      // Only constructor parameters are traced to their arguments. Tracing a parameter of a shared
      // helper method would add the values that unrelated callers pass.
      case Value.Parameter parameter when !parameter.method().name().equals("<init>") -> {}
      default -> program.originsOf(value).forEach(this::follow);
    }
  }

  private void addWords(Value.Call call) {
    for (Object constant : sourceOf(call).orElseThrow().getEnumConstants()) {
      String name = ((Enum<?>) constant).name();
      // Record the string only if it spells the constant's name. Other text, such as a
      // description, is not a stable interface and may be reworded.
      if (apply(call, constant) instanceof String word
          && word.replaceAll("[- ]", "_").equalsIgnoreCase(name)) {
        words.add(word);
      }
    }
  }

  /** Returns the enum type if the call converts a constant of that type to a string, and otherwise empty. */
  private static Optional<Class<?>> sourceOf(Value.Call call) {
    List<Value> arguments = call.arguments();
    boolean isCaseChange =
        call.isCallOf(String.class, "toLowerCase") || call.isCallOf(String.class, "toUpperCase");
    if (isCaseChange && arguments.getFirst() instanceof Value.Call inner) {
      return sourceOf(inner);
    }
    if (arguments.size() != 1 || !call.target().descriptor().endsWith(")Ljava/lang/String;")) {
      return Optional.empty();
    }
    Class<?> type = Program.typeOf(arguments.getFirst()).getRawClass();
    return type.isEnum() ? Optional.of(type) : Optional.empty();
  }

  private static Object apply(Value.Call call, Object constant) {
    if (call.isCallOf(String.class, "toLowerCase") || call.isCallOf(String.class, "toUpperCase")) {
      String text = (String) apply((Value.Call) call.arguments().getFirst(), constant);
      return call.isCallOf(String.class, "toLowerCase")
          ? text.toLowerCase(Locale.ROOT)
          : text.toUpperCase(Locale.ROOT);
    }
    return Program.invoke(call, List.of(constant));
  }
}
