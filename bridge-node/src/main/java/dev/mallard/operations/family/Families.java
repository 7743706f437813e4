package dev.mallard.operations.family;

import dev.mallard.config.NodeConfig;
import dev.mallard.config.TomlFields;
import dev.mallard.config.input.PastedText;
import dev.mallard.keys.AccountKey;
import dev.mallard.keys.RekeyedAccount;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.chain.ChainFileReader;
import dev.mallard.operations.family.model.account.AccountAddress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Finds the {@link Family} of a chain. */
public final class Families {
  private static final List<Family> ALL =
      ServiceLoader.load(Family.class, Family.class.getClassLoader()).stream()
          .map(ServiceLoader.Provider::get)
          .toList();

  /**
   * Parses an address in the notation that it resembles, or else in that of the default family.
   *
   * @throws IllegalArgumentException if the address is invalid or zero
   */
  public static AccountAddress parseAccount(String input) {
    String text = PastedText.trim(input);
    return ALL.stream()
        .filter(family -> text.matches(family.traits().texts().addressPattern()))
        .findFirst()
        .orElse(ALL.getFirst())
        .parseAccount(text);
  }

  /**
   * Returns a key that acts for a rekeyed account: one that has given its signing authority to that
   * key. Throws a usage error if the account's family has no rekeying.
   */
  public static AccountKey rekeyed(
      AccountAddress account, AccountKey key, Function<String, RuntimeException> usageError) {
    AccountKey rekeyed = new RekeyedAccount(account.text(), key);
    if (named(account.family()).orElseThrow().accountOf(rekeyed).isEmpty()) {
      throw usageError.apply(
          "--account takes a rekeyed account, and the family "
              + account.family()
              + " has none: omit it");
    }
    return rekeyed;
  }

  private Families() {}

  /** Returns all families, beginning with the default one. */
  public static List<Family> all() {
    return ALL;
  }

  public static Optional<Family> named(String name) {
    return ALL.stream().filter(family -> family.traits().name().equals(name)).findFirst();
  }

  public static Family of(ChainDescriptor chain) {
    return named(chain.family()).orElseThrow();
  }

  /** Returns the family of a node's own chain, or empty if that chain has no contracts. */
  public static Optional<Family> of(NodeConfig.Chain chain) {
    return ALL.stream().filter(family -> !family.describe(chain, List.of()).isEmpty()).findFirst();
  }

  /** Returns the family of a node's own chain, and fails if that chain has no contracts. */
  public static Family require(NodeConfig.Chain chain) throws IOException {
    String message = "chain " + chain.id() + " has no contracts, which this command requires";
    return of(chain).orElseThrow(() -> new IOException(message));
  }

  /** Reads a chain file of any family. */
  public static ChainDescriptor read(Path file) throws IOException {
    return ChainFileReader.read(file, Families::parse, ChainDescriptor::withPrivateRpc);
  }

  private static Optional<? extends ChainDescriptor> parse(String name, TomlFields fields) {
    Optional<Family> family = named(name);
    if (family.isEmpty()) {
      fields.note(
          ChainDescriptor.FAMILY_KEY,
          "write "
              + ALL.stream()
                  .map(known -> known.traits().name())
                  .collect(Collectors.joining(" or ")));
      return Optional.empty();
    }
    return family.get().parse(fields);
  }
}
