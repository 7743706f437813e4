package dev.mallard.node.api.http;

import dev.mallard.stake.StreamId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Parses a request's parameters. It records each invalid parameter with advice on how to correct
 * it, and continues, so that one response can report all errors.
 */
public final class Parameters {
  public static final String STREAM_REMEDY =
      "use the form SOURCE-DESTINATION, for example 31337-31338";
  public static final String ACCOUNT_REMEDY = "pass an address: 0x and 40 hex digits";

  private static final int NAME_CHARS_MAX = 30;

  private final Map<String, List<String>> query;
  private final List<ParameterError> errors = new ArrayList<>();

  /**
   * An invalid parameter and the advice on how to correct it.
   *
   * @param parameter the parameter's name; for an unknown parameter, a sanitized copy of the name
   *     that the client sent
   */
  public record ParameterError(String parameter, String remedy) {}

  Parameters(Map<String, List<String>> query, Set<String> known) {
    this.query = query;
    for (String name : new TreeSet<>(query.keySet())) {
      if (!known.contains(name)) {
        addError(printable(name), knownRemedy(known));
      } else if (query.getOrDefault(name, List.of()).size() > 1) {
        addError(name, "pass it only once");
      }
    }
  }

  private static String knownRemedy(Set<String> known) {
    return known.isEmpty()
        ? "remove it: this operation has no parameters"
        : "remove it; this operation's parameters are " + String.join(", ", new TreeSet<>(known));
  }

  /**
   * Shortens a client-supplied name and replaces unusual characters, because the error response
   * quotes the name and may be shown in a terminal.
   */
  private static String printable(String name) {
    String cut = name.length() > NAME_CHARS_MAX ? name.substring(0, NAME_CHARS_MAX) + "…" : name;
    return cut.replaceAll("[^\\p{Alnum}_.…-]", "?");
  }

  /**
   * Parses an optional query parameter. Returns empty if it is absent or invalid, and records an
   * error if it is invalid.
   *
   * @param remedy the advice that the error gives the client
   * @param read the parser, which rejects a value by returning empty or throwing {@code
   *     IllegalArgumentException}
   */
  public <T> Optional<T> optional(String name, String remedy, Function<String, Optional<T>> read) {
    List<String> texts = query.getOrDefault(name, List.of());
    if (texts.isEmpty()) {
      return Optional.empty();
    }
    Optional<T> value = value(texts.getFirst(), read);
    if (value.isEmpty()) {
      addError(name, remedy);
    }
    return value;
  }

  /**
   * Parses a query parameter as {@link #optional} does, but also records an error if it is absent.
   */
  public <T> Optional<T> required(String name, String remedy, Function<String, Optional<T>> read) {
    if (!query.containsKey(name)) {
      addError(name, remedy);
    }
    return optional(name, remedy, read);
  }

  /** Parses a path parameter. If it is invalid, records an error and returns empty. */
  public <T> Optional<T> path(
      String name, String text, String remedy, Function<String, Optional<T>> read) {
    Optional<T> value = value(text, read);
    if (value.isEmpty()) {
      addError(name, remedy);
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

  /**
   * Parses a stream ID.
   *
   * @throws IllegalArgumentException if the text is malformed
   */
  public static Optional<StreamId> stream(String text) {
    return Optional.of(StreamId.parse(text));
  }

  /** Returns whether the request contains the query parameter. */
  public boolean has(String name) {
    return query.containsKey(name);
  }

  /** Records that a parameter is invalid. */
  public void addError(String name, String remedy) {
    errors.add(new ParameterError(name, remedy));
  }

  /** Returns the errors recorded so far. */
  public List<ParameterError> errors() {
    return errors;
  }
}
