package dev.mallard.operations.flow.report;

import dev.mallard.config.input.Eip55;
import dev.mallard.keys.AccountKey;
import dev.mallard.keys.BridgeKey;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.Family;
import dev.mallard.operations.family.Network;
import dev.mallard.operations.family.chain.Currency;
import dev.mallard.operations.family.model.account.AccountBalance;
import dev.mallard.operations.family.model.account.NetworkId;
import dev.mallard.operations.family.model.deploy.Feedback;
import dev.mallard.text.Report;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Describes a key's addresses and balances, for {@code mallard key new}, {@code import} and {@code
 * show}.
 */
public final class KeyReport {
  private final AccountKey key;
  private final Path keystore;
  private final Feedback feedback;
  private final Map<String, String> accounts = new LinkedHashMap<>();
  private final List<Balance> balances = new ArrayList<>();

  record Created(
      Optional<String> address,
      Map<String, String> accounts,
      String keystore,
      Optional<String> passwordFile) {}

  record Shown(
      Optional<String> address,
      Map<String, String> accounts,
      String keystore,
      List<Balance> balances) {}

  record Balance(
      Optional<Long> chain,
      BigInteger balance,
      Optional<BigInteger> spendable,
      Optional<String> warning) {}

  private KeyReport(AccountKey key, Path keystore, Feedback feedback) {
    this.key = key;
    this.keystore = keystore;
    this.feedback = feedback;
  }

  /** Begins a report, and prints the key's address in each family and its keystore's path. */
  public static KeyReport begin(AccountKey key, Path keystore, Feedback feedback) {
    KeyReport report = new KeyReport(key, keystore, feedback);
    for (Family family : Families.all()) {
      family.accountOf(key).ifPresent(account -> report.addAddress(family, account.text()));
    }
    feedback.println("Keystore  " + keystore);
    return report;
  }

  private void addAddress(Family family, String address) {
    feedback.println(
        String.format(Locale.ROOT, "%-9s %s", family.traits().texts().addressLabel(), address));
    accounts.put(family.traits().name(), address);
  }

  /** Reads and prints the account's balance on a chain, or warns that it cannot exist there. */
  public void addBalance(Family family, Network network, Currency currency) throws IOException {
    NetworkId id = network.id();
    if (family.accountOf(key).isEmpty()) {
      feedback.warn("this account does not exist on " + id.label());
      return;
    }
    AccountBalance balance = network.balance(key);
    balance.signingObstacle().ifPresent(feedback::warn);
    feedback.println(
        ("Balance   " + currency.exact(balance.total()))
            + (" on " + id.label())
            + balance
                .spendable()
                .map(part -> "; " + currency.exact(part) + " can be spent")
                .orElse(""));
    balances.add(
        new Balance(id.chain(), balance.total(), balance.spendable(), balance.signingObstacle()));
  }

  /** Ends the report about an existing keystore. */
  public Report shown() {
    return Report.of(List.of(), new Shown(hexAddress(), accounts, keystore.toString(), balances));
  }

  /** Ends the report about a keystore that was just written, possibly with a password file. */
  public Report created(Optional<Path> password) {
    List<String> lines = new ArrayList<>();
    password.ifPresent(file -> lines.add("Password  in " + file));
    lines.add(
        "Back up the keystore, and its password separately. For gas, fund the account with `mallard key send`.");
    return Report.of(
        lines,
        new Created(hexAddress(), accounts, keystore.toString(), password.map(Path::toString)));
  }

  private Optional<String> hexAddress() {
    return key instanceof BridgeKey own
        ? Optional.of(Eip55.checksummed(own.address()))
        : Optional.empty();
  }
}
