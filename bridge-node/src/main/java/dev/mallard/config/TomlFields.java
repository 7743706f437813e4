package dev.mallard.config;

import dev.mallard.chain.Mistake;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.apache.tuweni.toml.TomlArray;
import org.apache.tuweni.toml.TomlPosition;
import org.apache.tuweni.toml.TomlTable;

/**
 * Reads the fields of one TOML table; whatever is wrong is noted as a {@link Mistake} and read on.
 */
public final class TomlFields {

  private final TomlTable table;
  private final String prefix;
  private final List<Mistake> mistakes;

  /**
   * @param prefix of the keys in messages, for example {@code validator[2].}
   * @param mistakes where mistakes are noted
   */
  public TomlFields(TomlTable table, String prefix, List<Mistake> mistakes) {
    this.table = table;
    this.prefix = prefix;
    this.mistakes = mistakes;
  }

  /** Whether the key is there. */
  public boolean has(String key) {
    return table.contains(List.of(key));
  }

  /** What the parser read. */
  public Optional<Object> raw(String key) {
    return Optional.ofNullable(table.get(List.of(key)));
  }

  /** A required number from 1 up to 2^63 − 1, also in quotes. */
  public Optional<Long> positive(String key, String remedy) {
    return required(key, remedy, raw -> ConfigFields.numberOf(raw, 1, Long.MAX_VALUE));
  }

  /**
   * A required string that {@code read} can turn into a value; it may throw
   * IllegalArgumentException to refuse.
   */
  public <T> Optional<T> text(String key, String remedy, Function<String, Optional<T>> read) {
    return required(
        key, remedy, raw -> raw instanceof String text ? read.apply(text) : Optional.empty());
  }

  /**
   * A string that may be absent.
   *
   * @param read throws IllegalArgumentException with the cause, which is added to the remedy
   */
  public <T> Optional<T> parsedIfAny(String key, String remedy, Function<String, T> read) {
    return has(key) ? parsed(key, remedy, read) : Optional.empty();
  }

  /** As {@link #parsedIfAny}, but required. */
  public <T> Optional<T> parsed(String key, String remedy, Function<String, T> read) {
    try {
      if (raw(key).orElse(null) instanceof String text) {
        return Optional.of(read.apply(text));
      }
      note(key, remedy);
    } catch (IllegalArgumentException wrong) {
      note(key, remedy + "; " + wrong.getMessage());
    }
    return Optional.empty();
  }

  /** Notes every key that isn't known. */
  public void noteUnknownKeys(Set<String> known) {
    for (String key : new TreeSet<>(table.keySet())) {
      if (!known.contains(key)) {
        note(key, "remove it; the keys known here are " + String.join(", ", new TreeSet<>(known)));
      }
    }
  }

  /** Notes what is wrong with a key. */
  public void note(String key, String remedy) {
    String value = raw(key).map(TomlFields::shown).orElse(Mistake.NOTHING);
    mistakes.add(new Mistake(prefix + key + position(key), value, remedy));
  }

  private <T> Optional<T> required(String key, String remedy, Function<Object, Optional<T>> read) {
    Optional<T> value = raw(key).flatMap(raw -> readOrRefuse(raw, read));
    if (value.isEmpty()) {
      note(key, remedy);
    }
    return value;
  }

  private static <T> Optional<T> readOrRefuse(Object raw, Function<Object, Optional<T>> read) {
    try {
      return read.apply(raw);
    } catch (IllegalArgumentException refused) {
      return Optional.empty();
    }
  }

  private static String shown(Object raw) {
    return switch (raw) {
      case String text when text.contains("@") || text.contains("/") ->
          Setting.withoutCredentials(text);
      case String text -> '"' + text + '"';
      case TomlArray array -> "a list of " + array.size();
      case TomlTable ignored -> "a table";
      default -> raw.toString();
    };
  }

  private String position(String key) {
    TomlPosition position = table.inputPositionOf(List.of(key));
    return position == null ? "" : " (line " + position.line() + ")";
  }
}
