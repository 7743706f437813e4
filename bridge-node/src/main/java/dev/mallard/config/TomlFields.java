package dev.mallard.config;

import dev.mallard.chain.Mistake;
import dev.mallard.chain.http.CaFile;
import dev.mallard.chain.internal.QuorumSetting;
import dev.mallard.chain.spi.ChainSettings;
import dev.mallard.config.input.Eip55;
import dev.mallard.config.input.PastedText;
import dev.mallard.config.input.Urls;
import dev.mallard.config.input.UserPaths;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.registry.Endpoint;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.apache.tuweni.bytes.Bytes;
import org.tomlj.TomlArray;
import org.tomlj.TomlTable;

/**
 * Reads and validates configuration settings by key. An invalid value is recorded as a {@link
 * Mistake} (configuration error) with a remedy instead of being thrown, so that one run reports all
 * errors.
 */
public final class TomlFields implements ChainSettings {
  /**
   * The maximum number of bootstrap addresses for a chain. One reachable node suffices to discover
   * all others.
   */
  static final int CONTACTS_MAX = 16;

  private static final Pattern HOST = Pattern.compile("[0-9a-zA-Z_:.-]{1,253}");
  private static final Pattern PUBLIC_KEY = Pattern.compile("0x[0-9a-fA-F]{128}");
  private static final Pattern DECIMAL = Pattern.compile("-?[0-9]{1,19}");
  private static final String ADDRESS_REMEDY =
      "write a contract's or account's address: 0x and 40 hex digits";

  private final Map<String, Setting> settings;
  private final Function<String, ConfigKey.Echo> echo;
  private final String prefix;
  private final Path base;
  private final List<Mistake> errors;
  private final List<String> warnings;

  /**
   * Creates a reader for one TOML table that environment variables and flags do not override.
   *
   * @param prefix the prefix of the keys in error messages, for example {@code validator[2].}
   * @param errors the list to which errors are added
   */
  public TomlFields(TomlTable table, String prefix, List<Mistake> errors) {
    this(
        new TreeMap<>(),
        _ -> ConfigKey.Echo.WITHOUT_URLS,
        prefix,
        Path.of(""),
        errors,
        new ArrayList<>());
    table.keySet().forEach(key -> settings.put(prefix + key, Setting.at(table, List.of(key))));
  }

  /**
   * Creates a reader for settings indexed by their full keys. Relative paths are resolved against
   * {@code base}.
   */
  TomlFields(
      Map<String, Setting> settings,
      Function<String, ConfigKey.Echo> echo,
      String prefix,
      Path base,
      List<Mistake> errors,
      List<String> warnings) {
    this.settings = settings;
    this.echo = echo;
    this.prefix = prefix;
    this.base = base;
    this.errors = errors;
    this.warnings = warnings;
  }

  /** Returns a view of the same settings in which keys are relative to the named table. */
  TomlFields section(String name) {
    return new TomlFields(settings, echo, prefix + name + ".", base, errors, warnings);
  }

  boolean hasErrors() {
    return !errors.isEmpty();
  }

  /** Returns the unvalidated value of a key, or empty if the key is not set. */
  public Optional<Object> raw(String key) {
    return Optional.ofNullable(settings.get(prefix + key)).map(Setting::value);
  }

  /** Reads a required integer from 1 to 2^63 − 1, which may be quoted. */
  public Optional<Long> positive(String key, String remedy) {
    return required(key, remedy, raw -> numberOf(raw, 1, Long.MAX_VALUE));
  }

  @Override
  public boolean has(String key) {
    return raw(key).isPresent();
  }

  @Override
  public Optional<Object> value(String key) {
    return raw(key).map(Object::toString);
  }

  @Override
  public Optional<Long> number(String key, long min, long max) {
    return required(key, numberRemedy(min, max), raw -> numberOf(raw, min, max));
  }

  /**
   * Reads an optional integer within the bounds; returns {@code fallback} if it is absent or
   * invalid.
   */
  long number(String key, long min, long max, long fallback) {
    return has(key) ? number(key, min, max).orElse(fallback) : fallback;
  }

  @Override
  public int integer(String key, int min, int max, int fallback) {
    return Math.toIntExact(number(key, min, max, fallback));
  }

  private static String numberRemedy(long min, long max) {
    return "write a number from " + min + (max == Long.MAX_VALUE ? " up" : " to " + max);
  }

  private static Optional<Long> numberOf(Object raw, long min, long max) {
    Optional<Long> number =
        switch (raw) {
          case Long value -> Optional.of(value);
          case String text ->
              Optional.of(PastedText.trim(text))
                  .filter(DECIMAL.asMatchPredicate())
                  .map(BigInteger::new)
                  .filter(value -> value.bitLength() < Long.SIZE)
                  .map(BigInteger::longValueExact);
          default -> Optional.empty();
        };
    return number.filter(value -> value >= min && value <= max);
  }

  @Override
  public Optional<BridgeAddress> address(String key) {
    return parsed(key, ADDRESS_REMEDY, Eip55::parse);
  }

  /** Reads a required secp256k1 public key of 64 bytes. */
  Optional<Bytes> publicKey(String key) {
    String remedy =
        "write the bridge key's public key: 0x and 128 hex digits, as the signer lists it under"
            + " /api/v1/eth1/publicKeys";
    return text(
        key,
        remedy,
        text -> Optional.of(text).filter(PUBLIC_KEY.asMatchPredicate()).map(Bytes::fromHexString));
  }

  /** Reads an optional host name or IP address. Checks only the syntax, without a DNS lookup. */
  String host(String key, String fallback) {
    String remedy = "write a host name or an IP address, without brackets and port";
    Function<String, Optional<String>> read =
        text -> Optional.of(text).filter(host -> HOST.matcher(host).matches());
    return has(key) ? text(key, remedy, read).orElse(fallback) : fallback;
  }

  /** Reads an optional {@code host:port} at which peers reach this node. */
  Optional<Endpoint> endpoint(String key) {
    String remedy =
        "write the host name or IP address at which peers reach this node, a colon and the port";
    return has(key) ? text(key, remedy, Endpoint::parse) : Optional.empty();
  }

  /**
   * Reads a required path, which need not exist yet. A relative path is resolved against the
   * configuration file's folder.
   */
  Optional<Path> path(String key, String description) {
    String remedy = "write the path of " + description;
    return text(key, remedy, text -> Optional.of(text).filter(any -> !text.isBlank()))
        .flatMap(_ -> parsed(key, remedy, text -> absolute(key, text)));
  }

  @Override
  public Optional<Path> file(String key, String description) {
    Optional<Path> path = path(key, description);
    if (path.isPresent() && !isReadable(path.get())) {
      note(
          key,
          "make it the path of "
              + description
              + ", a file that this user may read; relative paths start at "
              + base);
      return Optional.empty();
    }
    return path;
  }

  /** Loads the CA certificates from the PEM file that an optional key names. */
  Optional<CaFile> caFile(String key) {
    String description = "a PEM file with CA certificates";
    Optional<Path> path = has(key) ? file(key, description) : Optional.empty();
    try {
      return path.isPresent() ? Optional.of(CaFile.read(path.get())) : Optional.empty();
    } catch (IOException unusable) {
      note(key, "name " + description + ": " + unusable.getMessage());
      return Optional.empty();
    }
  }

  /**
   * Resolves a path against the configuration file's folder. Records a warning if the path starts
   * with {@code ~} or {@code $VARIABLE} but is used unexpanded.
   *
   * @throws IllegalArgumentException if the text is not a usable path; the message does not quote
   *     it
   */
  private Path absolute(String key, String text) {
    try {
      Path path = UserPaths.resolve(base, text).normalize();
      UserPaths.warning(base, text).ifPresent(why -> warnings.add(prefix + key + " " + why));
      return path;
    } catch (InvalidPathException noPath) {
      throw new IllegalArgumentException(noPath.getReason(), noPath);
    }
  }

  @Override
  public Optional<URI> url(String key, Set<String> schemes) {
    return has(key)
        ? text(key, urlRemedy(schemes), text -> Optional.of(Urls.parse(text, schemes)))
        : Optional.empty();
  }

  @Override
  public Optional<List<URI>> urls(String key, Set<String> schemes) {
    String remedy =
        "write 1 to " + QuorumSetting.URLS_MAX + " different URLs: " + urlRemedy(schemes);
    return required(
        key,
        remedy,
        raw ->
            listOf(raw, QuorumSetting.URLS_MAX, text -> Optional.of(Urls.parse(text, schemes)))
                .filter(urls -> Set.copyOf(urls).size() == urls.size()));
  }

  /**
   * Parses a TOML array or a comma-separated string. Returns empty unless it has 1 to {@code max}
   * items and all are valid.
   */
  private static <T> Optional<List<T>> listOf(
      Object raw, int max, Function<String, Optional<T>> read) {
    List<?> parts =
        switch (raw) {
          case TomlArray array -> array.toList();
          case String text -> List.of(text.split(",", -1));
          default -> List.of();
        };
    List<T> values = parts.stream().flatMap(part -> read.apply(part.toString()).stream()).toList();
    boolean isValid = !parts.isEmpty() && parts.size() <= max && values.size() == parts.size();
    return isValid ? Optional.of(values) : Optional.empty();
  }

  private static String urlRemedy(Set<String> schemes) {
    return schemes.stream().sorted().map(scheme -> scheme + "://host:port/…").toList().toString();
  }

  /**
   * Reads an optional list of nodes' {@code host:port} addresses; returns an empty list if it is
   * absent or invalid.
   */
  List<Endpoint> endpoints(String key) {
    return list(
        key,
        CONTACTS_MAX,
        "addresses, each a host, a colon and a port: \"host:7001\"",
        Endpoint::parse);
  }

  /**
   * Reads an optional list of readable files, resolved against the configuration file's folder;
   * returns an empty list if it is absent or invalid.
   */
  List<Path> files(String key, int max, String description) {
    String wanted = description + " that this user may read; relative paths start at " + base;
    List<Path> paths = list(key, max, wanted, text -> Optional.of(absolute(key, text)));
    for (int i = 0; i < paths.size(); i++) {
      if (!isReadable(paths.get(i))) {
        // The item is not quoted, because it could be a URL with a secret.
        note(key, "item " + (i + 1) + " is missing or unreadable: list " + wanted);
        return List.of();
      }
    }
    return paths;
  }

  private static boolean isReadable(Path path) {
    return Files.isRegularFile(path) && Files.isReadable(path);
  }

  /**
   * Reads an optional list of 1 to {@code max} items; returns an empty list if it is absent or
   * invalid.
   *
   * @param description a description of the items, for the error message
   */
  <T> List<T> list(String key, int max, String description, Function<String, Optional<T>> read) {
    String remedy = "write a list of 1 to " + max + ": " + description;
    return has(key)
        ? required(key, remedy, raw -> listOf(raw, max, read)).orElse(List.of())
        : List.of();
  }

  /** Reads an optional boolean, which defaults to false. */
  boolean flag(String key) {
    Optional<Object> word = value(key);
    if (word.isPresent() && !Set.of("true", "false").contains(word.get().toString())) {
      note(key, "write true or false");
    }
    return word.equals(Optional.of("true"));
  }

  @Override
  public <T> Optional<T> text(String key, String remedy, Function<String, Optional<T>> read) {
    return required(
        key, remedy, raw -> raw instanceof String text ? read.apply(text) : Optional.empty());
  }

  /** Reads an optional string and parses it as {@link #parsed} does. */
  public <T> Optional<T> parsedIfAny(String key, String remedy, Function<String, T> read) {
    return has(key) ? parsed(key, remedy, read) : Optional.empty();
  }

  /**
   * Reads a required string and parses it.
   *
   * @param read the parser; if it throws {@code IllegalArgumentException}, the exception's message
   *     is appended to the remedy
   */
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

  private <T> Optional<T> required(String key, String remedy, Function<Object, Optional<T>> read) {
    Optional<T> value;
    try {
      value = raw(key).flatMap(read);
    } catch (IllegalArgumentException refused) {
      value = Optional.empty();
    }
    if (value.isEmpty()) {
      note(key, remedy);
    }
    return value;
  }

  /** Records an error for every key that is not in {@code known}. */
  public void noteUnknownKeys(Set<String> known) {
    String remedy = "remove it; the keys known here are " + String.join(", ", new TreeSet<>(known));
    settings.keySet().stream()
        .map(key -> key.substring(prefix.length()))
        .filter(key -> !known.contains(key))
        .forEach(key -> note(key, remedy));
  }

  /**
   * Records a configuration error for a key. The error shows the key's value, except for parts that
   * may be secret.
   */
  @Override
  public void note(String key, String remedy) {
    String name = prefix + key;
    Setting setting = settings.get(name);
    errors.add(
        setting == null
            ? new Mistake(name, Mistake.NOTHING, remedy)
            : new Mistake(
                name + " (" + setting.origin() + ")", setting.shown(echo.apply(name)), remedy));
  }
}
