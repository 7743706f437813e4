package dev.mallard.operations.family.chain;

import dev.mallard.chain.Printable;
import dev.mallard.config.TomlFields;
import dev.mallard.config.TomlText;
import dev.mallard.config.input.Urls;
import dev.mallard.stake.RsmId;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/**
 * The public details with which a chain is presented to wallets, dapps and users.
 *
 * @param publicRpc an RPC URL that may be published in full, including its path and query
 * @param nativeSymbol the native token's symbol, such as ETH
 * @param nativeName the native token's name, such as Ether
 * @param explorer the base URL of a block explorer that serves /tx/ and /address/ (EIP-3091)
 */
public record ChainListing(
    Optional<URI> publicRpc,
    Optional<String> name,
    Optional<String> nativeSymbol,
    Optional<String> nativeName,
    Optional<URI> explorer) {
  /** The listing with no values set. */
  public static final ChainListing NONE =
      new ChainListing(
          Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

  /** The listing's keys in a chain file, in the order of the record's components. */
  public static final List<String> KEYS =
      List.of("public-rpc", "name", "native-symbol", "native-name", "explorer");

  private static final int NAME_CHARS_MAX = 64;

  /**
   * Parses the name of a chain or a token.
   *
   * @throws IllegalArgumentException if the name is empty, too long or has invisible characters
   */
  public static String parseName(String text) {
    String name = text.strip();
    if (name.isEmpty() || name.length() > NAME_CHARS_MAX || !Printable.of(name).equals(name)) {
      throw new IllegalArgumentException(
          "it must have 1 to " + NAME_CHARS_MAX + " characters, all of them visible");
    }
    return name;
  }

  /**
   * Parses a token's symbol.
   *
   * @throws IllegalArgumentException if the symbol is empty, too long or has unsupported characters
   */
  public static String parseSymbol(String text) {
    if (!text.strip().matches("[A-Za-z0-9.+_-]{1,11}")) {
      throw new IllegalArgumentException(
          "it must have 1 to 11 letters, digits or characters of .+_-");
    }
    return text.strip();
  }

  /**
   * Parses an HTTP URL that is to be published.
   *
   * @throws IllegalArgumentException if the URL is invalid, or holds a user or password
   */
  public static URI parseUrl(String text) {
    URI url = Urls.parse(text, Urls.HTTP);
    if (url.getRawUserInfo() != null) {
      throw new IllegalArgumentException("it is public, so it cannot hold a user or password");
    }
    return url;
  }

  public static ChainListing read(TomlFields fields) {
    return new ChainListing(
        fields.parsedIfAny("public-rpc", "write a public RPC URL", ChainListing::parseUrl),
        fields.parsedIfAny("name", "write the chain's name", ChainListing::parseName),
        fields.parsedIfAny("native-symbol", "write a symbol like ETH", ChainListing::parseSymbol),
        fields.parsedIfAny("native-name", "write a name like Ether", ChainListing::parseName),
        fields.parsedIfAny("explorer", "write a block explorer's URL", ChainListing::parseUrl));
  }

  /** Merges two listings; this listing's values take precedence over those of {@code base}. */
  public ChainListing over(ChainListing base) {
    return new ChainListing(
        publicRpc.or(base::publicRpc),
        name.or(base::name),
        nativeSymbol.or(base::nativeSymbol),
        nativeName.or(base::nativeName),
        explorer.or(base::explorer));
  }

  public ChainListing withPublicRpc(Optional<URI> url) {
    return new ChainListing(url, name, nativeSymbol, nativeName, explorer);
  }

  /** Returns one TOML line for each value that is set. */
  public String toToml() {
    List<Optional<?>> values = List.of(publicRpc, name, nativeSymbol, nativeName, explorer);
    StringBuilder toml = new StringBuilder();
    for (int i = 0; i < KEYS.size(); i++) {
      String key = KEYS.get(i);
      values
          .get(i)
          .ifPresent(value -> toml.append(key + " = " + TomlText.quoted(value.toString()) + "\n"));
    }
    return toml.toString();
  }

  /**
   * Returns the URL of a transaction in the chain's block explorer (EIP-3091), if the chain file
   * names one.
   */
  public Optional<String> transactionUrl(String hash) {
    return explorer.map(base -> appendPath(base, "/tx/" + hash));
  }

  /** Returns the label of a chain with these details; see {@link ChainDescriptor#label}. */
  public String label(RsmId chain) {
    String id = "chain " + chain;
    return name.map(known -> known + " (" + id + ")").orElse(id);
  }

  private static String appendPath(URI base, String path) {
    return base.getScheme()
        + "://"
        + base.getRawAuthority()
        + base.getRawPath().replaceFirst("/$", "")
        + path
        + (base.getRawQuery() == null ? "" : "?" + base.getRawQuery());
  }
}
