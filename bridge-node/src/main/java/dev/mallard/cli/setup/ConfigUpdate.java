package dev.mallard.cli.setup;

import dev.mallard.chain.Mistake;
import dev.mallard.chain.TextFile;
import dev.mallard.config.SecretFile;
import dev.mallard.config.TomlText;
import dev.mallard.config.input.UserPaths;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tomlj.MutableTomlTable;
import org.tomlj.TomlArray;
import org.tomlj.TomlParseResult;
import org.tomlj.TomlTable;
import org.tomlj.TomlVersion;
import org.tomlj.TomlWriteOptions;

/**
 * Carries chosen settings from a newly generated configuration into an existing {@code node.toml},
 * and keeps all its other lines. It works in memory until {@link #save}. Its messages quote no
 * values, because URLs may hold secrets.
 */
public final class ConfigUpdate {
  /** The keys of a chain's table that identify a deployment. */
  private static final List<String> DEPLOYMENT_KEYS =
      List.of(
          "id",
          "genesis-hash",
          "outbox",
          "inbox",
          "registry",
          "bridge",
          "outbox-app",
          "inbox-app",
          "registry-app");

  private final Path file;
  private final String original;
  private final TomlTable wanted;
  private final List<String> changes = new ArrayList<>();
  private String text;

  /** Reads the file, and fails unless its own chain is that of the generated text. */
  public ConfigUpdate(Path file, String generated) throws IOException {
    this.file = file;
    this.original = TextFile.read(file);
    this.text = original;
    this.wanted = parse(generated);
    TomlTable present = parse(text);
    requireSameDeployment("chain", table(present, "chain"), table(wanted, "chain"));
  }

  /** Fails unless the file names all remote deployments that the generated text names. */
  public void requireRemotes() throws IOException {
    TomlTable present = parse(text);
    for (TomlTable remote : remotes(wanted)) {
      requireSameDeployment("remote", remote(present, remote.getLong("id", () -> 0)), remote);
    }
  }

  /** Returns the updated text. */
  public String text() {
    return text;
  }

  /** Writes the changes, if there are any. Fails if the file was edited since it was read. */
  public void save() throws IOException {
    save(file, original, text);
  }

  static void save(Path file, String original, String text) throws IOException {
    if (!TextFile.read(file).equals(original)) {
      throw new IOException(file + " has changed meanwhile: repeat the command");
    }
    if (!text.equals(original)) {
      SecretFile.replace(file, text);
    }
  }

  /** Describes each change, as in "net.endpoint from --endpoint". */
  public List<String> changes() {
    return List.copyOf(changes);
  }

  /**
   * Copies the generated {@code net.endpoint} into the file. The listening port follows it, unless
   * the two ports differed already, as behind NAT.
   */
  public void adoptEndpoint() throws IOException {
    TomlTable net = table(parse(text), "net");
    if (String.valueOf(net.get("endpoint")).endsWith(":" + net.get("port"))) {
      adopt("--endpoint", "net", "port");
    }
    adopt("--endpoint", "net", "endpoint");
  }

  /**
   * Copies the generated data folder into the file. It fails if the present folder exists, because
   * that holds the node's record of what it has signed.
   */
  public void adoptDataFolder() throws IOException {
    String key = "data-folder";
    Path base = Objects.requireNonNull(file.toAbsolutePath().getParent());
    if (!(parse(text).get(key) instanceof String configured)) {
      throw manualEdit("--data", key);
    }
    Path present;
    try {
      present = UserPaths.resolve(base, configured).normalize();
    } catch (IllegalArgumentException invalid) {
      throw new IOException(file + ": " + key + ": " + invalid.getMessage(), invalid);
    }
    if (present.equals(base.resolve(String.valueOf(wanted.get(key))).normalize())) {
      return;
    }
    if (!Files.notExists(present)) {
      throw new IOException(
          "--data: "
              + file
              + " names the data folder "
              + present
              + ", which records what this validator has signed: stop the node and move that folder first, or omit --data");
    }
    set("--data", "", key, root -> root);
  }

  /**
   * Copies one key of a section from the generated configuration into the file. {@code option}
   * names the command-line option that asks for the change.
   */
  public void adopt(String option, String section, String key) throws IOException {
    set(option, section + ".", key, root -> root.get(section));
  }

  /**
   * Copies a numeric key of a section from the generated configuration into the file, unless the
   * file's number is already at least as high.
   */
  public void raise(String option, String section, String key) throws IOException {
    if (!(table(parse(text), section).get(key) instanceof Long present)
        || present < table(wanted, section).getLong(key, () -> 0)) {
      adopt(option, section, key);
    }
  }

  /**
   * Copies one key of a section from the generated configuration into the file, and adds the
   * section if the file lacks it.
   */
  public void adoptOptional(String option, String section, String key) throws IOException {
    if (!parse(text).contains(section)) {
      text += "\n[" + section + "]\n";
    }
    adopt(option, section, key);
  }

  /** Copies a remote chain's RPC URL from the generated configuration into the file. */
  public void adoptRemoteRpc(RsmId chain) throws IOException {
    set("--remote-rpc", "remote.", "rpc-urls", root -> remote(root, chain.value()));
  }

  /** Finds a table in a document. It may return null if the document lacks the table. */
  @FunctionalInterface
  private interface Section {
    @Nullable Object in(TomlTable root) throws IOException;
  }

  private void set(String option, String prefix, String key, Section section) throws IOException {
    TomlParseResult document = parse(text);
    if (!(section.in(document) instanceof MutableTomlTable table)
        || !(section.in(wanted) instanceof TomlTable generated)) {
      throw manualEdit(option, prefix + key);
    }
    Object value = Objects.requireNonNull(generated.get(key));
    List<Object> present = items(table.get(key));
    if (present.containsAll(items(value))) {
      return;
    }
    if (present.size() > 1) {
      // The operator has added fallback URLs to this list, which replacing it would drop.
      throw manualEdit(option, prefix + key);
    }
    table.set(key, value);
    text = document.toToml(TomlWriteOptions.defaults().withVersion(TomlVersion.V1_0_0));
    changes.add(prefix + key + " from " + option);
  }

  private IOException manualEdit(String option, String key) {
    return new IOException(
        option + " differs from " + key + " in " + file + ": edit that key, or omit the option");
  }

  private void requireSameDeployment(String section, TomlTable present, TomlTable generated)
      throws IOException {
    for (String key : DEPLOYMENT_KEYS) {
      if (present.contains(key)
          && generated.contains(key)
          && !String.valueOf(present.get(key))
              .equalsIgnoreCase(String.valueOf(generated.get(key)))) {
        throw new IOException(
            "--"
                + section
                + " describes another deployment than "
                + section
                + "."
                + key
                + " in "
                + file
                + ": correct the option, or set up a new node with another --dir");
      }
    }
  }

  private TomlTable remote(TomlTable root, long id) throws IOException {
    return remotes(root).stream()
        .filter(remote -> Objects.equals(remote.get("id"), id))
        .findFirst()
        .orElseThrow(() ->
            new IOException(
                "--remote: "
                    + file
                    + " has no [[remote]] for chain "
                    + id
                    + ": add the section that `mallard init` prints for the same chains"));
  }

  private static List<TomlTable> remotes(TomlTable root) {
    return items(root.get("remote")).stream()
        .filter(TomlTable.class::isInstance)
        .map(TomlTable.class::cast)
        .toList();
  }

  private static List<Object> items(@Nullable Object value) {
    return switch (value) {
      case null -> List.of();
      case TomlArray array -> array.toList();
      default -> List.of(value);
    };
  }

  private TomlTable table(TomlTable root, String name) throws IOException {
    return root.get(name) instanceof TomlTable table ? table : parse("");
  }

  private TomlParseResult parse(String toml) throws IOException {
    List<Mistake> errors = new ArrayList<>();
    return TomlText.parse(toml, errors)
        .orElseThrow(() -> new IOException(file + ": " + errors.getFirst()));
  }
}
