package dev.mallard.family;

import dev.mallard.config.input.PastedText;
import dev.mallard.keys.AccountKey;
import dev.mallard.keys.RekeyedAccount;
import dev.mallard.keys.StoredKey;
import java.util.function.Function;

/** An account's address in its canonical spelling, with the name of the family that uses it. */
public record AccountAddress(String family, String text) {
  /**
   * Parses an address in the notation that it resembles, or else in that of the default family.
   *
   * @throws IllegalArgumentException if the address is invalid or zero
   */
  public static AccountAddress parse(String input) {
    String text = PastedText.trim(input);
    Family family =
        Families.all().stream()
            .filter(each -> each.accounts().resemblesAddress(text))
            .findFirst()
            .orElse(Families.all().getFirst());
    return new AccountAddress(family.name(), family.accounts().parseAddress(text));
  }

  /** Throws a usage error unless the address belongs to the given family. */
  public void requireFamily(Family expected, Function<String, RuntimeException> usageError) {
    if (!family.equals(expected.name())) {
      throw usageError.apply(
          (text + " is an address of the family " + family)
              + (", but the chain's family is " + expected.name())
              + "; `mallard key show` prints a key's address for each family");
    }
  }

  /**
   * Returns this account with the key that signs for it, or throws if its family has no rekeying.
   */
  public AccountKey rekeyedTo(StoredKey key, Function<String, RuntimeException> usageError) {
    AccountKey rekeyed = new RekeyedAccount(text, key);
    if (Families.named(family).orElseThrow().accounts().accountOf(rekeyed).isEmpty()) {
      throw usageError.apply(
          "--account takes a rekeyed account, and the family " + family + " has none: omit it");
    }
    return rekeyed;
  }
}
