package dev.mallard.api.http;

import dev.mallard.stake.StreamId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Reads a request's query parameters; every one that is wrong is noted with its remedy and read on.
 */
public final class Parameters {
  public static final String STREAM_REMEDY = "write SOURCE-DESTINATION, for example 31337-31338";
  public static final String ACCOUNT_REMEDY = "write an account: 0x and 40 hex digits";

  private static final int NAME_CHARS_MAX = 30;

  private final Map<String, List<String>> query;
  private final List<Mistake> mistakes = new ArrayList<>();

  /**
   * One thing wrong.
   *
   * @param parameter its name as the document spells it
   */
  public record Mistake(String parameter, String remedy) {}

  Parameters(Map<String, List<String>> query, Set<String> known) {
    this.query = query;
    for (String name : new TreeSet<>(query.keySet())) {
      if (!known.contains(name)) {
        note(printable(name), knownRemedy(known));
      } else if (query.getOrDefault(name, List.of()).size() > 1) {
        note(name, "give it once");
      }
    }
  }

  private static String knownRemedy(Set<String> known) {
    return known.isEmpty()
        ? "remove it: there are no parameters here"
        : "remove it; the parameters here are " + String.join(", ", new TreeSet<>(known));
  }

  /** It goes back to the client: short, and nothing that a terminal obeys. */
  private static String printable(String name) {
    String cut = name.length() > NAME_CHARS_MAX ? name.substring(0, NAME_CHARS_MAX) + "…" : name;
    return cut.replaceAll("[^\\p{Alnum}_.…-]", "?");
  }

  /**
   * A parameter that may be absent.
   *
   * @param read refuses with IllegalArgumentException or empty
   */
  public <T> Optional<T> optional(String name, String remedy, Function<String, Optional<T>> read) {
    List<String> texts = query.getOrDefault(name, List.of());
    if (texts.isEmpty()) {
      return Optional.empty();
    }
    Optional<T> value = value(texts.getFirst(), read);
    if (value.isEmpty()) {
      note(name, remedy);
    }
    return value;
  }

  /** A parameter that must be there; as above. */
  public <T> Optional<T> required(String name, String remedy, Function<String, Optional<T>> read) {
    if (!query.containsKey(name)) {
      note(name, remedy);
    }
    return optional(name, remedy, read);
  }

  /** What is in a path; empty and noted if it cannot be read. */
  public <T> Optional<T> path(
      String name, String text, String remedy, Function<String, Optional<T>> read) {
    Optional<T> value = value(text, read);
    if (value.isEmpty()) {
      note(name, remedy);
    }
    return value;
  }

  private static <T> Optional<T> value(String text, Function<String, Optional<T>> read) {
    try {
      return read.apply(text);
    } catch (IllegalArgumentException refused) {
      return Optional.empty();
    }
  }

  /** Reads a stream's id. */
  public static Optional<StreamId> stream(String text) {
    return Optional.of(StreamId.parse(text));
  }

  /** Whether the client gave it. */
  public boolean has(String name) {
    return query.containsKey(name);
  }

  /** Records that a parameter is wrong. */
  public void note(String name, String remedy) {
    mistakes.add(new Mistake(name, remedy));
  }

  /** All that is wrong so far. */
  public List<Mistake> mistakes() {
    return mistakes;
  }
}
