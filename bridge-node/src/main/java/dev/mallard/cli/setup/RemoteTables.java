package dev.mallard.cli.setup;

import dev.mallard.chain.TextFile;
import dev.mallard.config.TomlText;
import dev.mallard.config.input.UserPaths;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.tomlj.TomlArray;
import org.tomlj.TomlTable;

/**
 * Adds and removes the remote chains of an existing {@code node.toml}, and keeps all its other
 * lines. It works in memory until {@link #save}, and parses each edit to check its effect.
 */
public final class RemoteTables {
  private static final String CHAIN_FILES = "api.chain-files";

  /** Matches one {@code [[remote]]} table: its header, and the lines up to its last key. */
  private static final Pattern TABLE =
      Pattern.compile(
          "(?m)^[ \\t]*\\[\\[\\s*remote\\s*]].*\\R(?:(?:[ \\t]*(?:#.*)?\\R)*+[ \\t]*[^\\s#\\[].*\\R)*+");

  private static final Pattern SINGLE_TABLE = Pattern.compile("(?m)^([ \\t]*)\\[\\s*remote\\s*]");
  private static final String STRING = "(?:\"[^\"\\n]*\"|'[^'\\n]*')";
  private static final Pattern ITEM = Pattern.compile(STRING);
  private static final Pattern ITEM_AND_COMMA = Pattern.compile(STRING + "\\s*,[ \\t]*");
  private static final Pattern COMMA_AND_ITEM = Pattern.compile("(?:,\\s*)?" + STRING);

  private final Path file;
  private final String original;
  private String text;

  /** Reads a valid configuration file. */
  public RemoteTables(Path file) throws IOException {
    this.file = file;
    this.original = TextFile.read(file);
    this.text = original;
  }

  public String text() {
    return text;
  }

  /** Writes the changes, if there are any. Fails if the file was edited since it was read. */
  public void save() throws IOException {
    ConfigUpdate.save(file, original, text);
  }

  /** Appends a {@code [[remote]]} table. */
  public void add(String table) throws IOException {
    int count = ids(text).size();
    String edited = SINGLE_TABLE.matcher(terminated()).replaceFirst("$1[[remote]]") + table;
    adopt(Stream.of(edited), after -> ids(after).size() == count + 1, "add a [[remote]] table");
  }

  /** Removes a chain's {@code [[remote]]} table. */
  public void remove(RsmId chain) throws IOException {
    List<Object> others = ids(text).stream().filter(id -> !id.equals(chain.value())).toList();
    text = terminated();
    adopt(
        replacing(TABLE, ""),
        after -> ids(after).equals(others),
        "remove the table of chain " + chain);
  }

  /** Appends a path to {@code api.chain-files}, which must not be empty. */
  public void addChainFile(String path) throws IOException {
    List<Object> wanted = Stream.concat(chainFiles(text).stream(), Stream.of(path)).toList();
    String item = TomlText.quoted(path);
    adopt(
        ITEM.matcher(text)
            .results()
            .map(last -> text.substring(0, last.end()) + ", " + item + text.substring(last.end())),
        after -> chainFiles(after).equals(wanted),
        "add " + item + " to " + CHAIN_FILES);
  }

  /** Removes the item of {@code api.chain-files} that names a file. */
  public void removeChainFile(Path path) throws IOException {
    Path base = Objects.requireNonNull(file.toAbsolutePath().getParent());
    List<Object> before = chainFiles(text);
    List<Object> wanted =
        before.stream()
            .filter(item ->
                !UserPaths.resolve(base, item.toString()).normalize().equals(path.normalize()))
            .toList();
    adopt(
        Stream.concat(replacing(ITEM_AND_COMMA, ""), replacing(COMMA_AND_ITEM, "")),
        after ->
            wanted.size() < before.size()
                && parse(after).isPresent()
                && chainFiles(after).equals(wanted),
        "remove " + path + " from " + CHAIN_FILES);
  }

  private String terminated() {
    return text.endsWith("\n") ? text : text + "\n";
  }

  /**
   * Returns one variant of the configuration's text for each match of the pattern, in which only
   * that match is replaced.
   */
  private Stream<String> replacing(Pattern pattern, String replacement) {
    return pattern
        .matcher(text)
        .results()
        .map((MatchResult match) ->
            text.substring(0, match.start()) + replacement + text.substring(match.end()));
  }

  private void adopt(Stream<String> candidates, Predicate<String> isRight, String what)
      throws IOException {
    text =
        candidates
            .filter(isRight)
            .findFirst()
            .orElseThrow(() ->
                new IOException(
                    ("cannot " + what + " in " + file + ", which is unchanged")
                        + ": edit it or the variable that overrides it, then run `mallard reload`"));
  }

  private static List<Object> ids(String toml) {
    return items(toml, "remote").stream()
        .map(table -> table instanceof TomlTable remote ? remote.get("id") : table)
        .map(id -> Objects.requireNonNullElse(id, ""))
        .toList();
  }

  private static List<Object> chainFiles(String toml) {
    return items(toml, CHAIN_FILES);
  }

  private static List<Object> items(String toml, String key) {
    return parse(toml)
        .map(root -> root.get(key))
        .map(value -> value instanceof TomlArray list ? list.toList() : List.of(value))
        .orElse(List.of());
  }

  private static Optional<? extends TomlTable> parse(String toml) {
    return TomlText.parse(toml, new ArrayList<>());
  }
}
