package dev.mallard.config;

import java.net.URI;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An Algorand wallet that the web UI may reach through a WalletConnect relay.
 *
 * @param relay the origin of the relay that replaces the vendor's hosts
 */
public record MobileWallet(Vendor vendor, Optional<URI> relay) {
  /**
   * Matches {@code wallet} or {@code wallet=URL}. The URL goes into the web UI's content security
   * policy, so it may contain no character that has a meaning there.
   */
  private static final Pattern ENTRY =
      Pattern.compile("([a-z]+)(?:=(https?://[0-9a-z][0-9a-z.-]*(?::[0-9]{1,5})?)/?)?");

  private static final int PORT_MAX = 65_535;

  /** The supported wallets. */
  public enum Vendor {
    PERA,
    DEFLY;

    /** Returns the wallet's name as the configuration and the web UI's code spell it. */
    public String id() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  static List<MobileWallet> read(TomlFields fields) {
    List<MobileWallet> wallets =
        fields.list(
            ConfigKey.API_ALGORAND_WALLETS,
            Vendor.values().length,
            "wallets, \"pera\" or \"defly\", each with an optional relay in lower case and without a"
                + " path: \"defly=https://relay.example.org\"",
            MobileWallet::parse);
    if (wallets.stream().map(MobileWallet::vendor).distinct().count() < wallets.size()) {
      fields.note(ConfigKey.API_ALGORAND_WALLETS, "name each wallet once");
    }
    return wallets;
  }

  private static Optional<MobileWallet> parse(String text) {
    Matcher entry = ENTRY.matcher(text.strip());
    if (!entry.matches()) {
      return Optional.empty();
    }
    Optional<URI> relay = Optional.ofNullable(entry.group(2)).map(URI::create);
    if (relay.filter(url -> url.getHost() == null || url.getPort() > PORT_MAX).isPresent()) {
      return Optional.empty();
    }
    return Arrays.stream(Vendor.values())
        .filter(vendor -> vendor.id().equals(entry.group(1)))
        .findFirst()
        .map(vendor -> new MobileWallet(vendor, relay));
  }
}
