package dev.mallard.config;

import dev.mallard.chain.Mistake;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.registry.Endpoint;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.toml.TomlArray;

/**
 * Reads the settings one by one; what is wrong is noted as a {@link Mistake} with its remedy and
 * read on.
 */
final class ConfigFields {
  /** RPC URLs of a chain at the most: each is polled. */
  static final int RPC_URLS_MAX = 8;

  /** Where to begin to look for a chain's nodes: one answers for all. */
  static final int CONTACTS_MAX = 16;

  private static final Pattern HOST = Pattern.compile("[0-9a-zA-Z_:.-]{1,253}");
  private static final Pattern PUBLIC_KEY = Pattern.compile("0x[0-9a-fA-F]{128}");
  private static final Pattern DECIMAL = Pattern.compile("-?[0-9]{1,18}");
  private static final String ADDRESS_REMEDY =
      "write a contract's or account's address: 0x and 40 hex digits";

  private final Map<ConfigKey, Setting> settings;
  private final Path base;
  private final List<Mistake> mistakes;

  /**
   * @param base the folder that relative paths start from
   * @param mistakes where mistakes are noted
   */
  ConfigFields(Map<ConfigKey, Setting> settings, Path base, List<Mistake> mistakes) {
    this.settings = settings;
    this.base = base;
    this.mistakes = mistakes;
  }

  boolean has(ConfigKey key) {
    return settings.containsKey(key);
  }

  /** What the layers hold, numbers in one form; for relations between keys. */
  Optional<Object> value(ConfigKey key) {
    return Optional.ofNullable(settings.get(key)).map(setting -> setting.value().toString());
  }

  /** A required number. */
  Optional<Long> number(ConfigKey key, long min, long max) {
    return required(key, numberRemedy(min, max), raw -> numberOf(raw, min, max));
  }

  /** A number that has a default. */
  long number(ConfigKey key, long min, long max, long fallback) {
    return has(key) ? number(key, min, max).orElse(fallback) : fallback;
  }

  int integer(ConfigKey key, int min, int max, int fallback) {
    return Math.toIntExact(number(key, min, max, fallback));
  }

  private static String numberRemedy(long min, long max) {
    return "write a number from " + min + (max == Long.MAX_VALUE ? " up" : " to " + max);
  }

  static Optional<Long> numberOf(Object raw, long min, long max) {
    Optional<Long> number =
        switch (raw) {
          case Long value -> Optional.of(value);
          case String text ->
              Optional.of(Pasted.trim(text)).filter(DECIMAL.asMatchPredicate()).map(Long::valueOf);
          default -> Optional.empty();
        };
    return number.filter(value -> value >= min && value <= max);
  }

  /** A required address. */
  Optional<BridgeAddress> address(ConfigKey key) {
    try {
      return text(key, ADDRESS_REMEDY, text -> Optional.of(Eip55.parse(text)));
    } catch (IllegalArgumentException wrong) {
      note(key, ADDRESS_REMEDY + "; " + wrong.getMessage());
      return Optional.empty();
    }
  }

  /** An address that may be left out. */
  Optional<BridgeAddress> addressIfAny(ConfigKey key) {
    return has(key) ? address(key) : Optional.empty();
  }

  /** A required secp256k1 public key, 64 bytes. */
  Optional<Bytes> publicKey(ConfigKey key) {
    String remedy =
        "write the bridge key's public key: 0x and 128 hex digits, as the signer lists it under"
            + " /api/v1/eth1/publicKeys";
    return text(
        key,
        remedy,
        text -> Optional.of(text).filter(PUBLIC_KEY.asMatchPredicate()).map(Bytes::fromHexString));
  }

  /** A host name or address; looks nothing up. */
  String host(ConfigKey key, String fallback) {
    String remedy = "write a host name or an IP address, without brackets and port";
    Function<String, Optional<String>> read =
        text -> Optional.of(text).filter(host -> HOST.matcher(host).matches());
    return has(key) ? text(key, remedy, read).orElse(fallback) : fallback;
  }

  /** Where others reach this node, if it was written. */
  Optional<Endpoint> endpoint(ConfigKey key) {
    String remedy = "write the host name or IP address that others reach, a colon and the port";
    return has(key) ? text(key, remedy, Endpoint::parse) : Optional.empty();
  }

  /** A path that need not exist yet, absolute. */
  Optional<Path> path(ConfigKey key, String what) {
    return text(key, "write the path of " + what, this::absolute);
  }

  /** A file that exists and can be read, absolute. */
  Optional<Path> file(ConfigKey key, String what) {
    Optional<Path> path = path(key, what);
    if (path.isPresent() && !isReadable(path.get())) {
      note(
          key,
          "make it the path of "
              + what
              + ", a file that this user may read; relative paths start at "
              + base);
      return Optional.empty();
    }
    return path;
  }

  private Optional<Path> absolute(String text) {
    try {
      return text.isBlank() ? Optional.empty() : Optional.of(base.resolve(text).normalize());
    } catch (InvalidPathException noPath) {
      return Optional.empty();
    }
  }

  /** An optional URL of one of the schemes. */
  Optional<URI> url(ConfigKey key, Set<String> schemes) {
    return has(key)
        ? text(key, urlRemedy(schemes), text -> urlOf(text, schemes))
        : Optional.empty();
  }

  /** A list of URLs; in a variable or flag separated by commas. */
  Optional<List<URI>> urls(ConfigKey key, Set<String> schemes) {
    String remedy = "write 1 to " + RPC_URLS_MAX + " different URLs: " + urlRemedy(schemes);
    return required(
        key,
        remedy,
        raw -> {
          List<URI> urls = new ArrayList<>();
          List<?> parts = listOf(raw);
          parts.forEach(part -> urlOf(part, schemes).ifPresent(urls::add));
          boolean isSound = urls.size() == parts.size() && Set.copyOf(urls).size() == urls.size();
          return isSound && !urls.isEmpty() && urls.size() <= RPC_URLS_MAX
              ? Optional.of(List.copyOf(urls))
              : Optional.empty();
        });
  }

  private static List<?> listOf(Object raw) {
    return switch (raw) {
      case TomlArray array -> array.toList();
      case String text -> List.of(text.split(",", -1));
      default -> List.of();
    };
  }

  private static String urlRemedy(Set<String> schemes) {
    return schemes.stream().sorted().map(scheme -> scheme + "://host:port/…").toList().toString();
  }

  private static Optional<URI> urlOf(Object raw, Set<String> schemes) {
    try {
      return raw instanceof String text ? Optional.of(Urls.parse(text, schemes)) : Optional.empty();
    } catch (IllegalArgumentException noUrl) {
      return Optional.empty();
    }
  }

  /** A list of addresses where nodes listen; none if it was not written. */
  List<Endpoint> endpoints(ConfigKey key) {
    return list(
        key,
        CONTACTS_MAX,
        "addresses, each a host, a colon and a port: \"host:7001\"",
        Endpoint::parse);
  }

  /** A list of files that exist and can be read, absolute; none if it was not written. */
  List<Path> files(ConfigKey key, int max, String what) {
    return list(
        key,
        max,
        what + " that this user may read; relative paths start at " + base,
        text -> absolute(text).filter(ConfigFields::isReadable));
  }

  private static boolean isReadable(Path path) {
    return Files.isRegularFile(path) && Files.isReadable(path);
  }

  /**
   * A list; none if it was not written.
   *
   * @param what they are, for the remedy
   */
  <T> List<T> list(ConfigKey key, int max, String what, Function<String, Optional<T>> read) {
    if (!has(key)) {
      return List.of();
    }
    return required(
            key,
            "write a list of 1 to " + max + ": " + what,
            raw -> {
              List<?> parts = listOf(raw);
              List<T> values = new ArrayList<>();
              parts.forEach(part -> read.apply(String.valueOf(part)).ifPresent(values::add));
              boolean isSound =
                  !parts.isEmpty() && parts.size() <= max && values.size() == parts.size();
              return isSound ? Optional.of(values) : Optional.empty();
            })
        .orElse(List.of());
  }

  /** True or false; false if it was not written. */
  boolean flag(ConfigKey key) {
    return has(key)
        && required(
                key,
                "write true or false",
                raw -> Optional.of(raw.toString()).filter(Set.of("true", "false")::contains))
            .filter("true"::equals)
            .isPresent();
  }

  /** A required text of some form. */
  <T> Optional<T> text(ConfigKey key, String remedy, Function<String, Optional<T>> read) {
    return required(
        key, remedy, raw -> raw instanceof String text ? read.apply(text) : Optional.empty());
  }

  private <T> Optional<T> required(
      ConfigKey key, String remedy, Function<Object, Optional<T>> read) {
    Optional<T> value = Optional.ofNullable(settings.get(key)).flatMap(s -> read.apply(s.value()));
    if (value.isEmpty()) {
      note(key, remedy);
    }
    return value;
  }

  /** Notes what is wrong with a key, showing as much of its value as may be shown. */
  void note(ConfigKey key, String remedy) {
    Setting setting = settings.get(key);
    String where = setting == null ? key.key() : key.key() + " (" + setting.origin() + ")";
    mistakes.add(
        new Mistake(where, setting == null ? Mistake.NOTHING : setting.shown(key.echo()), remedy));
  }
}
